#include "simulation/check/beliefs.h"

#include <map>
#include <nlohmann/json.hpp>

#include "node/state/vitals.h"
#include "simulation/plan/setup.h"

namespace simulation {
namespace {

constexpr Duration kAnswered = 100ms;
// Whoever got nothing but late requests of late may doubt its clock for so long.
constexpr Duration kDoubtMax = node::SlackClock::kLaggingAgeMax + 1s;
constexpr std::string_view kDoubt = " is not ready: clock";

// Whether load balancers are told to send people there.
bool says_ready(std::string_view status) {
  const auto said = nlohmann::json::parse(status, nullptr, false);
  return said.is_object() && said.value("ready", false);
}

}  // namespace

std::optional<std::string> wrong_belief(std::string_view status,
                                        const std::set<std::string>& names) {
  const auto said = nlohmann::json::parse(status, nullptr, false);
  if (!said.is_object()) return "no status: " + std::string(status);
  const std::string self = said.value("name", "");
  if (const std::string why = said.value("catching_up", ""); !why.empty()) {
    return self + " is still catching up: " + why;
  }
  if (const std::string why = said.value("not_ready", ""); !why.empty() && why != "draining") {
    return self + " is not ready: " + why;
  }
  std::set<std::string> others = names;
  others.erase(self);
  std::map<std::string, std::string> wrong;
  for (const auto& peer : said.value("peers", nlohmann::json::array())) {
    const std::string name = peer.value("name", "");
    const std::string member = peer.value("member", "");
    const std::string state = peer.value("state", "");
    const bool linked = state == "linked";
    if (member == "alive" && (linked || state == "relayed")) {
      others.erase(name);
      continue;
    }
    std::string belief = self;
    belief.append(" believes ").append(name).append(" ");
    belief.append(member.empty() ? "unheard of" : member);
    wrong.emplace(name, belief.append(linked ? " and linked" : " and not linked"));
  }
  if (others.empty()) return std::nullopt;
  const auto belief = wrong.find(*others.begin());
  return belief != wrong.end() ? belief->second : self + " knows no " + *others.begin();
}

bool Beliefs::pass(Duration time) {
  passed_ += time;
  return pass_(time);
}

std::string Beliefs::status_of(NodeIndex node) {
  node::HttpRequest request;
  request.listener = node::Listener::kAdmin;
  request.method = "GET";
  request.target = "/status";
  request.authorization = std::string("Bearer ") + kReaderToken;
  const auto said = std::make_shared<std::string>();
  cluster_.request(node, std::move(request), [said](const auto& reply) {
    if (reply) *said = reply->body;
  });
  static_cast<void>(pass(kAnswered));
  return said_[node] = *said;
}

std::optional<std::string> Beliefs::still(Duration time, const Look& look) {
  const Duration until = passed_ + time;
  std::optional<std::string> wrong = look();
  while (wrong && passed_ < until) {
    if (!pass(kAnswered)) return std::nullopt;
    wrong = look();
  }
  return wrong;
}

std::optional<std::string> Beliefs::wrong_after(Duration time,
                                                const std::vector<NodeIndex>& nodes) {
  std::set<std::string> names;
  for (const NodeIndex node : nodes) names.insert(std::string(1, letter_of(node)));
  const Look look = [&]() -> std::optional<std::string> {
    for (const NodeIndex node : nodes) {
      if (auto wrong = wrong_belief(status_of(node), names)) return wrong;
    }
    return std::nullopt;
  };
  auto wrong = still(time, look);
  return wrong && wrong->ends_with(kDoubt) ? still(kDoubtMax, look) : wrong;
}

std::optional<std::string> Beliefs::unaware_after(Duration time, const Removed& removed) {
  return still(time, [&]() -> std::optional<std::string> {
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (!cluster_.running(node) || !removed(node)) continue;
      if (says_ready(status_of(node))) return letter_of(node) + std::string(" says it is ready");
    }
    return std::nullopt;
  });
}

}  // namespace simulation
