#include "node/cli/setup/setup_plan.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>

#include "crdt/base/bytes.h"
#include "gossip/crypto/noise_keys.h"
#include "node/cli/app/manifest.h"
#include "node/cli/cluster/operator_key.h"
#include "node/cli/diagnose/doctor_probe.h"
#include "node/cli/setup/questions.h"
#include "node/net/host_port.h"
#include "node/os/entropy.h"
#include "node/os/new_file.h"
#include "node/os/privileges.h"
#include "slack/workspace/inbound/request.h"

namespace node::cli {
namespace {

std::string first_given(std::initializer_list<std::string> choices) {
  const auto* found = std::ranges::find_if(choices, [](const auto& one) { return !one.empty(); });
  return found == choices.end() ? "" : *found;
}

std::string draw_cluster_name() {
  std::array<std::uint8_t, 4> suffix{};
  crdt::Rng(seed_from_system()).fill(suffix);
  return "muster-" + crdt::to_hex(gossip::view_of(suffix));
}

// Refuses a credential that the chosen transport would ignore.
crdt::Result<void> refuse_unused(const SetupRequest& request, bool socket_mode) {
  if (socket_mode && request.given.contains(Credential::kSigningSecret)) {
    return crdt::Error("Socket Mode needs no signing secret; for HTTP, add --http and --url");
  }
  if (!socket_mode && request.given.contains(Credential::kAppToken)) {
    return crdt::Error("an app-level token is only for Socket Mode; add --socket-mode");
  }
  return {};
}

crdt::Result<void> choose_transport(SetupRequest& request, std::ostream& out) {
  const bool undecided = !request.socket_mode && !request.given.contains(Credential::kAppToken);
  if (request.url.empty() && request.interactive && (undecided || request.socket_mode == false)) {
    out << "Slack can send its requests to a public HTTPS URL that forwards to the peers.\n"
           "Without one, the peers connect to Slack in Socket Mode.\n";
    const auto url = ask_until_valid(
        undecided ? "Public URL (Enter for Socket Mode)" : "Public URL", parse_app_url, undecided);
    if (!url) return url.error();
    request.url = *url;
    out << "\n";
  }
  request.peer.socket_mode = request.socket_mode.value_or(request.url.empty());
  if (!request.peer.socket_mode && request.url.empty()) return crdt::Error("--http needs --url");
  return refuse_unused(request, request.peer.socket_mode);
}

crdt::Result<void> create_first_peer(SetupRequest& request, std::ostream& out) {
  NewPeer& peer = request.peer;
  if (!request.no_slack) {
    if (const auto chosen = choose_transport(request, out); !chosen) return chosen;
  }
  peer.cluster_has_slack = true;
  if (peer.name.empty()) peer.name = default_name();
  peer.suffix = "a";  // Invitations continue with b.
  peer.reuse_operator_key = peer.cluster.empty();
  if (peer.cluster.empty()) peer.cluster = draw_cluster_name();
  if (peer.operator_dir.empty()) peer.operator_dir = default_operator_dir();
  if (peer.operator_dir.empty()) return crdt::Error("HOME is not set; pass --operator-dir");
  if (!request.api_url.empty()) peer.slack_settings["api_url"] = request.api_url;
  if (!request.proxy.empty()) peer.slack_settings["proxy"] = request.proxy;
  if (const auto created = create_peer(peer); !created) return created.error();
  out << describe_new_cluster(peer) << std::flush;
  warn_of_address(peer.address);
  return {};
}

crdt::Result<void> refuse_other_peer(const NewPeer& peer, const SetupDir& dir) {
  const std::string name = dir.setting("/name");
  const std::string cluster = dir.setting("/peers/cluster");
  if (first_given({peer.name, name}) == name && first_given({peer.cluster, cluster}) == cluster) {
    return {};
  }
  return crdt::Error(peer.dir + " already holds the peer " + name + " of the cluster " + cluster +
                     "; leave out --name and --cluster, or choose another --dir");
}

// A Slack on this machine sends browsers straight to the peer. Empty for any other Slack.
std::string local_personas_url(const SetupPlan& plan, const SetupDir& dir) {
  const auto api = parse_api_url(plan.api.url);
  auto listen = parse_host_port(dir.setting("/slack/listen"));
  if (!api || api->tls || !listen) return "";
  if (is_wildcard(*listen)) listen->host = "127.0.0.1";
  const auto url = parse_app_url("http://" + to_string(*listen));
  return url ? *url : "";
}

std::string how_to_change(const SetupDir& dir, const std::string& key, const std::string& command) {
  return dir.shares("/slack/" + key) ? "run `muster settings " + command + '`'
                                     : "edit " + dir.config_file();
}

// Records what a new peer was created for, in case setup is interrupted.
crdt::Result<void> save_first_choices(const SetupRequest& request, SetupDir& dir) {
  if (request.no_slack) dir.set("/slack/enabled", false);
  auto done = dir.save_config();
  if (done) done = dir.save_answer("transport", request.peer.socket_mode ? "socket" : "");
  return done ? dir.save_answer("personas", "ask") : done;
}

crdt::Result<bool> wants_personas(const SetupRequest& request, const SetupPlan& plan,
                                  const SetupDir& dir, std::ostream& out) {
  const bool configured = !dir.setting("/slack/client_id").empty();
  const bool given =
      !request.client_id.empty() || request.given.contains(Credential::kClientSecret);
  if (request.personas == false && (configured || given)) {
    return crdt::Error(
        configured
            ? "OAuth is already set up; to turn it off, " +
                  how_to_change(dir, "client_id", "set slack client_id= client_secret= public_url=")
            : "--no-personas excludes a client ID and a client secret");
  }
  if (request.personas) return *request.personas;
  if (configured || given) return true;
  if (dir.answer("personas") != "ask" || !request.interactive) {
    return dir.answer("personas") == "yes";
  }
  out << "\nPersonas change a user's name and picture with their status emoji. They need OAuth,\n"
         "and so a URL at which your users' browsers reach the peers.\n";
  return ask_yes_or_no("Set up personas?",
                       !plan.url.empty() || !local_personas_url(plan, dir).empty());
}

crdt::Result<void> plan_personas(const SetupRequest& request, SetupPlan& plan, SetupDir& dir,
                                 std::ostream& out) {
  const auto wanted = wants_personas(request, plan, dir, out);
  if (!wanted) return wanted.error();
  plan.personas = *wanted;
  if (!plan.personas) return dir.save_answer("personas", "no");
  if (dir.setting("/peers/cluster_secret_file").empty()) {
    return crdt::Error("personas need peers.cluster_secret_file in " + dir.config_file() +
                       "; create the file with `openssl rand -hex 32` and copy it to every peer");
  }
  if (plan.url.empty()) plan.url = local_personas_url(plan, dir);
  if (plan.url.empty()) {
    if (!request.interactive) {
      return crdt::Error("personas need --url, the HTTPS URL at which browsers reach the peers");
    }
    const auto url = ask_until_valid("HTTPS URL that forwards to " + dir.setting("/slack/listen"),
                                     parse_app_url, false);
    if (!url) return url.error();
    plan.url = *url;
  }
  if (const auto saved = dir.save_answer("url", plan.url); !saved) return saved;
  return dir.save_answer("personas", "yes");
}

bool has_configuration(const std::string& dir) {
  const ScopedOwnerPrivileges rights(dir);
  return path_exists(dir + "/config.json");
}

}  // namespace

std::vector<Credential> SetupPlan::credentials() const {
  if (!has_slack) return {};
  std::vector needed{socket_mode ? Credential::kAppToken : Credential::kSigningSecret,
                     Credential::kBotToken};
  if (personas) needed.push_back(Credential::kClientSecret);
  return needed;
}

std::string SetupPlan::create_app_url() const {
  if (!socket_mode && url.empty()) return "";
  slack::AppManifestOptions options;
  options.public_url = url;
  options.socket_mode = socket_mode;
  return create_app_link(options);
}

std::string SetupPlan::redirect_url() const { return url + std::string(slack::kOAuthCallbackPath); }

crdt::Result<SetupDir> plan_setup(SetupRequest& request, SetupPlan& plan, std::ostream& out) {
  plan.created = !has_configuration(request.peer.dir);
  if (plan.created) {
    if (const auto created = create_first_peer(request, out); !created) return created.error();
  }
  auto dir = SetupDir::open(request.peer.dir);
  if (!dir) return dir;
  if (const auto same = refuse_other_peer(request.peer, *dir); !same) return same.error();
  if (plan.created) {
    if (const auto saved = save_first_choices(request, *dir); !saved) return saved.error();
  } else {
    out << "Continuing with the peer " << dir->setting("/name") << " in " << request.peer.dir
        << ". Its addresses and keys stay as they are.\n";
  }
  if (request.no_slack) {
    if (dir->has_slack())
      return crdt::Error(
          "this peer uses Slack; to end that, " +
          how_to_change(*dir, "enabled",
                        "set slack enabled=false signing_secret= bot_token= app_token="));
    plan.has_slack = plan.socket_mode = false;
    return dir;
  }
  if (!dir->has_slack()) {
    if (const auto chosen = choose_transport(request, out); !chosen) return chosen.error();
    request.socket_mode = request.peer.socket_mode;
  }
  plan.socket_mode = request.socket_mode.value_or(dir->is_configured(Credential::kAppToken) ||
                                                  dir->answer("transport") == "socket");
  if (const auto used = refuse_unused(request, plan.socket_mode); !used) return used.error();
  plan.api.url = first_given({request.api_url, dir->setting("/slack/api_url"), plan.api.url});
  plan.api.proxy.address = first_given({request.proxy, dir->setting("/slack/proxy")});
  plan.url = first_given({request.url, dir->setting("/slack/public_url"), dir->answer("url")});
  plan.client_id =
      first_given({request.client_id, dir->setting("/slack/client_id"), dir->answer("client_id")});
  if (const auto saved = dir->save_answer("url", plan.url); !saved) return saved.error();
  if (const auto planned = plan_personas(request, plan, *dir, out); !planned) {
    return planned.error();
  }
  return dir;
}

crdt::Result<void> apply_setup(const SetupPlan& plan, SetupDir& dir) {
  if (!plan.has_slack) return dir.save_config();
  dir.set_slack("enabled", "");
  for (const Credential credential : plan.credentials()) dir.configure(credential);
  if (!plan.socket_mode) {
    for (const char* key : {"app_token", "app_token_file", "app_token_env"}) dir.set_slack(key, "");
  } else if (!path_exists(dir.file_of(Credential::kSigningSecret))) {
    dir.set_slack("signing_secret_file", "");
  }
  if (plan.api.url != SlackApiConfig().url || !dir.setting("/slack/api_url").empty()) {
    dir.set_slack("api_url", plan.api.url);
  }
  dir.set_slack("proxy", plan.api.proxy.address);
  if (plan.personas) {
    dir.set_slack("client_id", plan.client_id);
    dir.set_slack("public_url", plan.url);
  }
  if (const auto saved = dir.save_config(); !saved) return saved;
  // From here on, the settings decide.
  if (const auto saved = dir.save_answer("transport", ""); !saved) return saved;
  return dir.save_answer("personas", "no");
}

}  // namespace node::cli
