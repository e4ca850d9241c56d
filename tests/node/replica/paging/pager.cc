#include "tests/node/replica/paging/pager.h"

#include <openssl/hmac.h>

#include <array>
#include <regex>
#include <set>

#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/oncall/provider_settings.h"

namespace tests::paging {
namespace {

void add_providers(slack::AppSettings& app) {
  app.of<slack::oncall::PagingSettings>() = {
      "https://page.test",
      {{"ntfy", {.url = "https://ntfy.test"}},
       {"pushover", {.url = "https://pushover.test", .secret = "pushover-token"}},
       {"email", {.url = "smtp://mail.test", .from = "muster@example.com"}},
       {"twilio", {"https://twilio.test", "AC1", "twilio-token", "+15005550006"}},
       {"webhook", {.url = "https://hook.test/page"}},
       {"pagerduty",
        {.url = "https://pagerduty.test/v2/enqueue", .more = {{"shop", std::string(32, 'a')}}}}}};
}

json form_fields(const std::string& body) {
  json fields = json::object();
  const slack::Form form = slack::Form::parse(body).value();
  for (const auto& field : form.fields()) fields[std::string(field.name)] = field.value;
  return fields;
}

bool longer_than(const json& fields, const char* name, std::size_t chars) {
  return slack::utf8_length(fields.value(name, "")) > chars;
}

slack::HttpResult serve_ntfy(Request& request) {
  request.fields = json::parse(request.call.body);
  request.channel = "ntfy";
  request.to = request.fields["topic"];
  const bool fits = request.fields.value("message", "").size() < 4096 &&
                    request.call.body.size() < 8192 && request.fields["actions"].size() <= 3;
  return {fits ? 200 : 400};
}

slack::HttpResult serve_pushover(Request& request) {
  const json& fields = request.fields = form_fields(request.call.body);
  request.channel = "pushover";
  request.to = fields["user"];
  if (fields["token"] != "pushover-token")
    return {400, {}, {}, R"({"token":"invalid","status":0})"};
  if (request.to == "unknown") return {400, {}, {}, R"({"user":"invalid","status":0})"};
  const bool repeats = fields["priority"] == "2";
  const bool valid = !fields.value("message", "").empty() &&
                     !longer_than(fields, "message", 1024) && !longer_than(fields, "title", 250) &&
                     !longer_than(fields, "url", 512) &&
                     (!repeats || (std::stoi(fields.value("retry", "0")) >= 30 &&
                                   std::stoi(fields.value("expire", "99999")) <= 10'800));
  if (!valid) return {400, {}, {}, R"({"status":0})"};
  return {200, {}, {}, repeats ? R"({"status":1,"receipt":"r1"})" : R"({"status":1})"};
}

slack::HttpResult serve_twilio(Request& request) {
  const json& fields = request.fields = form_fields(request.call.body);
  const bool text = request.call.url.ends_with("/2010-04-01/Accounts/AC1/Messages.json");
  request.channel = text ? "sms" : "voice";
  request.to = fields["To"];
  const std::pair<std::string, std::string> login{"Authorization",
                                                  "Basic QUMxOnR3aWxpby10b2tlbg=="};
  if (std::ranges::count(request.call.headers, login) == 0)
    return {401, {}, {}, R"({"code":20003})"};
  if (!text && !request.call.url.ends_with("/2010-04-01/Accounts/AC1/Calls.json")) return {404};
  if (request.to == "+15005550009")
    return {400, {}, {}, R"({"code":21614})"};  // Twilio's own example.
  const bool valid = fields.contains("From") && fields.contains(text ? "Body" : "Twiml") &&
                     !longer_than(fields, "Body", 1600) && !longer_than(fields, "Twiml", 4000);
  return {valid ? 201 : 400, {}, {}, R"({"status":"queued"})"};
}

slack::HttpResult serve_pagerduty(Request& request) {
  const json& fields = request.fields = json::parse(request.call.body);
  const bool triggers = fields["event_action"] == "trigger";
  request.channel = triggers ? "pagerduty" : "withdrawal";
  if (triggers) request.to = fields["routing_key"].get<std::string>().substr(0, 1);
  const json payload = fields.value("payload", json::object());
  const std::set<std::string> severities{"critical", "error", "warning", "info"};
  const bool complete =
      triggers
          ? !payload.value("summary", "").empty() && !longer_than(payload, "summary", 1024) &&
                payload.contains("source") && severities.contains(payload.value("severity", ""))
          : fields["event_action"] == "resolve" && fields.contains("dedup_key");
  if (!complete || fields.value("routing_key", "").size() != 32 ||
      longer_than(fields, "dedup_key", 255)) {
    return {400, {}, {}, R"({"status":"invalid event"})"};
  }
  return {202, {}, {}, json{{"status", "success"}, {"dedup_key", fields["dedup_key"]}}.dump()};
}

}  // namespace

std::string Request::link() const {
  std::smatch found;
  const std::string text = fields.dump();
  EXPECT_TRUE(std::regex_search(text, found, std::regex(R"(/paging/ack\?t=[\w-]+)"))) << text;
  return found.str();
}

Pager::Pager(const json& more, const std::function<void(slack::AppSettings&)>& configure)
    : Desk([configure](slack::AppSettings& app) {
        add_providers(app);
        if (configure) configure(app);
      }) {
  json file = json::parse(R"({
    "people": {"U1": {"contacts": [{"ntfy": "ann"}]}, "U2": {"contacts": [{"ntfy": "bob"}]}},
    "policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "1m"},
                                        {"notify": [{"person": "U2"}], "wait": "1m"}]}},
    "alerts": {"rules": [{"match": {"severity": "critical"}, "page": "checkout"}]}})");
  file.merge_patch(more);
  apply(file);
  wait(1s);
}

