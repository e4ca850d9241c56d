#include "tests/cluster/persona/driver.h"

#include <fstream>
#include <sstream>
#include <stdexcept>

#include "node/demo/harness/event_sender.h"
#include "node/demo/interpreter/persona_admin.h"

namespace tests {

using node::cli::DemoSlack;

LocalCluster start_with_oauth(const DemoSlack& slack, nlohmann::json settings) {
  settings["drain_ms"] = 0;
  return start_invited({.slack_api_url = slack.url(), .settings = settings}, OAuth::kOn);
}

std::string file_bytes(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw std::runtime_error("cannot read " + path);
  std::ostringstream bytes;
  bytes << file.rdbuf();
  return bytes.str();
}

PersonaDriver::PersonaDriver(const LocalCluster& cluster, DemoSlack& slack, std::size_t workspace)
    : cluster_(cluster), slack_(slack), workspace_(workspace) {
  slack_.with([&](auto& api) { team_ = api.setup().team; }, workspace_);
  slack_.send_events_to(cluster_.slack_ports(), kSigningSecret);
}

void PersonaDriver::add_user(const std::string& user, bool admin) {
  slack_.with([&](auto& api) { api.users().add({user, own_name(user), own_photo, admin}); },
              workspace_);
}

void PersonaDriver::install(int peer) {
  const std::string admin = "UADMIN" + team_;
  const std::uint16_t port = cluster_[peer].slack_port();
  add_user(admin, true);
  DemoSlack::consent(admin, {port, port, node::cli::kInstallLink}).value();
}

void PersonaDriver::onboard(int peer, const std::string& user) {
  node::cli::PersonaAdmin(cluster_[peer].admin(), team_, user)
      .onboard({{kAway, away_name(user), away_photo}})
      .value();
}

void PersonaDriver::connect(int peer, const std::string& user) {
  DemoSlack::consent(user, {cluster_[peer].slack_port(), cluster_[peer].slack_port()}).value();
}

void PersonaDriver::enroll(int peer, const std::string& user) {
  const std::uint64_t reads = calls("users.profile.get");
  add_user(user);
  onboard(peer, user);
  connect(peer, user);
  await(cluster_, "a read of " + user, [&] { return calls("users.profile.get") > reads; });
  await_idle(peer, user);
}

node::HttpAnswer PersonaDriver::deliver(int peer, const std::string& body) {
  const node::HttpCall call = node::cli::signed_body(body, kSigningSecret);
  node::HttpAnswer answer = public_client(cluster_[peer]).call(call).value();
  if (answer.status == 200) return answer;
  throw std::runtime_error(call.target + ": " + std::to_string(answer.status) + " " + answer.body);
}

std::string PersonaDriver::set_status(int peer, const std::string& user, const std::string& emoji) {
  return std::string(deliver(peer, slack_.status_event(user, emoji)).header("x-request-id"));
}

nlohmann::json PersonaDriver::entry(int peer, const std::string& user) const {
  return node::cli::PersonaAdmin(cluster_[peer].admin(), team_, user).entry();
}

std::uint64_t PersonaDriver::calls(const std::string& method) {
  std::uint64_t count = 0;
  slack_.with([&](auto& api) { count = api.calls(method); }, workspace_);
  return count;
}

void PersonaDriver::await_idle(int peer, const std::string& user) const {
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
