#include "tests/node/replica/sign_in/team.h"

#include <algorithm>
#include <regex>

#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"

namespace tests::sign_in {
namespace {

std::string decoded_mail(std::string mail) {
  mail.erase(0, mail.find("\r\n\r\n"));
  std::erase_if(mail, [](char c) { return c == '\r' || c == '\n' || c == '='; });
  std::ranges::replace(mail, '+', '-');
  std::ranges::replace(mail, '/', '_');
  return slack::from_base64url(mail);
}

}  // namespace

json listing(const std::string& user, const std::string& contacts) {
  return {{"people", {{user, {{"contacts", json::parse(contacts)}}}}}};
}

json ann_with_mail() { return listing("U1", R"([{"email": "ann@example.com"}])"); }

SignInTeam::SignInTeam(const json& more, bool sign_on)
    : SignInTeam(more, sign_on ? slack::OidcSettings{"https://id.test", "muster", "oidc-secret"}
                               : slack::OidcSettings()) {}

SignInTeam::SignInTeam(const json& more, const slack::OidcSettings& oidc)
    : Pager(more, [oidc](slack::AppSettings& app) { app.of<slack::OidcSettings>() = oidc; }) {
  identity_provider = [this](const slack::HttpCall& call) {
    const json tokens{{"id_token", "e30." + slack::to_base64url(claims_.dump()) + ".c2ln"}};
    const json discovery{{"issuer", "https://id.test"},
                         {"authorization_endpoint", "https://id.test/authorize"},
                         {"token_endpoint", "https://id.test/token"}};
    return slack::HttpResult{200, {}, {}, (call.method == "GET" ? discovery : tokens).dump()};
  };
}

std::string SignInTeam::message(const std::string& channel) const {
  const paging::Request& request = last(channel);
  if (request.call.mail) return decoded_mail(request.call.body);
  json shown = request.fields;
  for (const char* key : {"callback", "StatusCallback"}) shown.erase(key);
  return shown.dump();
}

std::string SignInTeam::token(const std::string& channel) const {
  std::smatch found;
  const std::string text = message(channel);
  EXPECT_TRUE(std::regex_search(text, found, std::regex(R"(/paging/[\w/-]+\?t=([\w-]+))"))) << text;
  return found.str(1);
}

std::string SignInTeam::page(const std::string& channel) {
  fire("service-" + std::to_string(++alerts_));
  wait(2s);
  return token(channel);
}

api::Answer SignInTeam::ask_for_link(const std::string& address, std::size_t peer) {
  api::Answer answer = call("POST", "/sign-in/link", {{"address", address}}, {"", peer});
  wait(1s);
  return answer;
}

std::string SignInTeam::follow(const std::string& token, std::size_t peer) {
  return app::header_of(open("POST", "/paging/sign-in?t=" + token, peer), "Location");
}

std::string SignInTeam::by_url(const std::string& url, std::size_t peer) {
  std::smatch found;
  if (!std::regex_search(url, found, std::regex("^https://console.test/ui/#/link/([^?]+)")))
    return "";
  const api::Answer answer = call("POST", "/session", {{"link", found.str(1)}}, {"", peer});
  const std::string cookie = app::header_of(answer.reply, "Set-Cookie");
  return cookie.substr(0, cookie.find(';'));
}

std::string SignInTeam::by_token(const std::string& token, std::size_t peer) {
  return by_url(follow(token, peer), peer);
}

std::string SignInTeam::by_operator(const std::string& user) {
  return by_url(call("POST", "/sign-ins", {{"user", user}}).body.value("url", ""));
}

node::HttpReply SignInTeam::visit(const std::string& path, const api::Via& via) {
  const auto exchange = cluster.submit(via.peer, request("GET", path, {}, via));
  wait(1s);
  const node::HttpReply* reply = cluster.reply(via.peer, exchange);
  EXPECT_NE(reply, nullptr) << path;
  if (reply == nullptr) return {};
  api::log_exchange("GET", path, {}, *reply);
  return *reply;
}

std::string SignInTeam::by_provider(const std::string& address, const json& changed_claims) {
  const node::HttpReply start = visit("/oidc/start", {""});
  const std::string location = app::header_of(start, "Location");
  const std::string cookie = app::header_of(start, "Set-Cookie");
  const slack::Form query =
      slack::Form::parse(std::string_view(location).substr(location.find('?') + 1)).value();
  claims_ = {{"iss", "https://id.test"},
             {"sub", "1"},
             {"aud", "muster"},
             {"exp", (now() + skipped_ + 1min).time_since_epoch() / 1s},
             {"nonce", query.at("nonce")},
             {"email", address},
             {"email_verified", true}};
  claims_.merge_patch(changed_claims);
  const node::HttpReply end = visit("/oidc/callback?code=c&state=" + std::string(query.at("state")),
                                    {cookie.substr(0, cookie.find(';')), 1});
  return by_url(app::header_of(end, "Location"));
}

std::string SignInTeam::access_level(const std::string& cookie, std::size_t peer) {
  const api::Answer answer = call("GET", "/session", {}, {cookie, peer});
  if (answer.status == 401) return "nobody";
  return answer.body.at("user").at("guest") == true ? "guest" : "member";
}

void SignInTeam::change_user(const slack::fake::SlackUser& user, bool reported) {
  slack.users().add(user);
  if (!reported) return;
  slack.users().set_name(now(), user.id, user.name + '.');
  run(1s);
}

void SignInTeam::skip(std::chrono::seconds time) {
  skipped_ += time;
  for (std::size_t peer = 0; peer < cluster.size(); ++peer) cluster.set_ahead(peer, skipped_);
  wait(10s);
}

}  // namespace tests::sign_in
