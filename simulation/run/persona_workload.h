// Plays a plan's persona steps, and tells each user's oracles what happened in Slack.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simulation/check/profile_oracle.h"
#include "simulation/check/settings_oracle.h"
#include "simulation/cluster/store_view.h"
#include "simulation/run/event_courier.h"

namespace simulation {

class PersonaWorkload {
 public:
  struct Member {
    ProfileOracle profile;
    SettingsOracle settings{};
    bool token_lost = false;    // The only valid token may be gone.
    std::uint64_t started = 0;  // Counts requests, as does `ended`.
    std::uint64_t ended = 0;
  };

  PersonaWorkload(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage);

  void schedule();
  void perform(const PersonaStep& step);
  // The store of `node` is about to be lost. `others` are the stores that remain.
  void lost(NodeIndex node, const std::vector<Outline>& others);

  // No request, event or status expiry is outstanding.
  [[nodiscard]] bool idle() const { return open_ == 0 && courier_.idle(); }
  [[nodiscard]] const std::map<std::string, Member>& members() const { return members_; }
  [[nodiscard]] const PictureLabels& labels() const { return labels_; }
  [[nodiscard]] PersonaClient& client() { return client_; }

 private:
  [[nodiscard]] crdt::WallTime now() const { return kRunBegins + scheduler_.now(); }
  void add_label(const std::string& label);
  void change_profile(const PersonaStep& step);
  void request(const PersonaStep& step);
  [[nodiscard]] bool is_current(NodeIndex node, const std::string& user);
  void forward_events();
  void executed(const ExecutedCall& sent);
  void watch_refresh(const ExecutedCall& sent, Member& member);

  const Plan& plan_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  slack::fake::SlackWebApi& slack_;
  PersonaClient client_;
  EventCourier courier_;
  std::map<std::string, Member> members_;
  PictureLabels labels_;
  std::uint64_t open_ = 0;
};

}  // namespace simulation
