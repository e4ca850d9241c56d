#include "node/demo/prompt/personas.h"

#include <utility>

#include "node/demo/harness/event_sender.h"
#include "node/demo/harness/persona_admin.h"
#include "node/demo/prompt/people.h"
#include "node/os/clock.h"

namespace node::cli {

DemoPersonas::DemoPersonas(LocalCluster& cluster, DemoSlack& slack, Pause pause)
    : DemoProfiles(slack), cluster_(cluster), pause_(std::move(pause)) {}

void DemoPersonas::route_events() {
  fake_slack.send_events_to(cluster_.slack_ports(), cluster_.signing_secret());
}

crdt::Result<void> DemoPersonas::set_up() {
  route_events();
  // A reused folder keeps the pairs, but Slack starts without tokens or statuses.
  for (const auto& [id, user] : demo_names()) {
    const nlohmann::json entry = PersonaAdmin(cluster_[1].admin(), kDemoTeam, id).entry();
    if (entry.value("state", "pending") == "pending") continue;
    if (auto connected = connect(1, user); !connected) return connected;
    if (auto cleared = set_status(1, user, ""); !cleared) return cleared;
  }
  PersonaAdmin ann(cluster_[1].admin(), kDemoTeam, user_id_of("ann"));
  if (ann.entry().empty()) {
    const auto onboarded =
        ann.onboard({{":palm_tree:", "ann (on vacation)", photo_files.at("beach.jpg")},
                     {":rotating_light:", "ann (on call)", photo_files.at("siren.jpg")}});
    if (!onboarded) return onboarded.error();
  }
  return ann.entry()["state"] == "pending" ? connect(1, "ann") : crdt::Result<void>();
}

crdt::Result<void> DemoPersonas::connect(int peer, const std::string& user) {
  if (auto up = fake_slack.require_up(); !up) return up;
  if (!cluster_[peer].running()) return crdt::Error(name_of(peer) + " is down");
  const std::uint16_t port = cluster_[peer].slack_port();
  const auto connected = DemoSlack::consent(user_id_of(user), {port, port});
  return connected ? wait_for_queue(peer, user) : connected;
}

crdt::Result<void> DemoPersonas::set_status(int peer, const std::string& user,
                                            const std::string& emoji) {
  if (auto up = fake_slack.require_up(); !up) return up;
  if (!cluster_[peer].running()) return crdt::Error(name_of(peer) + " is down");
  const std::string event = fake_slack.status_event(user_id_of(user), emoji);
  const auto answer = cluster_[peer].send(signed_body(event, cluster_.signing_secret()));
  if (!answer) return answer.error();
  if (answer->status == 200) return wait_for_queue(peer, user);
  return crdt::Error(name_of(peer) + " answered " + std::to_string(answer->status));
}

crdt::Result<void> DemoPersonas::wait_for_queue(int peer, const std::string& user) {
  PersonaAdmin admin(cluster_[peer].admin(), kDemoTeam, user_id_of(user));
  const auto deadline = read_clock().steady + LocalCluster::kSettleWithin;
  while ((admin.queued() || fake_slack.sending_events()) && read_clock().steady < deadline) {
    if (!pause_(std::chrono::milliseconds(5))) return crdt::Error("interrupted");
    // The browser page is served during the pause.
    if (!cluster_[peer].running()) return crdt::Error(name_of(peer) + " is down");
  }
  return {};
}

std::string DemoPersonas::hint(int peer, const std::string& user) {
  PersonaAdmin admin(cluster_[peer].admin(), kDemoTeam, user_id_of(user));
  const std::string state = admin.entry().value("state", "");
  const std::string prompt = "@" + user + " " + std::to_string(peer) + "> ";
  if (state.empty()) return user + " has no pairs; try " + prompt + "/persona add";
  if (state == "pending") return user + " is not connected; try " + prompt + "connect";
  if (state == "paused") return user + " has paused; try " + prompt + "/persona resume";
  return admin.queued() ? "the change is still queued; type profile to look again" : "";
}

}  // namespace node::cli
