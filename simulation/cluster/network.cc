#include "simulation/cluster/network.h"

#include <algorithm>
#include <utility>

#include "simulation/core/diagram.h"

namespace simulation {
namespace {

constexpr std::size_t kRecordedMax = 64;           // Segments kept for replays, for each receiver.
constexpr std::size_t kRecordedBytesMax = 16'384;  // For each segment.
constexpr std::uint64_t kMillion = 1'000'000;

}  // namespace

Network::Network(Scheduler& scheduler, NetworkUser& user, Coverage& coverage,
                 const Options& options)
    : scheduler_(scheduler),
      user_(user),
      coverage_(coverage),
      nodes_(options.nodes),
      default_conditions_{options.delay_min, options.delay_mean, 0, 0,
                          LinkConditions{}.read_bytes_max},
      conditions_(nodes_ * nodes_, default_conditions_),
      blocks_(nodes_ * nodes_, 0),
      records_traffic_(options.faults.contains(FaultKind::kReplay)),
      recorded_(nodes_) {
  for (std::uint64_t i = 0; i < nodes_ * nodes_; ++i) {
    random_.emplace_back(options.seed, "network", i);
  }
}

Duration Network::draw_delay(NodeIndex from, NodeIndex to) {
  const LinkConditions& link_conditions = conditions(from, to);
  return link_conditions.delay_min + random_of(from, to).exponential(link_conditions.delay_mean);
}

void Network::reset_conditions() {
  std::fill(conditions_.begin(), conditions_.end(), default_conditions_);
}

// --- Connecting ---

void Network::dial(NodeIndex from, NodeIndex to, const std::string& address) {
  const auto fail = [this, from, address](const std::string& reason) {
    if (user_.dials(from)) user_.dial_failed(from, address, reason);
  };
  if (blocked(from, to) || blocked(to, from) || !user_.powered(to)) {
    coverage_.reach(CoveragePoint::kDialTimedOut);
    return scheduler_.after(kConnectTimeout, [fail] { fail("no answer in time"); });
  }
  const Duration there = draw_delay(from, to);
  const Duration back = draw_delay(to, from);
  scheduler_.after(there + back, [this, from, to, address, fail] {
    if (!user_.listens(to)) {
      coverage_.reach(CoveragePoint::kDialRefused);
      return fail("connection refused");
    }
    if (user_.dials(from)) open(from, to, address);
  });
}

void Network::open(NodeIndex from, NodeIndex to, const std::string& address) {
  const ConnectionId id = next_connection_++;
  Connection& connection = connections_[id];
  for (const NodeIndex node : {from, to}) {
    End end;
    end.node = node;
    end.link = {next_link_++};
    by_link_[{node, end.link}] = {id, connection.ends.size()};
    connection.ends.push_back(std::move(end));
  }
  const gossip::LinkId accepted = connection.ends[1].link;
  const gossip::LinkId dialled = connection.ends[0].link;
  Interceptor::Out first;
  if (interceptor_ != nullptr) first = interceptor_->opened(id, from, to);
  user_.link_opened(to, accepted, "");
  user_.link_opened(from, dialled, address);
  transmit(id, std::move(first));
}

bool Network::is_open(ConnectionId id) const {
  const auto found = connections_.find(id);
  return found != connections_.end() && found->second.ends[0].open && found->second.ends[1].open;
}

bool Network::linked(NodeIndex a, NodeIndex b) const {
  return std::any_of(connections_.begin(), connections_.end(), [&](const auto& entry) {
    const auto& ends = entry.second.ends;
    const bool here = ends[0].node == a && ends[1].node == b;
    const bool there = ends[0].node == b && ends[1].node == a;
    return (here || there) && ends[0].open && ends[1].open;
  });
}

std::uint64_t Network::bytes_sent_between(NodeIndex from, NodeIndex to) const {
  std::uint64_t most = 0;
  for (const auto& [id, connection] : connections_) {
    for (const std::size_t end : {0, 1}) {
      const End& sender = connection.ends[end];
      const bool between = sender.node == from && connection.ends[1 - end].node == to;
      if (between && sender.open) most = std::max(most, sender.bytes_sent);
    }
  }
  return most;
}

std::vector<Network::ConnectionId> Network::connections_of(NodeIndex node) const {
  std::vector<ConnectionId> ids;
  for (const auto& [id, connection] : connections_) {
    const auto& ends = connection.ends;
    if ((ends[0].node == node && ends[0].open) || (ends[1].node == node && ends[1].open)) {
      ids.push_back(id);
    }
  }
  return ids;
}

// --- Sending and delivering ---

void Network::send(NodeIndex node, gossip::LinkId link, crdt::Bytes bytes) {
  const auto found = by_link_.find({node, link});
  if (found == by_link_.end()) return;
  const auto [id, end] = found->second;
  if (observer_) observer_({id, node, connections_.at(id).ends[1 - end].node, bytes});
  if (interceptor_ == nullptr) return transmit(id, end, std::move(bytes));
  transmit(id, interceptor_->bytes(id, end == 0, std::move(bytes)));
}

void Network::transmit(ConnectionId id, Interceptor::Out out) {
  transmit(id, 0, std::move(out.to_accepter));
  transmit(id, 1, std::move(out.to_dialler));
}

// Sends `bytes` from `end` to the other end.
void Network::transmit(ConnectionId id, std::size_t end, crdt::Bytes bytes) {
  if (bytes.empty() || !connections_.contains(id)) return;
  const NodeIndex node = connections_.at(id).ends[end].node;
  const gossip::LinkId link = connections_.at(id).ends[end].link;
  const std::size_t to = 1 - end;
  End& receiver = connections_.at(id).ends[to];
  bytes_sent_ += bytes.size();
  connections_.at(id).ends[end].bytes_sent += bytes.size();
  if (receiver.incoming_bytes + bytes.size() > kBacklogBytesMax) {
    close_end(id, end, SegmentKind::kReset, "reset by peer");
    return user_.link_closed(node, link, "the peer does not read what it is sent");
  }
  const std::uint64_t diagram_id =
      diagram_ == nullptr ? 0
                          : diagram_->on_send(scheduler_.now(), node, receiver.node, bytes.size());
  const LinkConditions& link_conditions = conditions(node, receiver.node);
  RandomStream& random = random_of(node, receiver.node);
  if (link_conditions.reset_per_million > 0 &&
      random.chance(link_conditions.reset_per_million, kMillion)) {
    coverage_.reach(CoveragePoint::kFrameBroken);
    bytes.resize(random.below(bytes.size()));
    const Time due = scheduler_.now() + draw_delay(node, receiver.node);
    if (!bytes.empty()) put(id, to, {due, SegmentKind::kBytes, std::move(bytes), ""});
    return reset_connection(id, "connection reset");
  }
  if (link_conditions.flip_per_million > 0 &&
      random.chance(link_conditions.flip_per_million, kMillion)) {
    coverage_.reach(CoveragePoint::kBitFlippedInTransit);
    const std::uint64_t bit = random.below(bytes.size() * 8);
    bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ 1 << bit % 8);
  }
  if (records_traffic_) record(receiver.node, bytes);
  put(id, to,
      {scheduler_.now() + draw_delay(node, receiver.node), SegmentKind::kBytes, std::move(bytes),
       "", 0, diagram_id});
}

