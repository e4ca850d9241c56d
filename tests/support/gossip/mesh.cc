#include "tests/support/gossip/mesh.h"

#include <algorithm>
#include <sstream>
#include <tuple>

#include "crdt/base/check.h"
#include "crdt/repository/keyspace.h"
#include "gossip/protocol/seed_dial.h"
#include "tests/support/seed.h"

namespace test {

using tests::draw_seed;
using tests::seed_of;

Mesh::Mesh(std::size_t nodes, std::uint64_t seed)
    : Mesh(nodes, seed, [](std::size_t, gossip::Config&) {}) {}

Mesh::Mesh(std::size_t nodes, std::uint64_t seed, const Configure& configure)
    : rng_(seed_of(seed)) {
  std::vector<gossip::PrivateKey> keys;
  for (std::size_t i = 0; i < nodes; ++i) keys.push_back(gossip::draw_private_key(rng_));
  std::vector<gossip::PublicKey> shown;
  for (const gossip::PrivateKey& key : keys) shown.push_back(public_key_of(key));
  for (std::size_t i = 0; i < nodes; ++i) {
    auto node = std::make_unique<Node>();
    node->index = i;
    node->config.cluster = "test";
    node->config.identity = keys[i];
    for (std::size_t j = 0; j < nodes; ++j) {
      if (j == i) continue;
      node->config.peers.push_back(
          {std::string(1, static_cast<char>('a' + j)), std::to_string(j), shown[j]});
    }
    configure(i, node->config);
    nodes_.push_back(std::move(node));
  }
  for (const auto& node : nodes_) start(*node);
}

std::size_t Mesh::add(gossip::Config config) {
  auto node = std::make_unique<Node>();
  node->index = nodes_.size();
  node->config = std::move(config);
  nodes_.push_back(std::move(node));
  start(*nodes_.back());
  return nodes_.size() - 1;
}

crdt::Result<gossip::JoinAnswer> Mesh::join(std::size_t sponsor, const gossip::Token& token,
                                            const gossip::PrivateKey& identity,
                                            const gossip::JoinRequest& request) {
  Node& node = *nodes_[sponsor];
  joining_ = gossip::LinkId{next_link_++};
  run(node, [&] {
    node.peer->set_wall_time(crdt::WallTime(now_.time_since_epoch()));
    node.peer->link_opened(now_, *joining_, "");
  });
  gossip::Joiner joiner(token, token.sponsors.at(0), identity, request, rng_);
  crdt::Bytes out = joiner.start();
  while (!out.empty() && !joiner.answer()) {
    run(node, [&] { node.peer->link_bytes(now_, *joining_, out); });
    auto next = joiner.receive(std::exchange(to_joiner_, {}));
    if (!next) return next.error();
    out = std::move(*next);
  }
  joining_.reset();
  if (!joiner.answer()) return crdt::Error("the sponsor closed the link");
  return *joiner.answer();
}

crdt::Result<void> Mesh::submit(std::size_t index, const crdt::Record& entry) {
  Node& node = *nodes_[index];
  crdt::Result<void> outcome;
  run(node, [&] { outcome = node.peer->submit(entry); });
  return outcome;
}

void Mesh::start(Node& node) {
  node.self = crdt::ReplicaId{rng_.next() | 1};
  begin(node);
}

void Mesh::begin(Node& node) {
  node.repository = std::make_unique<crdt::Repository>();
  node.repository->use(node.store.begin());
  std::ignore = node.repository->open();  // A corrupt log is repaired later.
  node.repository->begin_epoch(node.self);
  node.peer = std::make_unique<gossip::Peer>(node.config, std::string(1, 'a' + node.index),
                                             draw_seed(rng_), node.self, *node.repository);
  CHECK(node.store.commit());
  node.wake_at = now_;
}

template <class Body>
void Mesh::run(Node& node, Body body) {
  node.repository->use(node.store.begin());
  const std::uint64_t violations = node.peer->violations();
  body();
  node.peer->batch_end(now_);
  violations_ += node.peer->violations() - violations;
  CHECK(node.store.commit());
  if (nodes_.size() > kWakeAllMax) node.wake_at = node.peer->wake_at();
  perform(node, node.peer->take_output());
  if (node.repository->recovery().needs_new_epoch()) restart(node.index);
}

void Mesh::act(std::size_t index, const std::function<void(gossip::Peer&)>& event) {
  run(*nodes_[index], [&] { event(*nodes_[index]->peer); });
}

void Mesh::perform(Node& node, gossip::Output output) {
  for (gossip::Send& send : output.sends) {
    if (joining_ == send.link) to_joiner_ += send.bytes;
    if (ends_.contains({node.index, send.link})) {
      carry({node.index, send.link}, std::move(send.bytes));
    }
  }
  for (const gossip::LogLine& notice : output.notices) notices_.push_back(notice.text);
  for (const gossip::LinkId link : output.closes) close({node.index, link});
  for (const std::string& address : output.dials) dial(node.index, address);
}

void Mesh::carry(const End& from, crdt::Bytes bytes) {
  const End to = ends_.at(from);
  bytes_sent_ += bytes.size();
  const auto tap = taps_.find(from);
  if (tap == taps_.end()) return inbox_[to].push_back(std::move(bytes));
  const bool from_dialler = tap->second.first;
  simulation::LinkTap::Out out = tap->second.second->bytes(from_dialler, bytes);
  // From here on, to_dialler is for `from`.
  if (!from_dialler) std::swap(out.to_dialler, out.to_accepter);
  if (!out.to_dialler.empty()) inbox_[from].push_back(std::move(out.to_dialler));
  if (!out.to_accepter.empty()) inbox_[to].push_back(std::move(out.to_accepter));
}

void Mesh::put_tap(const End& dialler, const End& accepter) {
  const auto pass = [this, dialler, accepter](bool from_dialler, crdt::BytesView frame) {
    return from_dialler ? tap_(dialler.first, accepter.first, frame)
                        : tap_(accepter.first, dialler.first, frame);
  };
  const auto tap = std::make_shared<simulation::LinkTap>(
      nodes_[dialler.first]->config, nodes_[accepter.first]->config, rng_, pass);
  taps_[dialler] = {true, tap};
  taps_[accepter] = {false, tap};
  inbox_[accepter].push_back(tap->start().to_accepter);
}

void Mesh::dial(std::size_t from, const std::string& address) {
  const std::optional<std::string> seed = gossip::seed_of_dial(address);
  if (!seed) return connect(from, std::stoul(address), address);
  ++seed_dials_;
  std::istringstream indexes(*seed);
  for (std::string to; std::getline(indexes, to, ',');) connect(from, std::stoul(to), address);
}

void Mesh::connect(std::size_t from, std::size_t to, const std::string& address) {
  if (to >= nodes_.size() || cuts_.contains(std::minmax(from, to))) {
    run(*nodes_[from], [&] { nodes_[from]->peer->dial_failed(now_, address, "refused"); });
    return;
  }
  const End here{from, {next_link_++}};
  const End there{to, {next_link_++}};
  ends_[here] = there;
  ends_[there] = here;
  if (tap_) put_tap(here, there);
  run(*nodes_[to], [&] { nodes_[to]->peer->link_opened(now_, there.second, ""); });
  const std::string remote = gossip::seed_of_dial(address) ? std::to_string(to) : "";
  run(*nodes_[from], [&] { nodes_[from]->peer->link_opened(now_, here.second, address, remote); });
}

// Closes the link from `end`. Bytes in flight are dropped, as after a TCP reset.
void Mesh::close(const End& end) {
  const auto found = ends_.find(end);
  if (found == ends_.end()) return;
  const End other = found->second;
  ends_.erase(end);
  ends_.erase(other);
  inbox_.erase(end);
  inbox_.erase(other);
  taps_.erase(end);
  taps_.erase(other);
  Node& node = *nodes_[other.first];
  run(node, [&] { node.peer->link_closed(now_, other.second, "reset"); });
}

std::uint64_t Mesh::edit(std::size_t index, const std::string& key,
                         const std::function<void(crdt::Edit&)>& body,
                         const std::string& record_value) {
  Node& node = *nodes_[index];
  std::uint64_t seq = 0;
  run(node, [&] {
    const auto document = node.repository->document(key);
    if (!document) return;  // The document is corrupt. Skip the edit.
    crdt::Edit edit(**document, node.self, {{0, next_request_++}, "U1"},
                    {now_.time_since_epoch().count()}, node.repository->previous_version(key));
    body(edit);
    const crdt::Change change{{{key, edit.finish()}},
                              {{"t" + std::to_string(next_request_), record_value}}};
    const auto outcome = node.repository->apply(change);
    CHECK(outcome && outcome->applied == crdt::Applied::kApplied);
    seq = outcome->seq;
    if (watch_) watch_(index, change);
    node.peer->push(seq, change);
  });
  return seq;
}

std::uint64_t Mesh::write(std::size_t node, const std::string& key, const std::string& path,
                          const std::string& value) {
  return edit(node, key, [&](crdt::Edit& edit) { edit.write(path, value); }, value);
}

void Mesh::remove(std::size_t node, const std::string& key, const std::string& path) {
  edit(node, key, [&](crdt::Edit& edit) { edit.remove(path); }, "removed " + path);
}

void Mesh::insert(std::size_t index, const std::vector<crdt::Record>& records) {
  Node& node = *nodes_[index];
  run(node, [&] {
    const crdt::Change change{{}, records};
    const auto outcome = node.repository->apply(change);
    CHECK(outcome);
    if (watch_) watch_(index, change);
    if (outcome->seq != 0) node.peer->push(outcome->seq, change);
  });
}

std::string Mesh::read(std::size_t index, const std::string& key, const std::string& path) {
  Node& node = *nodes_[index];
  node.repository->use(node.store.begin());
  const auto document = node.repository->document(key);
  CHECK(document);
  const crdt::Leaf* leaf = (*document)->winner(path);
  const std::string value = leaf == nullptr ? "" : leaf->value;
  node.store.abort();
  return value;
}

crdt::Document Mesh::document(std::size_t index, const std::string& key) {
  Node& node = *nodes_[index];
  crdt::Repository repository;
  repository.use(node.store.begin());
  const auto document = repository.document(key);
  CHECK(document);
  crdt::Document copy = **document;
  node.store.abort();
  return copy;
}

void Mesh::flip_bit(std::size_t index, const crdt::Bytes& row) {
  node::MemoryStore& store = nodes_[index]->store;
  crdt::Transaction& txn = store.begin();
  crdt::Bytes value(txn.get(row).value());
  value.back() = static_cast<char>(value.back() ^ 1);
  txn.put(row, value);
  CHECK(store.commit());
}

void Mesh::corrupt(std::size_t index, const crdt::Bytes& row) {
  flip_bit(index, row);
  restart(index);
}

void Mesh::alter(std::size_t index, const std::function<void(crdt::Transaction&)>& body) {
  node::MemoryStore& store = nodes_[index]->store;
  body(store.begin());
  CHECK(store.commit());
  restart(index);
}

void Mesh::corrupt_random_row(std::size_t index) {
  const auto& contents = nodes_[index]->store.contents();
  if (contents.empty()) return;
  const auto row =
      std::next(contents.begin(), static_cast<std::ptrdiff_t>(rng_.below(contents.size())));
  const bool log = row->first.starts_with(crdt::keyspace::log(0).front());
  if (!row->second.empty() && !log) corrupt(index, crdt::Bytes(row->first));
}

std::vector<gossip::PeerStatus> Mesh::status(std::size_t index) {
  Node& node = *nodes_[index];
  node.repository->use(node.store.begin());
  auto all = node.peer->status();
  node.store.abort();
  return all;
}

void Mesh::cut(std::size_t a, std::size_t b) {
  cuts_.insert(std::minmax(a, b));
  std::vector<End> closing;
  const auto [low, high] = std::minmax(a, b);
  for (auto at = ends_.lower_bound({low, {}}); at != ends_.end() && at->first.first == low; ++at) {
    if (at->second.first == high) closing.push_back(at->first);
  }
  for (const End& end : closing) {
    const auto found = ends_.find(end);
    if (found == ends_.end()) continue;
    close(end);
    Node& node = *nodes_[end.first];
    run(node, [&] { node.peer->link_closed(now_, end.second, "cut"); });
  }
}

void Mesh::isolate(std::size_t node) {
  for (std::size_t other = 0; other < nodes_.size(); ++other) {
    if (other != node) cut(node, other);
  }
}

void Mesh::heal() { cuts_.clear(); }

void Mesh::heal(std::size_t a, std::size_t b) { cuts_.erase(std::minmax(a, b)); }

void Mesh::erase_cursors(std::size_t node) {
  alter(node, [](crdt::Transaction& txn) {
    std::vector<crdt::Bytes> keys;
    txn.scan(crdt::keyspace::cursor({}), crdt::keyspace::cursors_end(),
             [&](crdt::BytesView key, crdt::BytesView) {
               keys.emplace_back(key);
               return true;
             });
    for (const crdt::Bytes& key : keys) txn.erase(key);
  });
}

void Mesh::roll_back(std::size_t index, const node::MemoryStore& snapshot) {
  nodes_[index]->store = snapshot;
  restart(index);
}

void Mesh::roll_back_vm(std::size_t index, const node::MemoryStore& snapshot) {
  const crdt::ReplicaId self = nodes_[index]->self;
  roll_back(index, snapshot);
  nodes_[index]->store = snapshot;
  nodes_[index]->self = self;
  nodes_[index]->config.epoch_age_min = {};  // The epoch began before the snapshot.
  begin(*nodes_[index]);
}

void Mesh::set_catching_up(std::size_t index) {
  Node& node = *nodes_[index];
  node.repository->use(node.store.begin());
  node.repository->recovery().set_catching_up("it was restored");
  CHECK(node.store.commit());
}

void Mesh::restart(std::size_t index, const gossip::Config& config) {
  nodes_[index]->config = config;
  restart(index);
}

void Mesh::restart(std::size_t index) {
  std::vector<End> closing;
  for (const auto& [end, other] : ends_) {
    if (end.first == index) closing.push_back(end);
  }
  start(*nodes_[index]);
  for (const End& end : closing) close(end);
}

bool Mesh::deliver_one() {
  if (inbox_.empty()) return false;
  const auto drawn =
      std::next(inbox_.begin(), static_cast<std::ptrdiff_t>(rng_.below(inbox_.size())));
  const End end = drawn->first;
  std::deque<crdt::Bytes>& pieces = drawn->second;
  crdt::Bytes piece = std::move(pieces.front());
  pieces.pop_front();
  if (piece.size() > 1 && rng_.below(8) == 0) {  // TCP may split the stream anywhere.
    const std::size_t at = 1 + rng_.below(piece.size() - 1);
    pieces.push_front(piece.substr(at));
    piece.resize(at);
  }
  if (pieces.empty()) inbox_.erase(drawn);
  Node& node = *nodes_[end.first];
  run(node, [&] { node.peer->link_bytes(now_, end.second, piece); });
  return true;
}

void Mesh::pass_time() {
  const bool large = nodes_.size() > kWakeAllMax;
  std::optional<crdt::Instant> next;
  for (const auto& node : nodes_) {
    if (!large) node->wake_at = node->peer->wake_at();
    if (node->wake_at && (!next || *node->wake_at < *next)) next = node->wake_at;
  }
  if (next) now_ = std::max(now_ + std::chrono::milliseconds(large ? 10 : 1), *next);
  for (const auto& node : nodes_) {
    if (large && (!node->wake_at || *node->wake_at > now_)) continue;
    run(*node, [&] { node->peer->wake(now_); });
  }
}

bool Mesh::intact(std::size_t index) const {
  const crdt::Repository& repository = *nodes_[index]->repository;
  return repository.repairs().documents().empty() && repository.repairs().records().empty() &&
         !repository.scrub().due();
}

void Mesh::pass(std::chrono::seconds time) {
  const crdt::Instant until = now_ + time;
  while (now_ < until) {
    while (deliver_one()) {
    }
    pass_time();
  }
}

bool Mesh::wait_until_first_peer_is(std::size_t observer, std::string_view state) {
  for (int step = 0; step < 10'000; ++step) {
    if (status(observer).front().member == state) return true;
    if (!deliver_one()) pass_time();
  }
  return false;
}

bool Mesh::settle(int seconds) {
  const crdt::Instant until = now_ + std::chrono::seconds(seconds);
  while (now_ < until) {
    while (deliver_one()) {
    }
    bool quiet = true;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      if (!intact(i)) quiet = false;
      for (const gossip::PeerStatus& status : status(i)) {
        const std::size_t other = std::stoul(status.address);
        const bool reachable = other < nodes_.size() && !cuts_.contains(std::minmax(i, other));
        if (!reachable || status.state == "relayed") continue;
        if (status.state != "linked" || status.lag != 0) quiet = false;
      }
    }
    if (quiet) return true;
    pass_time();
  }
  return false;
}

bool Mesh::equal() const {
  return std::all_of(nodes_.begin(), nodes_.end(), [&](const auto& node) {
    return node->repository->digest() == nodes_.front()->repository->digest();
  });
}

}  // namespace test
