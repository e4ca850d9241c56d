#include "node/demo/prompt/controls.h"

#include <csignal>
#include <nlohmann/json.hpp>

#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
DemoControls::Report DemoControls::perform(const CutLine& line) {
  cluster_.links().cut(line.pair.first, line.pair.second);
  return "nothing passes between " + name_of(line.pair.first) + " and " + name_of(line.pair.second);
}

DemoControls::Report DemoControls::perform(const HealLine& line) {
  if (line.pair) {
    cluster_.links().heal(line.pair->first, line.pair->second);
    return name_of(line.pair->first) + " and " + name_of(line.pair->second) + " can link again";
  }
  cluster_.links().heal_all();
  return std::string("all peers can link again");
}

DemoControls::Report DemoControls::perform(const PeerLine& line) {
  if (line.action == PeerAction::kStart) {
    if (auto started = cluster_[line.peer].start(); !started) return started.error();
    personas_.route_events();
    return name_of(line.peer) + " is up";
  }
  if (!cluster_[line.peer].running()) return crdt::Error(name_of(line.peer) + " is down already");
  if (line.action == PeerAction::kKill) {
    cluster_[line.peer].kill();
    return name_of(line.peer) + " is dead";
  }
  if (!cluster_[line.peer].stop() && cluster_[line.peer].exit_code() == -SIGKILL) {
    return crdt::Error(name_of(line.peer) + " did not stop when asked and was killed");
  }
  return name_of(line.peer) + " has stopped";
}

DemoControls::Report DemoControls::perform(const OutageLine& line) {
  if (auto changed = slack_.set_down(line.down); !changed) return changed.error();
  return std::string(line.down ? "Slack is down" : "Slack is up");
}

DemoControls::Report DemoControls::perform(const AlertLine& line) {
  if (!cluster_[line.peer].running()) return crdt::Error(name_of(line.peer) + " is down");
  const auto body = alerts_.notification(read_clock().wall, line);
  if (!body) return body.error();
  const auto answer = cluster_[line.peer].admin().ask("POST", "/api/v1/alerts/alertmanager", *body);
  if (!answer) return answer.error();
  if (!line.firing) alerts_.forget(line.name);
  const std::string incident = slack::string_at(*answer, "incident");
  const std::string service = slack::string_at(*answer, "service");
  return line.name + (line.firing ? " is firing; " : " is resolved; ") + name_of(line.peer) +
         " answered: " + slack::string_at(*answer, "action") +
         (incident.empty() ? "" : ", incident " + incident) +
         (service.empty() ? "" : ", service " + service);
}

}  // namespace node::cli
