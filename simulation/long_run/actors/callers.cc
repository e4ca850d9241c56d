#include "simulation/long_run/actors/callers.h"

#include <utility>

#include "slack/base/json/json_reader.h"

namespace simulation::long_run {

std::string Callers::page(const Event& event) {
  if (!commands_.empty() || !peer_.is_running()) return "";
  const Reply declared = console_.post(event.who, "/incidents", {{"title", "Customers complain"}});
  if (!declared.is_ok()) return "";
  commands_ = "/incidents/" + slack::string_at(declared.body().at("incident"), "id") + "/commands";
  resolves_at_ = event.at + event.length;
  const std::string text = "page " + event.what + ": " + event.with;
  if (slack::true_at(console_.post(event.who, commands_, {{"text", text}}).body(), "changed"))
    checker_.begin(event);
  return event.who + " declares an incident, and says `" + text + "`.";
}

// An operator resolves it, because its person may have left.
std::string Callers::resolve_if_due() {
  if (commands_.empty() || peer_.now() < resolves_at_ || !peer_.is_running()) return "";
  peer_.call("POST", "/api/v1" + std::exchange(commands_, ""), {{"text", "resolve"}});
  checker_.end(peer_.now());
  return "The operator resolves that incident.";
}

}  // namespace simulation::long_run
