// Several gossip::Peers, each with its own store, connected by byte streams in virtual time.
//
// As in the driver, every event runs in one transaction that commits before the output is sent.
// Streams deliver bytes in order, in chunks of any size. cut() closes them.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/rng.h"
#include "crdt/document/edit.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "gossip/roster/join.h"
#include "node/engine/memory_store.h"
#include "simulation/cluster/link_tap.h"

namespace test {

class Mesh {
 public:
  Mesh(std::size_t nodes, std::uint64_t seed);

  // `configure` may change each node's initial configuration. A node's address is its index.
  using Configure = std::function<void(std::size_t node, gossip::Config& config)>;
  Mesh(std::size_t nodes, std::uint64_t seed, const Configure& configure);

  // Adds a node that knows only the peers in `config`. Returns its index.
  std::size_t add(gossip::Config config);

  // Runs the whole join protocol against `sponsor`. Returns an error if the link fails or closes.
  crdt::Result<gossip::JoinAnswer> join(std::size_t sponsor, const gossip::Token& token,
                                        const gossip::PrivateKey& identity,
                                        const gossip::JoinRequest& request);

  // Submits a roster entry to `node`, as an operator would.
  crdt::Result<void> submit(std::size_t node, const crdt::Record& entry);

  // Runs `event` as one batch of `node`.
  void act(std::size_t node, const std::function<void(gossip::Peer&)>& event);

  std::size_t size() const { return nodes_.size(); }

  // Writes `value` to `path` of document `key`, and adds one record. Returns the log row.
  std::uint64_t write(std::size_t node, const std::string& key, const std::string& path,
                      const std::string& value);
  void remove(std::size_t node, const std::string& key, const std::string& path);
  // Inserts a record without changing a document.
  void insert(std::size_t node, const crdt::Record& record) { insert(node, std::vector{record}); }
  void insert(std::size_t node, const std::vector<crdt::Record>& records);  // Makes one change.

  std::string read(std::size_t node, const std::string& key, const std::string& path);

  void cut(std::size_t a, std::size_t b);
  void isolate(std::size_t node);  // Cuts all links of `node`. The others see a dead process.
  void heal();
  void heal(std::size_t a, std::size_t b);
  // Restarts the process on its store. It loses its memory, its links and its replica id.
  void restart(std::size_t node);
  void restart(std::size_t node, const gossip::Config& config);
  [[nodiscard]] const gossip::Config& config(std::size_t node) const {
    return nodes_[node]->config;
  }

  // Returns a copy of the store. roll_back() restarts from such a copy, like an unannounced
  // restore.
  node::MemoryStore snapshot(std::size_t node) const { return nodes_[node]->store; }
  // Flips the last bit of a stored value, as a faulty disk might.
  void flip_bit(std::size_t node, const crdt::Bytes& row);
  // Calls flip_bit(), then restarts the node so that no cache hides the corruption.
  void corrupt(std::size_t node, const crdt::Bytes& row);
  void corrupt_random_row(std::size_t node);
  // Changes the store directly, bypassing the repository, and restarts the node.
  void alter(std::size_t node, const std::function<void(crdt::Transaction&)>& body);
  // Deletes all of the node's cursors and restarts it.
  void erase_cursors(std::size_t node);
  void roll_back(std::size_t node, const node::MemoryStore& snapshot);
  // Simulates a VM snapshot rollback: restores the store but keeps the replica id.
  void roll_back_vm(std::size_t node, const node::MemoryStore& snapshot);

  // A tap receives every decrypted frame of links that open later. It returns the frame to deliver.
  using Tap = std::function<crdt::Bytes(std::size_t from, std::size_t to, crdt::BytesView frame)>;
  void tap(Tap tap) { tap_ = std::move(tap); }
  // A watch is called for every local change of any node.
  using Watch = std::function<void(std::size_t node, const crdt::Change& change)>;
  void watch(Watch watch) { watch_ = std::move(watch); }

