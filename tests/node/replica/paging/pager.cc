#include "tests/node/replica/paging/pager.h"

#include <regex>

namespace tests::paging {

Pager::Pager(const json& more, const std::function<void(slack::AppSettings&)>& configure)
    : Desk([configure](slack::AppSettings& app) {
        app.of<slack::oncall::PagingSettings>() = slack::fake::fake_provider_settings();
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

void Pager::take(std::size_t peer, const node::PostCall& call) {
  Request request{peer, cluster.now().steady, call.request};
  const std::string& url = request.call.url;
  if (url.starts_with("https://console.test/") || url.starts_with("https://page.test/") ||
      url.contains(".muster.test/")) {
    const slack::HttpResult result = own_address(request);
    const bool hangs = result.status == 0 && result.error == kTimedOut;
    answers_.emplace(request.time + (hangs ? call.request.timeout : 0ms),
                     std::pair(peer, node::PostAnswer{call.call, result}));
    return;
  }
  if (url.starts_with(slack::fake::kTrackerUrl)) {
    answers_.emplace(
        request.time,
        std::pair(peer, node::PostAnswer{call.call, tracker.serve(request.call, now())}));
    return;
  }
  // A provider that refuses has done nothing. One whose answer is lost has done its work.
  FakeProviders served = providers;
  slack::HttpResult result = request.call.url.starts_with("https://id.test/")
                                 ? identity_provider(request.call)
                             : request.call.mailbox ? imap(request)
                                                    : served.serve(request);
  const auto failure = fault ? fault(request) : std::nullopt;
  if (!failure || failure->status == 0) providers = std::move(served);
  result = failure.value_or(result);
  request.accepted = result.status / 100 == 2;
  const crdt::Instant at = request.time + (result.status == 0 ? call.request.timeout : 0ms);
  answers_.emplace(at, std::pair(peer, node::PostAnswer{call.call, result}));
  (request.is_personal_notice() ? notices : requests).push_back(std::move(request));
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

std::string first_match(const std::string& text, const std::string& pattern) {
  std::smatch found;
  EXPECT_TRUE(std::regex_search(text, found, std::regex(pattern))) << text;
  return found.str(1);
}

std::string Pager::state_of(const std::string& incident) {
  return read(incident)["pages"][0]["state"];
}

std::size_t Pager::count(const std::string& channel) const {
  return static_cast<std::size_t>(std::ranges::count(requests, channel, &Request::channel));
}

json Pager::test_page(const std::string& whose, const api::Via& via) {
  const auto exchange = cluster.submit(via.peer, request("POST", whose + "/test-page", {}, via));
  wait(1s);
  const node::HttpReply* reply = cluster.reply(via.peer, exchange);
  if (reply == nullptr) throw std::runtime_error("the test page got no answer");
  api::log_exchange("POST", whose + "/test-page", {}, *reply);
  return json::parse(reply->body);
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
  const auto [body, signature] = slack::fake::twilio_callback(target, form, auth_token);
  return cluster.ask(peer, {.method = "POST",
                            .target = target,
                            .body = body,
                            .other_headers = {{"x-twilio-signature", signature}}});
}

}  // namespace tests::paging
