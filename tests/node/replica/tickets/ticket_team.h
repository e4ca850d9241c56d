// Three replicas with an incident and a fake tracker.
#pragma once

#include "tests/node/replica/api/client.h"
#include "tests/node/replica/tickets/tracker_link.h"

namespace tests::tickets {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using IssueState = slack::fake::TrackerIssue::State;
using MaybeResult = std::optional<slack::HttpResult>;

inline bool creates_ticket(const slack::HttpCall& call) {
  return call.body.contains("Open in Muster");
}

struct TicketTeam : api::ApiTeam {
  explicit TicketTeam(const std::string& kind = "gitea")
      : ApiTeam(with_tracker(kind)), link(cluster, kind), path(declare({{"title", "Shop down"}})) {}
  TicketTeam(const TicketTeam&) = delete;
  TicketTeam& operator=(const TicketTeam&) = delete;
  ~TicketTeam() { EXPECT_THAT(tracker.mistakes, IsEmpty()); }

  // Adds a task, and asks for its ticket.
  void follow_up(const json& task = {{"text", "Add a retry"}}) {
    ask(write("POST", path + "/tasks", task)["task"]["number"]);
  }
  void ask(const std::string& number = "1") {
    write("POST", path + "/tasks/" + number + "/ticket", json::object());
  }
  json task(std::size_t peer = 0, std::size_t index = 0) {
    return read(path + "/tasks", {kOperator, peer})["tasks"][index];
  }
  json ticket(std::size_t peer = 0) { return task(peer)["ticket"]; }
  std::string test_tracker() {
    const auto exchange = cluster.submit(0, request("POST", "/tracker/test", {}, {}));
    link.run(1s);
    return cluster.reply(0, exchange)->body;
  }
  // Changes a setting by restarting the peers.
  void restart_with(const slack::incident::TrackerSettings& settings) {
    for (std::size_t peer = 0; peer < cluster.size(); ++peer) {
      cluster.crash(peer);
      cluster.config(peer).app.of<slack::incident::TrackerSettings>() = settings;
      cluster.start(peer);
    }
    link.run(5s);
  }

  TrackerLink link;
  slack::fake::IssueTracker& tracker = link.tracker;
  std::string path;
};

}  // namespace tests::tickets
