// Runs a scenario on the simulator's machines, network and disks, in virtual time.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gossip/roster/entry.h"
#include "node/admin/settings/sections.h"
#include "node/demo/interpreter/backend.h"
#include "simulation/cluster/cluster.h"
#include "simulation/run/diagram_recorder.h"
#include "simulation/scenario/confirmed_changes.h"
#include "slack/fake/trackers/tracker.h"

namespace simulation {

class VirtualBackend final : public node::cli::ClusterBackend {
 public:
  // In this time before the first step, the peers start and get the sample settings.
  static constexpr std::chrono::seconds kWarmUp{1};

  struct Settings {
    std::uint64_t seed = 1;
    node::cli::Situation start{};  // For its peers and their providers.
    int machines = 0;
    crdt::WallTime begins;       // The time of the first step.
    Diagram* diagram = nullptr;  // If set, records the run.
    // Fills in confirmed(), and runs the journal with small limits. Both cost time.
    bool checks_storage = true;
    std::function<void(node::ReplicaConfig&)> configure{};  // If set, it has the last word.
  };

  // Starts the peers. They do nothing until time passes.
  explicit VirtualBackend(const Settings& settings);

  [[nodiscard]] Cluster& cluster() { return cluster_; }
  [[nodiscard]] ConfirmedChanges& confirmed() { return confirmed_; }
  [[nodiscard]] Time elapsed() const { return scheduler_.now(); }
  // Unlike pause(), it plays no proxy.
  void pass(Duration time);
  void finish_warm_up() { pass(kWarmUp - elapsed()); }
  void finish_recording();

  crdt::Now now() override { return {crdt::Instant(elapsed()), begins_ + elapsed()}; }
  bool pause(std::chrono::milliseconds time) override;
  void with_slack(const std::function<void(Workspace&)>& action) override;
  bool is_slack_down() override { return cluster_.api().conditions(0).down; }
  std::string signing_secret() override { return kSigningSecret; }
  std::map<std::string, std::string> photos() override;
  Done require_running(int peer) override;
  crdt::Result<node::HttpReply> send(int peer, node::HttpRequest request) override;

  Done require_support(const node::cli::DemoLine&) override { return {}; }
  Done control(int peer, node::cli::PeerAction action) override;
  void set_link(int a, int b, const node::cli::LinkSituation& there,
                const node::cli::LinkSituation& back) override;
  Done set_clock(int peer, std::chrono::seconds ahead) override;
  Done set_disk_full(int peer, bool is_full) override;
  Done set_slack_down(bool is_down) override;
  Done set_site(const std::string& name, const node::cli::SiteSituation& site) override;
  Done set_provider(int, const std::string& name, const nlohmann::json& form) override;
  Done set_draining(int peer, int member, bool is_draining) override;
  Done join(int peer, int sponsor) override;
  Done remove(const node::cli::RemovePeerLine& line) override;

  bool is_sending_events() override { return events_in_flight_ > 0; }
  std::string status_page_url() override { return "https://status.test"; }
  std::string phones_url() override { return kPagerUrl; }
  std::string mail_url() override { return "smtp://mail.test"; }
  void with_phones(const std::function<void(node::cli::PhoneNetwork&)>& action) override {
    action(phones_);
  }

 private:
  [[nodiscard]] static NodeIndex index_of(int peer) { return static_cast<NodeIndex>(peer - 1); }
  [[nodiscard]] Machine& machine(int peer) { return cluster_.machine(index_of(peer)); }
  void install(int peer, const Setup& setup);
  void give_providers(int peer);
  void connect_servers();
  // Submits the next version of `member` in the roster to `target`.
  [[nodiscard]] Done change_member(int peer, int member, gossip::RosterState state,
                                   std::string_view target);
  // Lets time pass until `is_done`, or for `timeout`.
  void run_until(const std::function<bool()>& is_done, Duration timeout);
  void send_events();
  void deliver_event(const std::string& body, std::size_t attempt);

  crdt::WallTime begins_;
  node::cli::Situation start_;
  bool checks_storage_;
  std::function<void(node::ReplicaConfig&)> configure_;
  RandomStream random_;
  Scheduler scheduler_;
  Trace trace_;
  Coverage coverage_;
  slack::fake::IssueTracker tracker_;
  Cluster cluster_;
  ConfirmedChanges confirmed_{cluster_};
  std::optional<DiagramRecorder> recorder_;
  node::cli::PhoneNetwork phones_;
  node::SettingForms provider_forms_;
  std::map<std::string, node::cli::SiteSituation> sites_;  // By address.
  std::size_t events_in_flight_ = 0;
};

}  // namespace simulation
