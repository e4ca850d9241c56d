// Simulates TCP connections between nodes, and their faults.
//
// A connection is two streams of segments. Segments of different connections can overtake each
// other.
//
// 1. The bytes of a stream arrive once, in order and unaltered, unless LinkConditions say
//    otherwise.
// 2. A blocked direction holds its segments until it is unblocked, like TCP's retransmission.
//    Meanwhile neither end learns that the other has died.
// 3. Sending on a connection whose other end is gone causes a reset.
// 4. A stream holds at most kBacklogBytesMax. Beyond that the sender's link is closed, as in the
//    production transport.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "gossip/protocol/link_id.h"
#include "simulation/cluster/link_tap.h"
#include "simulation/core/coverage.h"
#include "simulation/core/random_stream.h"
#include "simulation/core/scheduler.h"
#include "simulation/plan/plan.h"

namespace simulation {

// The latency and the faults of one direction between two nodes.
struct LinkConditions {
  Duration delay_min{};
  Duration delay_mean{};  // The mean of an exponential delay that is added.
  // Segments at which the connection breaks, possibly partway.
  std::uint64_t reset_per_million = 0;
  std::uint64_t flip_per_million = 0;   // Segments in which one bit flips.
  std::size_t read_bytes_max = 65'536;  // Limits the first kDripsMax reads of each segment.
};

// The hosts that the network connects. It asks for a host's state before it reports an event.
class NetworkUser {
 public:
  virtual ~NetworkUser() = default;
  [[nodiscard]] virtual bool listens(NodeIndex node) = 0;  // The node's process is running.
  // The node or another program is running.
  [[nodiscard]] virtual bool dials(NodeIndex node) { return listens(node); }
  // The host is up, and at least refuses connections.
  [[nodiscard]] virtual bool powered(NodeIndex node) = 0;
  virtual void link_opened(NodeIndex node, gossip::LinkId link, const std::string& address) = 0;
  virtual void link_bytes(NodeIndex node, gossip::LinkId link, crdt::Bytes bytes) = 0;
  virtual void link_closed(NodeIndex node, gossip::LinkId link, const std::string& reason) = 0;
  virtual void dial_failed(NodeIndex node, const std::string& address,
                           const std::string& reason) = 0;
};

// Sees the bytes of every connection and may rewrite them. It simulates faulty peers. Links are
// encrypted, so an interceptor that rewrites them needs the peers' keys.
class Interceptor {
 public:
  using Out = LinkTap::Out;

  [[nodiscard]] static Out unchanged(bool from_dialler, crdt::Bytes bytes) {
    return from_dialler ? Out{{}, std::move(bytes)} : Out{std::move(bytes), {}};
  }

  virtual ~Interceptor() = default;
  // Returns the first bytes to send to each end.
  [[nodiscard]] virtual Out opened(std::uint64_t connection, NodeIndex dialler,
                                   NodeIndex accepter) = 0;
  // Returns the bytes to deliver. Also called for connections of unknown peers, for which opened()
  // was not called.
  [[nodiscard]] virtual Out bytes(std::uint64_t connection, bool from_dialler,
                                  crdt::Bytes bytes) = 0;
};

class Diagram;

class Network {
 public:
  using ConnectionId = std::uint64_t;
  // Bytes as a node sends them, before an interceptor or a fault changes them.
  struct Send {
    ConnectionId connection = 0;
    NodeIndex from = 0;
    NodeIndex to = 0;
    crdt::BytesView bytes;
  };

  static constexpr std::size_t kBacklogBytesMax = 8 << 20;
  static constexpr Duration kConnectTimeout = 3s;
  // Enough to split frame headers and ends. Splitting all bytes would take hours.
  static constexpr std::size_t kDripsMax = 40;
  // TCP's retransmission timeout. Blocked bytes arrive this long after unblock().
  static constexpr Duration kResend = 200ms;

  Network(Scheduler& scheduler, NetworkUser& user, Coverage& coverage, const Options& options);

  // --- Actions of nodes ---
  void dial(NodeIndex from, NodeIndex to, const std::string& address);
  void send(NodeIndex node, gossip::LinkId link, crdt::Bytes bytes);
  void close(NodeIndex node, gossip::LinkId link);
  // Resets the node's connections, as the end of its process does.
  void drop_links(NodeIndex node);

