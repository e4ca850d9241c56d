// A team that receives alerts, and a view of the incidents in each peer's store.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/incident/model/history.h"
#include "tests/node/replica/api/client.h"

namespace tests::alerts {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;

struct SeenIncident {
  std::string name;
  std::string title;
  std::string severity;
  std::string lead;
  std::string channel;  // Empty until Slack has created it.
  bool resolved = false;
  std::size_t conflicts = 0;
  std::vector<std::string> timeline;  // Markup.

  // The number of timeline entries that contain `text`.
  [[nodiscard]] std::ptrdiff_t mentions(const std::string& text) const;
};

class Desk : public api::ApiTeam {
 public:
  using ApiTeam::ApiTeam;

  // An alert named HighErrorRate that begins now.
  [[nodiscard]] json alert(const std::string& instance, json labels = json::object()) const;
  [[nodiscard]] json ended(json alert) const;

  node::HttpReply post_alerts(const std::string& body, std::size_t peer = 0,
                              const std::string& source = "alertmanager");
  // Returns the response's action.
  std::string deliver(const std::vector<json>& alerts, std::size_t peer = 0,
                      const std::string& group = "checkout");

  // The declared incidents that have not been merged into others, oldest first.
  [[nodiscard]] std::vector<SeenIncident> incidents(std::size_t peer = 0);
  // Fails the test unless the peer has exactly one.
  [[nodiscard]] SeenIncident only(std::size_t peer = 0);
  // Types a command in the channel of the peer's newest incident, once that exists. Confirms a
  // resolution.
  void command(const std::string& text, std::size_t peer = 0);
  void rejoin();
  // The attention of each firing alert, or "".
  [[nodiscard]] std::vector<std::string> attentions(std::size_t peer = 0);
};

}  // namespace tests::alerts
