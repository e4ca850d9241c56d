#include "simulation/check/status_checker.h"

#include <map>
#include <nlohmann/json.hpp>

#include "node/state/vitals.h"
#include "simulation/check/bounds.h"
#include "simulation/plan/setup.h"

namespace simulation {
namespace {

constexpr Duration kStatusReplyWait = 100ms;
// A node that has recently received only delayed requests may suspect its clock for this long.
constexpr Duration kClockSuspicionMax = node::SlackClock::kFastClockExpiry + 1s;

// Whether the status tells load balancers to send requests to the node.
bool is_ready(std::string_view status) {
  const auto parsed = nlohmann::json::parse(status, nullptr, false);
  return parsed.is_object() && parsed.value("ready", false);
}

// Whether the node has caught up, and reports its clock as the reason for not being ready.
bool suspects_its_clock(std::string_view status) {
  const auto parsed = nlohmann::json::parse(status, nullptr, false);
  return parsed.is_object() && parsed.value("catching_up", "").empty() &&
         parsed.value("not_ready", "") == "clock";
}

}  // namespace

std::optional<std::string> find_status_error(std::string_view status,
                                             const std::set<std::string>& names, bool may_suspect) {
  const auto parsed = nlohmann::json::parse(status, nullptr, false);
  if (!parsed.is_object()) return "no status: " + std::string(status);
  const std::string self = parsed.value("name", "");
  if (const std::string why = parsed.value("catching_up", ""); !why.empty()) {
    return self + " is still catching up: " + why;
  }
  if (const std::string why = parsed.value("not_ready", ""); !why.empty() && why != "draining") {
    return self + " is not ready: " + why;
  }
  std::set<std::string> others = names;
  others.erase(self);
  std::map<std::string, std::string> wrong;
  for (const auto& peer : parsed.value("peers", nlohmann::json::array())) {
    const std::string name = peer.value("name", "");
    const std::string member = peer.value("member", "");
    const std::string state = peer.value("state", "");
    const bool linked = state == "linked";
    const bool alive = member == "alive" || (may_suspect && member == "suspect");
    if (alive && (linked || state == "relayed")) {
      others.erase(name);
      continue;
    }
    std::string error = self;
    error.append(" believes ").append(name).append(" ");
    error.append(member.empty() ? "unheard of" : member);
    wrong.emplace(name, error.append(linked ? " and linked" : " and not linked"));
  }
  if (others.empty()) return std::nullopt;
  const auto error = wrong.find(*others.begin());
  return error != wrong.end() ? error->second : self + " knows no " + *others.begin();
}

bool StatusChecker::pass(Duration time) {
  passed_ += time;
  return pass_(time);
}

std::string StatusChecker::status_of(NodeIndex node) {
  node::HttpRequest request;
  request.listener = node::Listener::kAdmin;
  request.method = "GET";
  request.target = "/status";
  request.authorization = std::string("Bearer ") + kReaderToken;
  const auto parsed = std::make_shared<std::string>();
  machines_[node].process().request(std::move(request), [parsed](const auto& reply) {
    if (reply) *parsed = reply->body;
  });
  static_cast<void>(pass(kStatusReplyWait + added_latency(options_)));
  return statuses_[node] = *parsed;
}

std::optional<std::string> StatusChecker::poll_until_clear(Duration time, const Probe& probe) {
  const Duration until = passed_ + time;
  std::optional<std::string> wrong = probe();
  while (wrong && passed_ < until) {
    if (!pass(kStatusReplyWait)) return std::nullopt;
    wrong = probe();
  }
  return wrong;
}

std::optional<std::string> StatusChecker::error_after(Duration time,
                                                      const std::vector<NodeIndex>& nodes) {
  std::set<std::string> names;
  for (const NodeIndex node : nodes) names.insert(std::string(1, letter_of(node)));
  NodeIndex asked_last = 0;
  const Probe probe = [&]() -> std::optional<std::string> {
    for (const NodeIndex node : nodes) {
      asked_last = node;
      if (auto wrong = find_status_error(status_of(node), names, probes_are_late(options_)))
        return wrong;
    }
    return std::nullopt;
  };
  auto wrong = poll_until_clear(time, probe);
  return wrong && suspects_its_clock(last_status(asked_last))
             ? poll_until_clear(kClockSuspicionMax, probe)
             : wrong;
}

std::optional<std::string> StatusChecker::removed_but_ready_after(Duration time,
                                                                  const Removed& removed) {
  return poll_until_clear(time, [&]() -> std::optional<std::string> {
    for (NodeIndex node = 0; node < machines_.size(); ++node) {
      if (!machines_[node].running() || !removed(node)) continue;
      if (is_ready(status_of(node))) return letter_of(node) + std::string(" says it is ready");
    }
    return std::nullopt;
  });
}

}  // namespace simulation
