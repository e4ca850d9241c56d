// Runs a scenario on the simulator's machines, network and disks, in virtual time.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/demo/interpreter/backend.h"
#include "simulation/cluster/cluster.h"
#include "simulation/run/diagram_recorder.h"
#include "simulation/scenario/confirmed_changes.h"
#include "slack/fake/trackers/tracker.h"

namespace simulation {

class VirtualBackend final : public node::cli::ClusterBackend {
 public:
  struct Settings {
    std::uint64_t seed = 1;
    int peers = 0;
    int machines = 0;
    crdt::WallTime begins;
    Diagram* diagram = nullptr;  // If set, records the run.
  };

  // Starts the peers. They do nothing until time passes.
  explicit VirtualBackend(const Settings& settings);

  [[nodiscard]] Cluster& cluster() { return cluster_; }
  [[nodiscard]] ConfirmedChanges& confirmed() { return confirmed_; }
  [[nodiscard]] Time elapsed() const { return scheduler_.now(); }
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
  Done join(int peer, int sponsor) override;
  Done remove(const node::cli::RemovePeerLine& line) override;

  bool is_sending_events() override { return events_in_flight_ > 0; }
  std::string status_page_url() override { return "https://status.test"; }
  std::string phones_url() override { return kPagerUrl; }
  std::vector<node::cli::PhonePost> phone_posts() override { return posts_; }

 private:
  [[nodiscard]] static NodeIndex index_of(int peer) { return static_cast<NodeIndex>(peer - 1); }
  [[nodiscard]] Machine& machine(int peer) { return cluster_.machine(index_of(peer)); }
  void install(int peer, const Setup& setup);
  // Lets time pass until `is_done`, or for `timeout`.
  void run_until(const std::function<bool()>& is_done, Duration timeout);
  void send_events();
  void deliver_event(const std::string& body, std::size_t attempt);

  crdt::WallTime begins_;
  RandomStream random_;
  Scheduler scheduler_;
  Trace trace_;
  Coverage coverage_;
  slack::fake::IssueTracker tracker_;
  Cluster cluster_;
  ConfirmedChanges confirmed_{cluster_};
  std::optional<DiagramRecorder> recorder_;
  std::vector<node::cli::PhonePost> posts_;
  std::size_t events_in_flight_ = 0;
};

}  // namespace simulation
