#include "tests/cluster/persona/driver.h"

#include <fstream>
#include <sstream>
#include <stdexcept>

#include "node/demo/harness/event_sender.h"
#include "node/demo/harness/persona_admin.h"

namespace tests {

using node::cli::DemoSlack;

Deployment::Options persona_options(const DemoSlack& slack, const nlohmann::json& settings) {
  return {.api_url = slack.url(),
          .bot_token = node::cli::kDemoToken,
          .drain_ms = 0,
          .oauth = true,
          .settings = settings};
}

std::string file_bytes(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw std::runtime_error("cannot read " + path);
  std::ostringstream bytes;
  bytes << file.rdbuf();
  return bytes.str();
}

PersonaDriver::PersonaDriver(const Deployment& cluster, DemoSlack& slack, std::size_t workspace)
    : cluster_(cluster), slack_(slack), workspace_(workspace) {
  slack_.with([&](auto& api) { team_ = api.setup().team; }, workspace_);
  slack_.send_events_to(cluster_.public_ports(), Deployment::kSigningSecret);
}

void PersonaDriver::add_user(const std::string& user, bool admin) {
  slack_.with(
      [&](auto& api) {
        api.users().add({user, own_name(user), own_photo, admin});
      },
      workspace_);
}

void PersonaDriver::install(std::size_t peer) {
  const std::string admin = "UADMIN" + team_;
  const std::uint16_t port = cluster_.public_port(peer);
  add_user(admin, true);
  DemoSlack::consent(admin, {port, port, node::cli::kInstallLink}).value();
}

void PersonaDriver::onboard(std::size_t peer, const std::string& user) {
  auto admin = cluster_.admin_client(peer);
  node::cli::PersonaAdmin(admin, team_, user)
      .onboard({{kAway, away_name(user), away_photo}})
      .value();
}

void PersonaDriver::connect(std::size_t peer, const std::string& user) {
  DemoSlack::consent(user, {cluster_.public_port(peer), cluster_.public_port(peer)}).value();
}

void PersonaDriver::enroll(std::size_t peer, const std::string& user) {
  const std::uint64_t reads = calls("users.profile.get");
  add_user(user);
  onboard(peer, user);
  connect(peer, user);
  await(cluster_, "a read of " + user, [&] { return calls("users.profile.get") > reads; });
  await_idle(peer, user);
}

node::HttpAnswer PersonaDriver::deliver(std::size_t peer, const std::string& body) {
  const node::HttpCall call = node::cli::signed_body(body, Deployment::kSigningSecret);
  node::HttpAnswer answer = cluster_.public_client(peer).call(call).value();
  if (answer.status == 200) return answer;
  throw std::runtime_error(call.target + ": " + std::to_string(answer.status) + " " + answer.body);
}

std::string PersonaDriver::set_status(std::size_t peer, const std::string& user,
                                      const std::string& emoji) {
  return std::string(deliver(peer, slack_.status_event(user, emoji)).header("x-request-id"));
}

nlohmann::json PersonaDriver::entry(std::size_t peer, const std::string& user) const {
  auto admin = cluster_.admin_client(peer);
  return node::cli::PersonaAdmin(admin, team_, user).entry();
}

std::uint64_t PersonaDriver::calls(const std::string& method) {
  std::uint64_t count = 0;
  slack_.with([&](auto& api) { count = api.calls(method); }, workspace_);
  return count;
}

void PersonaDriver::await_idle(std::size_t peer, const std::string& user) const {
  await(cluster_, user + " to be idle", [&] {
    nlohmann::json now = entry(peer, user);
    return now["state"] == "active" && now["queue"] == "" && !slack_.sending_events();
  });
}

void PersonaDriver::await_profile(const std::string& user, const std::string& name,
                                  const std::string& photo) const {
  await(cluster_, "the name " + name, [&] { return slack_.profile(user).name == name; });
  await(cluster_, "the photo of " + name, [&] { return slack_.profile(user).photo == photo; });
}

}  // namespace tests
