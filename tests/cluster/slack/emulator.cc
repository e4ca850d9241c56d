#include "tests/cluster/slack/emulator.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>

#include "node/demo/harness/loopback_port.h"
#include "node/net/http_client.h"
#include "node/os/text_file.h"
#include "slack/base/text/form.h"
#include "slack/fake/core/wire.h"
#include "tests/cluster/cluster.h"
#include "tests/support/npm_packages.h"
#include "tests/support/places.h"

namespace tests {
namespace {

constexpr const char* kObserverToken = "xoxb-observer";

std::string emulator_seed(const SlackEmulator::Tokens& tokens, const nlohmann::json& manifest) {
  nlohmann::json slack = {{"strict_scopes", true}, {"signing_secret", kSigningSecret}};
  slack["users"][0]["name"] = "muster";
  for (const auto& [token, scopes] : tokens) {
    slack["tokens"].push_back({{"token", token}, {"user", "muster"}, {"scopes", scopes}});
  }
  if (!manifest.is_null()) {
    const nlohmann::json& oauth = manifest.at("oauth_config");
    slack["oauth_apps"].push_back({{"name", manifest.at("display_information").at("name")},
                                   {"client_id", node::cli::kDemoClientId},
                                   {"client_secret", node::cli::kDemoClientSecret},
                                   {"redirect_uris", oauth.at("redirect_urls")},
                                   {"scopes", oauth.at("scopes").at("bot")},
                                   {"user_scopes", oauth.at("scopes").at("user")}});
  }
  return nlohmann::json{{"slack", slack}}.dump();
}

void require_listed(std::string_view scopes, const nlohmann::json& listed) {
  for (const std::string& scope : slack::fake::split_list(scopes, ", ")) {
    if (std::count(listed.begin(), listed.end(), scope) == 0) {
      throw std::runtime_error("the manifest lacks the scope " + scope);
    }
  }
}

}  // namespace

SlackEmulator::SlackEmulator(Tokens tokens, const nlohmann::json& manifest) : manifest_(manifest) {
  const auto home = npm_packages();

  tokens[kObserverToken] = {"channels:manage", "channels:history", "pins:read", "users:read",
                            "users.profile:write"};
  const std::string seed = folder_.path() / "seed.json";
  node::write_new_file(seed, emulator_seed(tokens, manifest)).value();

  port_ = node::cli::free_loopback_ports(1).value().front();
  const std::string output = folder_.path() / "output";
  std::vector<std::string> command = {"/usr/bin/env", "node", "--import",
                                      source_dir() + "/tests/cluster/slack/extensions.mjs",
                                      home / "node_modules/emulate/dist/index.js"};
  command.insert(command.end(), {"start", "--service", "slack", "--seed", seed});
  command.insert(command.end(), {"--host", "127.0.0.1", "--port", std::to_string(port_)});
  process_ = node::ChildProcess::start(command, output).value();

  node::HttpClient client("127.0.0.1", port_, Process::kPatience);
  const auto decided = [&] {
    return !process_->running() || client.call({"POST", "/api/auth.test"});
  };
  if (!poll_until(decided) || !process_->running()) {
    throw std::runtime_error("the emulator did not start: " +
                             node::read_text_file(output).value().text);
  }
}

std::string SlackEmulator::url() const {
  return "http://" + node::cli::loopback_address(port_) + "/api/";
}

std::string SlackEmulator::create_channel(const std::string& name) const {
  return call("conversations.create", {{"name", name}}).at("channel").at("id");
}

std::vector<SlackEmulator::Message> SlackEmulator::messages(const std::string& channel) const {
  const nlohmann::json history = call("conversations.history", {{"channel", channel}});
  const nlohmann::json pins = call("pins.list", {{"channel", channel}});
  std::set<std::string> pinned;
  for (const auto& item : pins.at("items")) {
    pinned.insert(item.at("message").at("ts").get<std::string>());
  }
  std::vector<Message> found;
  for (const auto& message : history.at("messages")) {
    const std::string ts = message.at("ts");
    const std::string effect = message.value("/metadata/event_payload/id"_json_pointer, "");
    found.push_back({ts, message.value("blocks", nlohmann::json()).dump(), pinned.contains(ts),
                     effect.starts_with("notice-")});
  }
  return found;
}

void SlackEmulator::consent(const node::cli::ConsentRoute& route) const {
  const auto allow = [&](node::HttpClient& tab, const std::string& target) {
    auto page = tab.call({"GET", target});
    if (!page || page->status != 200) return page;
    // The page's form repeats the query in hidden fields.
    const std::string query = target.substr(target.find('?') + 1);
    const auto fields = slack::Form::parse(query).value();
    const nlohmann::json& scopes = manifest_.at("oauth_config").at("scopes");
    require_listed(fields.at("scope"), scopes.at("bot"));
    require_listed(fields.at("user_scope"), scopes.at("user"));
    return tab.call({"POST",
                     "/oauth/v2/authorize/callback",
                     {{"Content-Type", "application/x-www-form-urlencoded"}},
                     query + "&user_id=" + kUser});
  };
  node::cli::follow_consent_flow(route, allow).value();
}

void SlackEmulator::subscribe(std::uint16_t port) const {
  const nlohmann::json& wanted = manifest_.at("settings").at("event_subscriptions");
  const std::string path = slack::fake::url_target(wanted.at("request_url").get<std::string>());
  call("test.subscribe", {{"url", "http://" + node::cli::loopback_address(port) + path},
                          {"events", wanted.at("bot_events")}});
}

nlohmann::json SlackEmulator::deliveries() const {
  return call("test.deliveries", {}).at("deliveries");
}

nlohmann::json SlackEmulator::user() const {
  return call("users.info", {{"user", kUser}}).at("user");
}

void SlackEmulator::set_profile(const nlohmann::json& fields) const {
  call("users.profile.set", {{"user", kUser}, {"profile", fields}});
}

void SlackEmulator::invite(const std::string& channel, const std::string& user) const {
  call("conversations.invite", {{"channel", channel}, {"users", user}});
}

std::string SlackEmulator::trigger() const {
  return call("views.generateTriggerId", {{"user_id", kUser}}).at("trigger_id");
}

std::vector<nlohmann::json> SlackEmulator::views(const std::string& type) const {
  return call("test.views", {{"type", type}}).at("views");
}

nlohmann::json SlackEmulator::call(const std::string& method, const nlohmann::json& body) const {
  const node::HttpHeaders headers = {{"Authorization", std::string("Bearer ") + kObserverToken},
                                     {"Content-Type", "application/json"}};
  node::HttpClient client("127.0.0.1", port_, Process::kPatience);
  const std::string text =
      client.call({"POST", "/api/" + method, headers, body.dump()}).value().body;
  nlohmann::json response = nlohmann::json::parse(text);
  if (!response.value("ok", false)) throw std::runtime_error(method + " failed: " + text);
  return response;
}

}  // namespace tests
