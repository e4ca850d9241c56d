#include "tests/work/site.h"

#include <re2/re2.h>

#include <stdexcept>
#include <utility>

#include "crdt/repository/cache_limits.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/inbound/signature.h"

namespace tests::work {
namespace {

const std::string kOperatorToken = "operator.work";

std::optional<std::chrono::seconds> winter_offset(const std::string& zone, crdt::WallTime) {
  return std::chrono::hours(zone == "Europe/Berlin" ? 1 : 0);
}

// `status` is empty for any success.
void expect_reply(const node::HttpReply& reply, const std::string& status) {
  if (status.empty() ? reply.status < 400 : std::to_string(reply.status) == status) return;
  throw std::runtime_error("the reply was " + std::to_string(reply.status) + ' ' + reply.body);
}

}  // namespace

Site::Site() : config_(node::virtual_peer_config("work", kOperatorToken)) {
  config_.app.has_slack = true;
  config_.app.console_url = "https://console.test";
  config_.utc_offset = winter_offset;
  config_.app.of<slack::oncall::PagingSettings>() = slack::fake::fake_provider_settings();
  restart(false);
}

void Site::restart(bool has_bot_token) {
  const crdt::Now clocks =
      peer_ ? now() : crdt::Now{crdt::Instant(std::chrono::hours(1)), kFirstMoment};
  const auto post = [this](const node::PostCall& call, const crdt::Now&) {
    slack::fake::ProviderRequest request{.call = call.request};
    slack::HttpResult result = providers_.serve(request);
    const std::string text = request.to.empty() ? "" : request.text();
    if (const std::string link = slack::fake::acknowledgement_link_in(text); !link.empty())
      variables["$page_token"] = link.substr(link.find("t=") + 2);
    return node::PostAnswer{call.call, std::move(result)};
  };
  const auto call_slack = [this](const node::ApiCall& call, const crdt::Now& at) {
    auto reply = slack.perform(at.wall, call.method, call.body, call.token, call.image, call.url);
    std::ignore = slack.events().take();
    return node::ApiAnswer{call.call,
                           reply.status,
                           reply.retry_after,
                           std::move(reply.body),
                           false,
                           std::chrono::floor<std::chrono::seconds>(at.wall)};
  };
  config_.slack_calls = has_bot_token;
  peer_.reset();
  peer_ = std::make_unique<node::VirtualPeer>(
      counted_, config_, node::VirtualPeer::Services{post, call_slack},
      crdt::Rng::Seed{static_cast<std::uint8_t>(++requests_)}, clocks);
}

node::HttpReply Site::send(node::HttpRequest request) {
  request.uuid = {++requests_, 1};
  return peer_->send(std::move(request));
}

nlohmann::json Site::call(const std::string& method, const std::string& target,
                          const nlohmann::json& body) {
  const node::HttpReply reply = send(node::VirtualPeer::admin_request(
      method, target, body.is_null() ? "" : body.dump(), "Bearer " + kOperatorToken));
  expect_reply(reply, "");
  return slack::parse_json(reply.body).value_or(nullptr);
}

const std::string& Site::cookie_of(const std::string& user) {
  std::string& cookie = variables["$cookie_of_" + user];
  if (!cookie.empty()) return cookie;
  const std::string url = call("POST", "/api/v1/sign-ins", {{"user", user}})["url"];
  const nlohmann::json body{{"link", url.substr(url.rfind('/') + 1)}};
  for (const auto& [name, value] :
       send(node::VirtualPeer::admin_request("POST", "/api/v1/session", body.dump(), "")).headers) {
    if (name == "Set-Cookie") cookie = value.substr(0, value.find(';'));
  }
  return cookie;
}

node::HttpReply Site::command(const std::string& user, const std::string& line,
                              const std::string& channel) {
  const auto second = std::chrono::floor<std::chrono::seconds>(now().wall.time_since_epoch());
  const std::string body = slack.client().command(now().wall, user, line, channel);
  return send({.method = "POST",
               .target = "/slack/commands",
               .content_type = "application/x-www-form-urlencoded",
               .signatures = {slack::sign(config_.signing_secret, second, body)},
               .timestamps = {std::to_string(second.count())},
               .body = body});
}

void Site::crowd_cache() {
  constexpr std::size_t kNoteBytes = 16'000;
  const Counts before = counts();
  for (std::size_t note = 0; note <= crdt::CacheLimits().recent_bytes / kNoteBytes; ++note)
    call("PUT", "/config/notes/" + std::to_string(note), {{"value", std::string(kNoteBytes, 'x')}});
  counts() = before;
}

// A longer name comes before its prefix.
std::string Site::expanded(std::string text) const {
  for (const auto& [name, value] : variables) {
    for (std::size_t at = 0; (at = text.find(name, at)) != std::string::npos; at += value.size())
      text.replace(at, name.size(), value);
  }
  return text;
}

void Site::run(const std::string& step) {
  static const re2::RE2 kStep(
      R"((?:(\$\w+)=(\S+) )?(?:@(\w+) )?(?:#(\w+) )?(?:(\d+) )?(\S+) ?(.*?)(?: \| (.*))?)");
  std::string variable;
  std::string pointer;
  std::string user;
  std::string channel;
  std::string status;
  std::string verb;
  std::string rest;
  std::string body;
  if (!re2::RE2::FullMatch(step, kStep, &variable, &pointer, &user, &channel, &status, &verb, &rest,
                           &body))
    throw std::runtime_error("this is no step: " + step);
  if (verb == "restart") return restart(true);
  if (verb == "wait") return;
  if (verb == "crowd") return crowd_cache();
  if (verb.starts_with('/')) {
    const int number = user.empty() ? 0 : std::stoi(user.substr(1));
    const node::HttpReply reply =
        command(slack_id_of(number), verb + ' ' + expanded(rest), channel.empty() ? "C1" : channel);
    if (reply.body.contains(body)) return expect_reply(reply, status);
    throw std::runtime_error("the reply was " + reply.body);
  }
  if (rest.starts_with("/paging/twilio/")) {
    const auto callback = slack::fake::twilio_callback(rest, nlohmann::json::parse(body));
    return expect_reply(send({.method = verb,
                              .target = rest,
                              .body = callback.body,
                              .other_headers = {{"x-twilio-signature", callback.signature}}}),
                        status);
  }
  const node::HttpReply reply = send(node::VirtualPeer::admin_request(
      verb, expanded(rest), expanded(body),
      user.empty() ? "Bearer " + kOperatorToken : cookie_of(user)));
  expect_reply(reply, status);
  if (variable.empty()) return;
  const auto found =
      nlohmann::json::parse(reply.body).value(nlohmann::json::json_pointer(pointer), std::string());
  if (found.empty()) throw std::runtime_error("there is no " + pointer + " in " + reply.body);
  variables[variable] = found.substr(found.contains("t=") ? found.find("t=") + 2 : 0);
}

}  // namespace tests::work