  // --- Faults ---
  void drop_links_silently(NodeIndex node);  // The other ends are not notified.
  void reset_links(NodeIndex node);          // Both ends are notified.
  void block(NodeIndex from, NodeIndex to);  // Blocks nest: each needs its own unblock().
  void unblock(NodeIndex from, NodeIndex to);
  void unblock_all();
  [[nodiscard]] bool blocked(NodeIndex from, NodeIndex to) const {
    return blocks_[from * nodes_ + to] > 0;
  }
  // Resets every connection between the two nodes.
  void reset_between(NodeIndex a, NodeIndex b);
  // Like reset_between(), but both ends learn of it at once, even across a block.
  void sever(NodeIndex a, NodeIndex b);
  [[nodiscard]] LinkConditions& conditions(NodeIndex from, NodeIndex to) {
    return conditions_[from * nodes_ + to];
  }
  [[nodiscard]] const LinkConditions& default_conditions() const { return default_conditions_; }
  void reset_conditions();
  // Sends bytes that `node` received earlier to it again, in an open connection or a new one.
  void replay(NodeIndex node, RandomStream& random);

  // Routes all connections through `interceptor`, which must outlive this object.
  void set_interceptor(Interceptor& interceptor) { interceptor_ = &interceptor; }
  void observe(std::function<void(const Send&)> observer) { observer_ = std::move(observer); }

  // Records sends and arrivals in `diagram`, which must outlive this object.
  void set_diagram(Diagram& diagram) { diagram_ = &diagram; }

  [[nodiscard]] std::uint64_t bytes_sent() const { return bytes_sent_; }
  [[nodiscard]] std::size_t connections() const { return connections_.size(); }
  // A connection is open while both ends hold it, and exists while either does.
  [[nodiscard]] bool is_open(ConnectionId id) const;
  [[nodiscard]] bool exists(ConnectionId id) const { return connections_.contains(id); }
  [[nodiscard]] bool linked(NodeIndex a, NodeIndex b) const;
  // Returns the most bytes that `from` has sent to `to` on any connection that `from` still has
  // open.
  [[nodiscard]] std::uint64_t bytes_sent_between(NodeIndex from, NodeIndex to) const;

 private:
  enum class SegmentKind { kBytes, kClose, kReset };
  struct Segment {
    Time due{};
    SegmentKind kind = SegmentKind::kBytes;
    crdt::Bytes bytes;
    std::string reason;            // For kClose and kReset.
    std::size_t drips = 0;         // How many partial reads it has had.
    std::uint64_t diagram_id = 0;  // 0 if there is no diagram.
  };
  struct End {
    NodeIndex node = 0;
    gossip::LinkId link;
    bool open = true;              // The node has not closed this end.
    std::uint64_t bytes_sent = 0;  // By this end's node.
    std::deque<Segment> incoming;  // Segments on their way to this end.
    std::size_t incoming_bytes = 0;
    bool due = false;  // An arrival is scheduled.
    Time last{};       // The newest piece's due time.
    // Identifies the scheduled arrival, so that stale ones are ignored.
    std::uint64_t arrivals = 0;
  };
  struct Connection {
    std::vector<End> ends;  // Two ends, the dialler's first. An unknown peer's end is never open.
  };

  void transmit(ConnectionId id, std::size_t end, crdt::Bytes bytes);
  void transmit(ConnectionId id, Interceptor::Out out);
  void open(NodeIndex from, NodeIndex to, const std::string& address);
  void put(ConnectionId id, std::size_t to, Segment segment);
  void schedule(ConnectionId id, std::size_t to);
  void arrive(ConnectionId id, std::size_t to, std::uint64_t arrival);
  void deliver(ConnectionId id, std::size_t to, Segment segment);
  void on_remote_close(ConnectionId id, std::size_t end, const std::string& reason);
  void close_end(ConnectionId id, std::size_t end, SegmentKind kind, const std::string& reason);
  void erase_if_closed(ConnectionId id);
  void reset_connection(ConnectionId id, const std::string& reason);
  Duration draw_delay(NodeIndex from, NodeIndex to);
  [[nodiscard]] RandomStream& random_of(NodeIndex from, NodeIndex to) {
    return random_[from * nodes_ + to];
  }
  void record(NodeIndex to, const crdt::Bytes& bytes);
  [[nodiscard]] std::vector<ConnectionId> connections_of(NodeIndex node) const;

  Scheduler& scheduler_;
  NetworkUser& user_;
  Coverage& coverage_;
  std::uint64_t nodes_;
  LinkConditions default_conditions_;
  std::vector<LinkConditions> conditions_;
  std::vector<RandomStream> random_;
  std::vector<std::uint32_t> blocks_;
  std::map<ConnectionId, Connection> connections_;
  std::map<std::pair<NodeIndex, gossip::LinkId>, std::pair<ConnectionId, std::size_t>> by_link_;
  Diagram* diagram_ = nullptr;
  Interceptor* interceptor_ = nullptr;
  std::function<void(const Send&)> observer_;
  bool records_traffic_;
  std::vector<std::deque<crdt::Bytes>> recorded_;  // By receiver, newest last.
  ConnectionId next_connection_ = 1;
  std::uint64_t next_link_ = 1;
  std::uint64_t bytes_sent_ = 0;
};

}  // namespace simulation
