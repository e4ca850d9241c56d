#include "node/demo/interpreter/personas.h"

#include "node/core/reply_header.h"
#include "node/demo/interpreter/controls.h"
#include "node/demo/interpreter/peer_admin.h"
#include "node/demo/interpreter/persona_admin.h"
#include "slack/fake/oauth.h"

namespace node::cli {
namespace {

constexpr std::chrono::seconds kInvitedWithin{5};

crdt::Result<HttpReply> reply_with_status(int status, int peer, crdt::Result<HttpReply> reply) {
  if (!reply || reply->status == status) return reply;
  return crdt::Error(name_of(peer) + " answered " + std::to_string(reply->status));
}

}  // namespace

nlohmann::json DemoPersonas::entry_of(int peer, const std::string& user) {
  const PeerAdmin admin{cluster_, peer};
  return PersonaAdmin(admin, kDemoTeam, id_of(user)).entry();
}

crdt::Result<void> DemoPersonas::set_up() {
  // A reused folder keeps the pairs, but Slack starts without tokens or statuses.
  for (const auto& [id, user] : demo_names()) {
    if (entry_of(1, user).value("state", "pending") == "pending") continue;
    if (auto connected = connect(1, user); !connected) return connected;
    if (auto cleared = set_status(1, user, ""); !cleared) return cleared;
  }
  if (entry_of(1, "ann").empty()) {
    const PeerAdmin admin{cluster_, 1};
    const auto onboarded =
        PersonaAdmin(admin, kDemoTeam, id_of("ann"))
            .onboard({{":palm_tree:", "ann (on vacation)", photo_or_text("beach.jpg")},
                      {":rotating_light:", "ann (on call)", photo_or_text("siren.jpg")}});
    if (!onboarded) return onboarded.error();
    // Otherwise it would depend on timing whether she is invited before she connects.
    const auto is_invited = [this] {
      bool has_message = false;
      cluster_.with_slack([&](ChatBackend::Workspace& workspace) {
        has_message = !workspace.direct_messages(id_of("ann")).empty();
      });
      return has_message;
    };
    if (const auto waited = cluster_.await(is_invited, kInvitedWithin); !waited)
      return waited.error();
  }
  return entry_of(1, "ann")["state"] == "pending" ? connect(1, "ann") : crdt::Result<void>();
}

crdt::Result<void> DemoPersonas::connect(int peer, const std::string& user) {
  if (auto up = cluster_.require_slack(); !up) return up;
  const auto link = reply_with_status(
      302, peer, cluster_.send(peer, {.method = "GET", .target = "/slack/install?for=persona"}));
  if (!link) return link.error();
  crdt::Result<std::string> callback;
  cluster_.with_slack([&](ChatBackend::Workspace& workspace) {
    callback = workspace.oauth().approve(cluster_.now().wall, reply_header(*link, "location"),
                                         id_of(user));
  });
  if (!callback) return callback.error();
  const HttpRequest request{.method = "GET",
                            .target = slack::fake::url_target(*callback),
                            .cookie = cookie_set_by(*link)};
  const auto done = reply_with_status(200, peer, cluster_.send(peer, request));
  return done ? wait_for_queue(peer, user) : done.error();
}

crdt::Result<void> DemoPersonas::set_status(int peer, const std::string& user,
                                            const std::string& emoji) {
  if (auto up = cluster_.require_slack(); !up) return up;
  std::string event;
  cluster_.with_slack([&](ChatBackend::Workspace& workspace) {
    workspace.users().set_status(cluster_.now().wall, id_of(user), emoji);
    event = workspace.events().take().at(0).body;
  });
  const auto done =
      reply_with_status(200, peer, cluster_.send(peer, request_from_slack(cluster_, event)));
  return done ? wait_for_queue(peer, user) : done.error();
}

crdt::Result<void> DemoPersonas::wait_for_queue(int peer, const std::string& user) {
  const auto is_idle = [&] {
    return entry_of(peer, user).value("queue", "").empty() && !cluster_.is_sending_events();
  };
  const auto waited = cluster_.await(is_idle, DemoControls::kSettleWithin);
  // The browser page can kill the peer during the wait.
  return waited ? cluster_.require_running(peer) : waited.error();
}

std::string DemoPersonas::hint(int peer, const std::string& user) {
  const nlohmann::json entry = entry_of(peer, user);
  const std::string state = entry.value("state", "");
  const std::string prompt = "@" + user + " " + std::to_string(peer) + "> ";
  if (state.empty()) return user + " has no pairs; try " + prompt + "/persona add";
  if (state == "pending") return user + " is not connected; try " + prompt + "connect";
  if (state == "paused") return user + " has paused; try " + prompt + "/persona resume";
  return entry.value("queue", "").empty()
             ? ""
             : "the change is still queued; type profile to look again";
}

}  // namespace node::cli
