// Performs the lines that change the cluster: its links, processes, disks, clocks, sites and
// members, and the outages of providers. The prompt and the browser page share one instance.
#pragma once

#include <chrono>
#include <string>

#include "node/cli/common/mrkdwn_text.h"
#include "node/demo/interpreter/backend.h"

namespace node::cli {

[[nodiscard]] inline bool is_control_line(const DemoLine& line) {
  return is_line<CutLine, HealLine, PartitionLine, LatencyLine, PeerLine, ClockLine, DiskLine,
                 OutageLine, SiteOutageLine, AddPeerLine, RemovePeerLine, FinallyLine>(line);
}

class DemoControls {
 public:
  // Allows several redials on a busy machine.
  static constexpr std::chrono::seconds kSettleWithin{30};

  // REQUIRES that this many peers run.
  DemoControls(ClusterBackend& backend, int peers) : backend_(backend), now_(peers) {}

  [[nodiscard]] const Situation& situation() const { return now_; }
  [[nodiscard]] Cast& cast() { return now_.cast; }

  // Names the peer in a line that leaves it open. As behind a balancer, preferred peers take turns.
  // Without one, the first peer that passes the next best check gets every line.
  void choose_peer(DemoLine& line);
  // Returns the peer that a page's link names, if that can take the answer, or else 0.
  [[nodiscard]] int peer_named_in(const std::string& link);
  // Call this for every line. For a control line, returns a sentence that says what happened.
  [[nodiscard]] crdt::Result<std::string> perform(const DemoLine& line);
  // Lets the line `finally` follow, even if there has been one.
  void allow_finally() { now_.section = Situation::Section::kSteps; }

  // Waits until the peers have noticed every fault, and those that are linked have equal states.
  [[nodiscard]] crdt::Result<void> settle();

  [[nodiscard]] std::string draw_status(const TextStyle& style);

 private:
  using Done = crdt::Result<void>;

  // A real process can also be ended from outside.
  void notice_exits();
  [[nodiscard]] Done change_to(const Situation& next, PeerAction ending);
  [[nodiscard]] Done change_outages(const Situation& next);
  [[nodiscard]] Done change_peer(int peer, const PeerSituation& next, PeerAction ending);
  [[nodiscard]] Done settled(bool& are_ready);

  ClusterBackend& backend_;
  Situation now_;
  int last_chosen_ = 0;
};

}  // namespace node::cli