json Pager::apply(const json& file) { return write("POST", "//apply", file); }

void Pager::wait(std::chrono::milliseconds time) {
  const crdt::Instant until = cluster.now().steady + time;
  for (;; cluster.pass(50ms)) {
    while (seen_ < cluster.effects().size()) {
      const std::size_t peer = cluster.effects()[seen_].first;
      const std::vector<node::PostCall> posts = cluster.effects()[seen_++].second.posts;
      for (const node::PostCall& call : posts) take(peer, call);
    }
    while (!answers_.empty() && answers_.begin()->first <= cluster.now().steady) {
      auto [peer, answer] = answers_.extract(answers_.begin()).mapped();
      if (cluster.running(peer)) static_cast<void>(cluster.driver(peer).submit(std::move(answer)));
    }
    cluster.pump();
    if (cluster.now().steady >= until) return;
  }
}

slack::HttpResult Pager::serve(Request& request) const {
  const slack::HttpCall& call = request.call;
  if (call.url.ends_with("/clear") || call.url.find("/cancel_by_tag/") != std::string::npos) {
    request.channel = "withdrawal";
    return {200};
  }
  if (call.url.starts_with("https://pushover.test/1/receipts/r1.json?token=pushover-token")) {
    request.channel = "receipt";
    return {200, {}, {}, json{{"acknowledged", pushover_acknowledged ? 1 : 0}}.dump()};
  }
  if (call.url.starts_with("https://id.test/")) return identity_provider(call);
  if (call.url == "https://ntfy.test/") return serve_ntfy(request);
  if (call.url == "https://pushover.test/1/messages.json") return serve_pushover(request);
  if (call.url.starts_with("https://twilio.test/")) return serve_twilio(request);
  if (call.url == "https://pagerduty.test/v2/enqueue") return serve_pagerduty(request);
  if (call.url.starts_with("https://monitor.test/")) {
    request.channel = "heartbeat";
    return {200};
  }
  if (call.mail) {
    request.channel = "email";
    request.to = call.mail->to;
    return {250};
  }
  request.fields = json::parse(call.body);
  request.channel = "webhook";
  request.to = request.fields["data"]["person"];
  return {204};
}

void Pager::take(std::size_t peer, const node::PostCall& call) {
  Request request{peer, cluster.now().steady, call.request};
  slack::HttpResult result = serve(request);
  if (fault) result = fault(request).value_or(result);
  request.accepted = result.status / 100 == 2;
  const crdt::Instant at = request.time + (result.status == 0 ? call.request.timeout : 0ms);
  answers_.emplace(at, std::pair(peer, node::PostAnswer{call.call, result}));
  requests.push_back(std::move(request));
}

std::string Pager::fire(const std::string& group, std::size_t peer, const json& labels) {
  json all{{"severity", "critical"}};
  all.update(labels);
  const json body{{"groupKey", group},
                  {"groupLabels", {{"service", group}}},
                  {"alerts", json::array({alert("web1", all)})}};
  const node::HttpReply reply = post_alerts(body.dump(), peer);
  EXPECT_EQ(reply.status, 200) << reply.body;
  return "/incidents/" + json::parse(reply.body).value("incident", "");
}

std::vector<std::string> Pager::received() const {
  std::vector<std::string> pages;
  for (const Request& one : requests) {
    if (one.accepted && !one.to.empty()) pages.push_back(one.channel + ' ' + one.to);
  }
  return pages;
}

const Request& Pager::last(const std::string& channel) const {
  for (auto one = requests.rbegin(); one != requests.rend(); ++one) {
    if (one->channel == channel) return *one;
  }
  throw std::runtime_error("there was no request by " + channel);
}

std::string Pager::warning(const std::string& code) {
  std::string text;
  const json report = read("/on-call/warnings");
  for (const json& one : report.at("warnings")) {
    if (one.at("code") == code && one.at("urgent") == true) text += one.value("message", "");
  }
  return text;
}

std::size_t Pager::owner() {
  fire("finds the owner");
  wait(1s);
  const Request first = requests.at(0);
  EXPECT_EQ(open("POST", first.link()).status, 200);
  wait(2s);
  requests.clear();
  return first.peer;
}

node::HttpReply Pager::open(const std::string& method, const std::string& target,
                            std::size_t peer) {
  return cluster.ask(peer, {.method = method, .target = target});
}

node::HttpReply Pager::from_twilio(const std::string& target,
                                   const std::map<std::string, std::string>& form, std::size_t peer,
                                   const std::string& auth_token) {
  node::HttpRequest request{.method = "POST", .target = target};
  std::string text = "https://page.test" + target;
  for (const auto& [name, value] : form) {
    text += name + value;
    request.body += slack::form_encode(name, value) + '&';
  }
  const std::vector<unsigned char> bytes(text.begin(), text.end());
  std::array<unsigned char, 20> digest{};
  HMAC(EVP_sha1(), auth_token.data(), static_cast<int>(auth_token.size()), bytes.data(),
       bytes.size(), digest.data(), nullptr);
  request.other_headers.emplace_back("x-twilio-signature",
                                     slack::to_base64(std::string(digest.begin(), digest.end())));
  return cluster.ask(peer, request);
}

}  // namespace tests::paging