void Network::put(ConnectionId id, std::size_t to, Segment segment) {
  End& end = connections_.at(id).ends[to];
  segment.due = std::max(segment.due, end.last);  // Keeps the stream in order.
  end.last = segment.due;
  end.incoming_bytes += segment.bytes.size();
  end.incoming.push_back(std::move(segment));
  schedule(id, to);
}

void Network::schedule(ConnectionId id, std::size_t to) {
  End& end = connections_.at(id).ends[to];
  if (end.due || end.incoming.empty()) return;
  end.due = true;
  const std::uint64_t arrival = ++end.arrivals;
  scheduler_.at(end.incoming.front().due, [this, id, to, arrival] { arrive(id, to, arrival); });
}

void Network::arrive(ConnectionId id, std::size_t to, std::uint64_t arrival) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  End& end = found->second.ends[to];
  if (end.arrivals != arrival || end.incoming.empty()) return;
  end.due = false;
  const NodeIndex from = found->second.ends[1 - to].node;
  // unblock() resumes the delivery.
  if (blocked(from, end.node)) return coverage_.reach(CoveragePoint::kBytesHeldBack);
  Segment segment = std::move(end.incoming.front());
  end.incoming.pop_front();
  end.incoming_bytes -= segment.bytes.size();
  const std::size_t read_bytes_max = conditions(from, end.node).read_bytes_max;
  if (segment.bytes.size() > read_bytes_max && segment.drips < kDripsMax) {
    Segment rest = segment;
    rest.bytes.erase(0, read_bytes_max);
    ++rest.drips;
    segment.bytes.resize(read_bytes_max);
    end.incoming_bytes += rest.bytes.size();
    end.incoming.push_front(std::move(rest));
  }
  schedule(id, to);
  deliver(id, to, std::move(segment));
}

