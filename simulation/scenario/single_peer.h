// Gives each line of a scenario also to a single production peer, at the same virtual time, and
// compares that peer with the healed cluster. See docs/design/simulation.md.
//
// 1. A command that its own peer has refused is not replayed.
// 2. Any other is replayed against the tasks, incident and pages that its own peer chose.
// 3. If the single peer cannot be given the command, such as a press on a conflict's button, what
//    it did on its own peer is expected to last.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "node/demo/interpreter/session.h"
#include "simulation/scenario/onlooker.h"
#include "simulation/scenario/virtual_backend.h"

namespace simulation {

// Whether a reply says that the command was not carried out. One which says that the wish is
// already met, such as "The incident is still open", refuses nothing.
[[nodiscard]] bool is_refusing_reply(const std::string& reply);

class SinglePeer {
 public:
  // `session` runs the scenario on `cluster`.
  SinglePeer(VirtualBackend& cluster, node::cli::DemoSession& session,
             const node::cli::Situation& start, node::cli::SettingsReader read_settings);

  [[nodiscard]] crdt::Result<void> set_up(crdt::WallTime today) {
    return session_.set_up(today, start_);
  }

  // Call these just before and after the cluster performs a line.
  void begin_line(const node::cli::DemoLine& line);
  void end_line(const std::string& reply);

  // REQUIRES a healed cluster. Lets time pass while a message may still be on its way.
  [[nodiscard]] Comparison compare();

 private:
  struct Step {
    node::cli::DemoLine line;
    int peer = 0;
    std::string user{};                    // Empty for a monitor or an operator.
    std::optional<VisibleState> before{};  // On its own peer. Absent before the first fault.
  };
  // What a step did on one peer.
  struct Effect {
    VisibleState before;
    VisibleState after{};
  };

  void catch_up();
  void collect_messages();
  // Switches the single peer to the cluster's channel, and returns its key.
  std::string follow_channel();
  bool perform(node::cli::DemoLine line);
  void replay(Step step, const std::string& reply);
  [[nodiscard]] bool perform_on_same_targets(const Step& step, Effect& own, Effect& single);
  bool answer_alert(const Step& step, const std::string& id, const std::string& answer);
  void answer_same_alerts(const Step& step, const Effect& own, Effect& single);
  [[nodiscard]] bool knows_all_pages(const VisibleState& own, const std::string& key) const;
  void keep_other_pages_ringing(const Step& step, const Effect& own, const Effect& single);
  void note_ended_work(const Step& step, const Effect& own, const Effect& single);
  void expect(const std::string& key, const Observables& from);
  [[nodiscard]] Comparison compare_now();

  VirtualBackend& cluster_;
  node::cli::DemoSession& cluster_session_;
  std::set<std::string> requested_pages_;
  Onlooker cluster_onlooker_;
  node::cli::Situation start_;
  VirtualBackend backend_;
  std::ostringstream output_;  // Of the last line that the single peer has performed.
  node::cli::DemoSession session_;
  Onlooker onlooker_;

  std::optional<Step> step_;
  std::optional<node::cli::DemoLine> refused_;       // The last request, if it was refused.
  std::map<std::string, std::set<int>> peers_used_;  // By person, since the first fault.
  bool had_same_reply_ = false;                      // To the last request.
  int period_ = 0;
  int refusals_ = 0;
  bool has_top_ = false;  // Otherwise nobody has decided on the order of tasks.
  bool has_wrong_clock_ = false;
  Observables expected_;  // Replaces the single peer's facts until the next change to each.
  std::map<std::string, VisiblePage> pages_;  // Of all peers, as last seen.
  std::map<std::string, Concern> concerns_;
  std::multimap<std::string, Difference> ended_work_;  // By the key of the fact that ended it.
  std::vector<Telling> messages_;
  std::set<std::pair<std::string, std::string>> collected_;  // The ts and the text of each.
};

}  // namespace simulation
