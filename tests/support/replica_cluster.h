// Several Drivers with MemoryStores, connected by byte streams in virtual time. Tests submit signed
// slash commands or other HTTP requests and read the replies.
//
// Nothing happens spontaneously. submit() queues a request, deliver_one() delivers one chunk of
// bytes, run_batch() runs one transaction, and pass() advances time. pump() does all the work that
// needs no time.
//
// The cluster is deterministic: the same seed and the same calls produce the same bytes.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/rng.h"
#include "node/engine/driver.h"
#include "node/engine/journal_rows.h"
#include "node/engine/memory_store.h"
#include "node/engine/write_behind.h"
#include "simulation/disk/forwarding_store.h"

namespace tests {

// A deliberately faulty store: a commit becomes durable only when the next transaction begins. It
// emulates a driver that performs effects before it commits.
class LateStore final : public simulation::ForwardingStore {
 public:
  explicit LateStore(node::MemoryStore& store) : ForwardingStore(store), store_(store) {}

  crdt::Transaction& begin() override;
  [[nodiscard]] boost::system::result<void, node::CommitError> commit() override;

 private:
  node::MemoryStore& store_;
  bool sync_pending_ = false;
};

struct SignedCommand {
  std::string body;
  std::string timestamp;
  std::string signature;
};

// For tests that wait for hours and do not depend on how soon a failure is detected. Probes cause
// most of an idle cluster's batches. A full run keeps the usual interval.
void probe_rarely(node::ReplicaConfig& config, std::chrono::seconds every);

class ReplicaCluster {
 public:
  struct Options {
    bool late_commits = false;                              // Wraps each store in a LateStore.
    std::optional<node::WriteBehind::Limits> write_behind;  // Wraps each store, as in production.
    std::optional<std::chrono::milliseconds> reply_hold_max;
    node::RetentionConfig retention;
    std::optional<node::RetentionConfig> retention_of_first;  // Overrides `retention` on node 0.
    std::chrono::milliseconds scrub_after = gossip::Config{}.scrub_after;
    std::chrono::milliseconds anti_entropy_every = gossip::Config{}.anti_entropy_every;
    // Handles the Web API calls of all nodes. If it is unset, the nodes make no calls. It may
    // return nullopt and supply the answer later through submit_answer().
    std::function<std::optional<node::ApiAnswer>(std::size_t node, const node::ApiCall& call)>
        slack;
    std::function<void(std::size_t node, node::ReplicaConfig& config)> configure;
    std::function<slack::PictureOutcome(const node::PictureCall& call)> pictures;
    std::function<slack::HttpResult(std::size_t node, const slack::HttpCall& call)> bucket;
  };

  ReplicaCluster(std::size_t nodes, std::uint64_t seed);
  ReplicaCluster(std::size_t nodes, std::uint64_t seed, Options options);

  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  [[nodiscard]] crdt::Rng& rng() { return rng_; }
  [[nodiscard]] const crdt::Now& now() const { return now_; }

  // Returns a signed `/ir <text>` from `user` in `channel`, with a new trigger id.
  [[nodiscard]] SignedCommand command(const std::string& text, const std::string& user = "U1",
                                      const std::string& channel = "C1");

  // Signs an arbitrary form body as Slack would.
  [[nodiscard]] SignedCommand sign(std::string body) const;

  [[nodiscard]] node::HttpRequest request(const SignedCommand& command) const;
  [[nodiscard]] static node::HttpRequest get(const std::string& target,
                                             node::Listener listener = node::Listener::kAdmin);

  // Queues the request at `node`. Assigns its exchange id and returns that.
  node::ExchangeId submit(std::size_t node, node::HttpRequest request);
  [[nodiscard]] const node::HttpReply* reply(std::size_t node, node::ExchangeId exchange) const;
  // Whether the node dropped the exchange without a reply, so that the client must retry.
  [[nodiscard]] bool given_up(std::size_t node, node::ExchangeId exchange) const;

  // Submits the request and advances time until the reply arrives. CHECK-fails after two seconds.
  node::HttpReply ask(std::size_t node, node::HttpRequest request);
  std::string ask(std::size_t node, const SignedCommand& command);
  std::string type(std::size_t node, const std::string& text, const std::string& user = "U1",
                   const std::string& channel = "C1");

