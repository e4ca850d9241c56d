// CPU time of a durable slash command in process: a whole peer without sockets, on a real disk
#include <sodium.h>
#include <sys/resource.h>

#include <cstdlib>
#include <iostream>
#include <memory>
#include <vector>

#include "crdt/base/check.h"
#include "gossip/crypto/noise_keys.h"
#include "node/bench/load/scratch.h"
#include "node/bench/load/signed.h"
#include "node/disk/journal_file.h"
#include "node/disk/lmdb_store.h"
#include "node/engine/driver.h"
#include "node/engine/write_behind.h"
#include "node/net/http_head.h"
#include "node/net/http_parser.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "slack/workspace/inbound/request.h"
#include "tests/bench/stopwatch.h"

namespace {

constexpr const char* kSecret = "secret";
constexpr std::uint64_t kTasks = 16;
constexpr std::uint64_t kChannels = 200;
constexpr std::uint64_t kBatch = 64;

class Performer final : public node::Performer {
 public:
  void perform(node::Effects&& effects) override {
    for (const node::HttpReply& reply : effects.replies) {
      CHECK(reply.status == 200);
      out_.clear();
      node::HttpHead head;
      head.content_type = reply.content_type;
      head.date = "Fri, 20 Nov 2026 23:24:13 GMT";
      head.uuid = {reply.exchange.value, 1};
      head.length = reply.body.size();
      node::append_head(out_, head);
      out_ += reply.body;
      bench::keep(out_);
      ++replies;
    }
  }
  void drop_links() override { CHECK(false); }
  void drop_exchanges(node::ExchangeId) override { CHECK(false); }

  std::uint64_t replies = 0;

 private:
  std::string out_;
};

struct Used {
  double user_us = 0;
  double system_us = 0;
};

Used used() {
  rusage usage{};
  ::getrusage(RUSAGE_THREAD, &usage);
  const auto of = [](const timeval& time) {
    return 1e6 * static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec);
  };
  return {of(usage.ru_utime), of(usage.ru_stime)};
}

class Peer {
 public:
  explicit Peer(const std::string& dir) {
    node::LmdbStore::Options options;
    options.dir = dir;
    options.cluster = options.node = "bench";
    options.map_bytes = std::uint64_t{4} << 30;  // Small enough to map under a memory debugger.
    lmdb_ = node::LmdbStore::open(options).value();
    journal_ = std::make_unique<node::JournalFile>(dir);
    store_ = std::make_unique<node::WriteBehind>(*lmdb_, *journal_, node::WriteBehind::Limits{});
    CHECK(store_->open().has_value());
    node::ReplicaConfig config;
    config.name = "bench";
    config.signing_secret = kSecret;
    config.gossip.cluster = "bench";
    crdt::Rng rng(crdt::Rng::Seed{1});
    config.gossip.identity = gossip::draw_private_key(rng);
    driver_ = std::make_unique<node::Driver>(*store_, performer_, config, crdt::Rng::Seed{2},
                                             node::read_clock());
  }

  void serve(const std::vector<std::string>& wire);

  [[nodiscard]] const node::WriteBehind& store() const { return *store_; }

 private:
  std::unique_ptr<node::LmdbStore> lmdb_;
  std::unique_ptr<node::JournalFile> journal_;
  std::unique_ptr<node::WriteBehind> store_;
  Performer performer_;
  std::unique_ptr<node::Driver> driver_;
  node::HttpParser parser_{1 << 20};
  std::uint64_t exchange_ = 0;
};

[[gnu::noinline]] void Peer::serve(const std::vector<std::string>& wire) {
  const std::uint64_t before = performer_.replies;
  for (const std::string& request : wire) {
    std::size_t taken = 0;
    CHECK(parser_.put(request, taken) == node::HttpParser::State::kDone);
    node::HttpRequest http = parser_.take();
    parser_.reset();
    http.exchange = node::ExchangeId{++exchange_};
    CHECK(driver_->submit(std::move(http)));
    if (driver_->queued() == kBatch) driver_->run_batch(node::read_clock());
  }
  while (!driver_->idle()) driver_->run_batch(node::read_clock());
  CHECK(performer_.replies == before + wire.size());
}

std::vector<std::string> wire_of(const node::bench::SignedRequests& requests) {
  std::vector<std::string> wire;
  for (std::size_t i = 0; i < requests.size(); ++i) wire.push_back(requests.whole(i));
  return wire;
}

}  // namespace

int main(int count, char** arguments) {
  if (sodium_init() < 0) return 1;
  const std::uint64_t part = count > 1 ? std::strtoull(arguments[1], nullptr, 10) : 60'000;
  const std::uint64_t parts = count > 2 ? std::strtoull(arguments[2], nullptr, 10) : 4;
  const auto folder = node::bench::ScratchFolder::make("", false);
  if (!folder) {
    std::cerr << folder.error().message << "\n";
    return 1;
  }
  const node::bench::Workload workload(
      {node::bench::Workload::Kind::kIncidents, kChannels, kTasks, "/ir"});
  const node::bench::SignedRequests::Destination to{"h", std::string(slack::kCommandsPath),
                                                    kSecret};
  Peer peer((*folder)->path().string());
  peer.serve(wire_of(node::bench::SignedRequests::sign_fill(to, workload)));
  bench::heading("200 channels of 16 tasks, 64 commands a commit");
  for (std::uint64_t i = 0; i < parts; ++i) {
    const auto wire =
        wire_of(node::bench::SignedRequests::sign(to, workload, {i * part, part, 20'000}));
    const Used before = used();
    const std::uint64_t pages = peer.store().journal_end().seq;
    peer.serve(wire);
    const Used after = used();
    const auto each = static_cast<double>(part);
    const double user = (after.user_us - before.user_us) / each;
    const double system = (after.system_us - before.system_us) / each;
    const double bytes = 4096 * static_cast<double>(peer.store().journal_end().seq - pages) / each;
    bench::row("requests " + std::to_string(i * part) + " to " + std::to_string((i + 1) * part),
               user + system, "us", 0,
               std::to_string(user) + " user, " + std::to_string(system) + " system, " +
                   std::to_string(bytes) + " bytes of journal");
  }
  return 0;
}