  // Delivers one chunk on a random link. Returns false if no bytes are in flight.
  bool deliver_one();
  // In larger meshes, time advances by at least 10 ms and only the nodes that are due are woken.
  // Computing one node's deadline is linear in the cluster size, so deadlines are cached.
  static constexpr std::size_t kWakeAllMax = 32;
  // Advances time to the earliest deadline of any node, and wakes the nodes.
  void pass_time();
  // Runs until no bytes are in flight, all reachable peers are linked without lag, and every store
  // is intact. Returns false if that takes more than `seconds` of virtual time.
  bool settle(int seconds = 60);
  void pass(std::chrono::seconds time);
  // Runs one delivery or deadline at a time, until `observer` sees its first peer in the membership
  // state `state`. Returns false if that takes more than 10,000 steps.
  bool wait_until_first_peer_is(std::size_t observer, std::string_view state);

  bool equal() const;                   // Whether all nodes have the same digest.
  bool intact(std::size_t node) const;  // No corruption is known and no scrub is due.
  const crdt::StoreDigest& digest(std::size_t node) const {
    return nodes_[node]->repository->digest();
  }
  const std::string& catching_up(std::size_t node) const {
    return nodes_[node]->repository->recovery().catching_up();
  }
  // Marks the store as catching up, as `muster restore` does.
  void set_catching_up(std::size_t node);
  gossip::Peer& peer(std::size_t node) { return *nodes_[node]->peer; }
  const crdt::Repository& repository(std::size_t node) const { return *nodes_[node]->repository; }
  // Reads a document from the store, bypassing the node's cache.
  crdt::Document document(std::size_t node, const std::string& key);
  std::vector<gossip::PeerStatus> status(std::size_t node);
  const std::vector<std::string>& notices() const { return notices_; }
  // The total of protocol violations that nodes have detected, including before restarts.
  std::uint64_t violations() const { return violations_; }
  // Counts dials of seeds. A seed lists node indexes: "0,2" is a name with two addresses.
  std::uint64_t seed_dials() const { return seed_dials_; }
  std::uint64_t bytes_sent() const { return bytes_sent_; }
  crdt::Instant now() const { return now_; }

  crdt::Rng& rng() { return rng_; }

 private:
  struct Node {
    std::size_t index = 0;
    gossip::Config config;
    node::MemoryStore store;
    std::unique_ptr<crdt::Repository> repository;
    std::unique_ptr<gossip::Peer> peer;
    crdt::ReplicaId self;
    std::optional<crdt::Instant> wake_at;  // Cached after the node's last event.
  };
  struct Pipe {  // One direction of a link.
    std::size_t to = 0;
    gossip::LinkId link;  // The receiver's id for the link.
    std::deque<crdt::Bytes> bytes;
  };
  using End = std::pair<std::size_t, gossip::LinkId>;

  void start(Node& node);
  void begin(Node& node);
  std::uint64_t edit(std::size_t node, const std::string& key,
                     const std::function<void(crdt::Edit&)>& body, const std::string& record_value);
  template <class Body>
  void run(Node& node, Body body);
  void perform(Node& node, gossip::Output output);
  void dial(std::size_t from, const std::string& address);
  void connect(std::size_t from, std::size_t to, const std::string& address);
  void close(const End& end);
  void put_tap(const End& dialler, const End& accepter);
  void carry(const End& from, crdt::Bytes bytes);

  crdt::Rng rng_;
  crdt::Instant now_{std::chrono::seconds(1000)};
  std::vector<std::unique_ptr<Node>> nodes_;
  std::map<End, End> ends_;  // Maps each end of a link to the other end.
  std::map<End, std::deque<crdt::Bytes>> inbox_;
  Tap tap_;
  Watch watch_;
  // For each end: whether it dialled, and the link's tap.
  std::map<End, std::pair<bool, std::shared_ptr<simulation::LinkTap>>> taps_;
  std::set<std::pair<std::size_t, std::size_t>> cuts_;
  std::uint64_t next_link_ = 1;
  std::optional<gossip::LinkId> joining_;  // The link of the join in progress.
  crdt::Bytes to_joiner_;                  // Bytes sent on that link.
  std::uint64_t next_request_ = 1;
  std::uint64_t bytes_sent_ = 0;
  std::uint64_t seed_dials_ = 0;
  std::uint64_t violations_ = 0;
  std::vector<std::string> notices_;
};

}  // namespace test