  void submit_answer(std::size_t node, node::ApiAnswer answer);

  bool deliver_one();
  bool run_batch(std::size_t node);  // Returns false if no event is queued.
  void pump();                       // Runs until only a timer could cause more work.
  void pass(std::chrono::milliseconds time);
  // Runs until all reachable pairs are linked without lag. Returns false after a minute.
  bool settle();

  // Returns the node's tasks in the format of StoreView::board.
  [[nodiscard]] std::vector<std::string> board(std::size_t node);

  // Sets how far the node's wall clock is ahead of the cluster's.
  void set_ahead(std::size_t node, std::chrono::seconds time) { nodes_[node]->ahead = time; }

  // While stalled, links stay open but deliver nothing.
  void stall(bool stalled) { stalled_ = stalled; }
  void cut(std::size_t a, std::size_t b);
  void heal();

  // Simulates a power cut. The node loses its unsynced writes, its links and its open exchanges.
  void crash(std::size_t node);
  void start(std::size_t node);
  [[nodiscard]] bool running(std::size_t node) const { return nodes_[node]->driver != nullptr; }
  // Crashes the node in its next batch, after the commit and before any effect.
  void crash_before_effects(std::size_t node) { nodes_[node]->mute = true; }

  [[nodiscard]] node::MemoryStore& store(std::size_t node) { return nodes_[node]->store; }
  // Returns a copy of the store with the journal applied. REQUIRES no open transaction.
  [[nodiscard]] node::MemoryStore placed(std::size_t node) const;
  // A change takes effect at the next start.
  [[nodiscard]] node::ReplicaConfig& config(std::size_t node) { return nodes_[node]->config; }
  [[nodiscard]] node::Driver& driver(std::size_t node) { return *nodes_[node]->driver; }
  [[nodiscard]] const std::vector<std::string>& notices(std::size_t node) const {
    return nodes_[node]->notices;
  }
  [[nodiscard]] std::size_t links(std::size_t node) const;
  // The effects that all nodes have performed, in order.
  [[nodiscard]] const std::vector<std::pair<std::size_t, node::Effects>>& effects() const {
    return effects_;
  }

 private:
  struct Node;
  using End = std::pair<std::size_t, gossip::LinkId>;

  void perform(Node& node, node::Effects effects);
  void dial(Node& node, const std::string& address);
  void close(const End& end, bool notify_both);
  void close_all(std::size_t node);
  [[nodiscard]] bool quiet();

  struct Node final : node::Performer {
    void perform(node::Effects&& effects) override { cluster->perform(*this, std::move(effects)); }
    void drop_links() override { cluster->close_all(index); }
    void drop_exchanges(node::ExchangeId first_kept) override { this->first_kept = first_kept; }

    ReplicaCluster* cluster = nullptr;
    std::size_t index = 0;
    node::ReplicaConfig config;
    node::MemoryStore store;
    std::unique_ptr<LateStore> late;
    std::unique_ptr<node::JournalRows> journal;
    std::unique_ptr<node::WriteBehind> front;
    std::unique_ptr<node::Driver> driver;
    bool mute = false;
    std::chrono::seconds ahead{0};
    std::map<node::ExchangeId, node::HttpReply> replies;
    node::ExchangeId first_kept;
    std::vector<std::string> notices;
  };

  Options options_;
  crdt::Rng rng_;
  crdt::Now now_{crdt::Instant(std::chrono::seconds(100)),
                 crdt::WallTime(std::chrono::seconds(1'790'000'000))};
  std::vector<std::unique_ptr<Node>> nodes_;
  std::map<End, End> ends_;
  std::map<End, std::deque<crdt::Bytes>> inbox_;
  std::set<std::pair<std::size_t, std::size_t>> cuts_;
  bool stalled_ = false;
  std::uint64_t next_link_ = 1;
  std::uint64_t next_exchange_ = 1;
  std::uint64_t next_trigger_ = 1;
  std::vector<std::pair<std::size_t, node::Effects>> effects_;
};

}  // namespace tests