void Network::deliver(ConnectionId id, std::size_t to, Segment segment) {
  End& end = connections_.at(id).ends[to];
  if (segment.kind != SegmentKind::kBytes) return on_remote_close(id, to, segment.reason);
  if (end.open && segment.diagram_id != 0)
    diagram_->on_arrival(scheduler_.now(), segment.diagram_id);
  if (end.open) return user_.link_bytes(end.node, end.link, std::move(segment.bytes));
  // The receiving end is gone. A running host answers with a reset, and one without power is
  // silent.
  if (!user_.powered(end.node)) return;
  End& sender = connections_.at(id).ends[1 - to];
  if (!sender.open) return erase_if_closed(id);
  put(id, 1 - to,
      {scheduler_.now() + draw_delay(end.node, sender.node),
       SegmentKind::kReset,
       {},
       "reset by peer"});
}

// Notifies `end` that the other side has closed or reset the connection.
void Network::on_remote_close(ConnectionId id, std::size_t end, const std::string& reason) {
  End& here = connections_.at(id).ends[end];
  if (!here.open) return erase_if_closed(id);
  here.open = false;
  const NodeIndex node = here.node;
  const gossip::LinkId link = here.link;
  by_link_.erase({node, link});
  erase_if_closed(id);
  if (user_.dials(node)) user_.link_closed(node, link, reason);
}

// Closes `end` locally. Bytes that it has already sent still arrive.
void Network::close_end(ConnectionId id, std::size_t end, SegmentKind kind,
                        const std::string& reason) {
  Connection& connection = connections_.at(id);
  End& here = connection.ends[end];
  here.open = false;
  by_link_.erase({here.node, here.link});
  End& other = connection.ends[1 - end];
  if (!other.open) return erase_if_closed(id);
  put(id, 1 - end, {scheduler_.now() + draw_delay(here.node, other.node), kind, {}, reason});
}

void Network::erase_if_closed(ConnectionId id) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  if (!found->second.ends[0].open && !found->second.ends[1].open) connections_.erase(found);
}

void Network::close(NodeIndex node, gossip::LinkId link) {
  const auto found = by_link_.find({node, link});
  if (found == by_link_.end()) return;
  const auto [id, end] = found->second;
  close_end(id, end, SegmentKind::kClose, "the peer closed the connection");
}

// --- Faults ---

void Network::drop_links(NodeIndex node) {
  for (const ConnectionId id : connections_of(node)) {
    const std::size_t end = connections_.at(id).ends[0].node == node ? 0 : 1;
    close_end(id, end, SegmentKind::kReset, "reset by peer");
  }
}

void Network::drop_links_silently(NodeIndex node) {
  for (const ConnectionId id : connections_of(node)) {
    Connection& connection = connections_.at(id);
    End& end = connection.ends[connection.ends[0].node == node ? 0 : 1];
    end.open = false;
    by_link_.erase({node, end.link});
    coverage_.reach(CoveragePoint::kHalfOpenLink);
    erase_if_closed(id);
  }
}

// Resets the connection from outside. Each end learns of it after the segments already in flight.
void Network::reset_connection(ConnectionId id, const std::string& reason) {
  coverage_.reach(CoveragePoint::kLinkReset);
  for (const std::size_t to : {0, 1}) {
    const Connection& connection = connections_.at(id);
    const NodeIndex from = connection.ends[1 - to].node;
    const Duration delay = draw_delay(from, connection.ends[to].node);
    put(id, to, {scheduler_.now() + delay, SegmentKind::kReset, {}, reason});
  }
}

void Network::reset_links(NodeIndex node) {
  for (const ConnectionId id : connections_of(node)) reset_connection(id, "connection reset");
}

void Network::reset_between(NodeIndex a, NodeIndex b) {
  for (const ConnectionId id : connections_of(a)) {
    const auto& ends = connections_.at(id).ends;
    if (ends[0].node == b || ends[1].node == b) reset_connection(id, "connection reset");
  }
}

void Network::sever(NodeIndex a, NodeIndex b) {
  for (const auto& [near, far] : {std::pair(a, b), std::pair(b, a)}) {
    for (const ConnectionId id : connections_of(near)) {
      const auto& ends = connections_.at(id).ends;
      const std::size_t end = ends[0].node == near ? 0 : 1;
      if (ends[1 - end].node == far) on_remote_close(id, end, "connection reset");
    }
  }
}

void Network::block(NodeIndex from, NodeIndex to) { ++blocks_[from * nodes_ + to]; }

void Network::unblock(NodeIndex from, NodeIndex to) {
  std::uint32_t& count = blocks_[from * nodes_ + to];
  if (count == 0 || --count > 0) return;
  for (auto& [id, connection] : connections_) {
    for (const std::size_t end : {0, 1}) {
      End& receiver = connection.ends[end];
      if (receiver.node != to || connection.ends[1 - end].node != from) continue;
      if (receiver.incoming.empty() || receiver.due) continue;
      Time& due = receiver.incoming.front().due;
      due = std::max(due, scheduler_.now() + kResend);
      receiver.last = std::max(receiver.last, due);
      schedule(id, end);
    }
  }
}

void Network::unblock_all() {
  for (NodeIndex from = 0; from < nodes_; ++from) {
    for (NodeIndex to = 0; to < nodes_; ++to) {
      blocks_[from * nodes_ + to] = std::min<std::uint32_t>(blocks_[from * nodes_ + to], 1);
      unblock(from, to);
    }
  }
}

// --- Replays ---

void Network::record(NodeIndex to, const crdt::Bytes& bytes) {
  std::deque<crdt::Bytes>& kept = recorded_[to];
  if (kept.size() >= kRecordedMax) kept.pop_front();
  kept.push_back(bytes.substr(0, kRecordedBytesMax));
}

void Network::replay(NodeIndex node, RandomStream& random) {
  if (recorded_[node].empty() || !user_.listens(node)) return;
  const crdt::Bytes bytes = recorded_[node][random.below(recorded_[node].size())];
  const std::vector<ConnectionId> live = connections_of(node);
  if (!live.empty() && random.chance(1, 2)) {
    coverage_.reach(CoveragePoint::kBytesReplayed);
    const ConnectionId id = random.pick(live);
    const std::size_t to = connections_.at(id).ends[0].node == node ? 0 : 1;
    return put(id, to, {scheduler_.now(), SegmentKind::kBytes, bytes, ""});
  }
  coverage_.reach(CoveragePoint::kReplayedOnNewConnection);
  const ConnectionId id = next_connection_++;
  Connection& connection = connections_[id];
  connection.ends.resize(2);
  connection.ends[0].node = (node + 1) % nodes_;
  connection.ends[0].open = false;
  connection.ends[1].node = node;
  connection.ends[1].link = {next_link_++};
  const gossip::LinkId link = connection.ends[1].link;
  by_link_[{node, link}] = {id, 1};
  user_.link_opened(node, link, "");
  put(id, 1, {scheduler_.now(), SegmentKind::kBytes, bytes, ""});
}

}  // namespace simulation
