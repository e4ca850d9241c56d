#include "tests/node/sequences/site.h"

#include <algorithm>
#include <set>
#include <stdexcept>

#include "crdt/base/check.h"
#include "node/engine/virtual_peer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/fake/providers.h"

namespace tests::sequences {
namespace {

using nlohmann::json;
using slack::string_at;

// The first event is at 14:15:53, kHandoffAt before 14:24.
constexpr std::chrono::seconds kTimeForSetup{153};
constexpr const char* kFarFuture = "2026-10-21T00:00:00Z";

ReplicaCluster::Options site_options() {
  ReplicaCluster::Options options;
  options.configure = [](std::size_t, node::ReplicaConfig& config) {
    config.gossip.cluster_secret.emplace().bytes.fill(7);
    config.gossip.probe_every = 10min;
    config.app.has_slack = false;
    config.app.console_url = "https://console.test";
    auto& paging = config.app.of<slack::oncall::PagingSettings>() =
        slack::fake::fake_provider_settings();
    std::erase_if(paging.providers,
                  [](const auto& one) { return one.first != "webhook" && one.first != "ntfy"; });
  };
  return options;
}

json site_file(const Setup& setup) {
  json file = json::parse(R"({
    "schedules": {"primary": {"layers": [{"start": "2026-09-21T09:00", "period": "1 week",
                                          "participants": ["ann", "bob", "cy"]}]}},
    "policies": {
      "web": {"steps": [{"notify": [{"schedule": "primary"}]}, {"notify": [{"next": "primary"}]}]},
      "database": {"steps": [{"notify": [{"person": "mei"}]}, {"notify": [{"person": "raj"}]}]},
      "managers": {"steps": [{"notify": [{"person": "dana"}]}]}},
    "services": {"shop": {"policy": "web"}},
    "safeguards": {"fallback": "managers"},
    "alerts": {"rules": [{"match": {"alertname": "Disk"}, "service": "shop"}, {"service": "shop"}]},
    "sources": {"monitor": {"title": "${title}", "key": "${title}", "kind": "once",
                            "status": "${status}", "severity": "${severity}"}}})");
  for (const char* person : {"ann", "bob", "cy", "dana", "mei", "raj", "olga"})
    file["people"][person]["contacts"].push_back({{"webhook", true}});
  file["people"]["olga"]["operator"] = true;
  json& contacts = file["people"]["ann"]["contacts"];
  if (setup.has_delayed_contact) contacts.push_back({{"webhook", "delayed"}, {"after", "7m"}});
  if (setup.has_incident) contacts.push_back({{"ntfy", "ann"}});  // Webhooks get no such notices.
  if (setup.has_handoff) file["schedules"]["primary"]["layers"][0]["start"] = "2026-09-14T14:24";
  if (setup.has_two_policies) file["alerts"]["rules"][0]["page"] = "database";
  if (setup.has_storm) file["alerts"]["storm"]["max_incidents"] = 1;
  if (setup.fallback == Setup::Fallback::kOperators) file.erase("safeguards");
  if (setup.fallback == Setup::Fallback::kNone) file["safeguards"]["fallback"] = "never";
  if (setup.source == Setup::Source::kJob)
    file["heartbeats"]["disk"] = {{"every", "30d"}, {"service", "shop"}};
  return file;
}

std::string alert_named_in(const json& alert) {
  const std::string title = string_at(alert, "title");
  if (title.contains(kQueue)) return kQueue;
  return title.contains(kDisk) || title.contains("disk") ? kDisk : title;
}

Person handle_in(const std::string& id) { return id.starts_with("P-") ? id.substr(2) : id; }

}  // namespace

Site::Site(const Setup& setup)
    : setup_(setup),
      cluster_(setup.peers, 1, site_options()),
      start_(cluster_.now().wall + kTimeForSetup) {
  pass_until(-120s);
  require("POST", "/apply", site_file(setup));
  pass_until(-90s);
  for (const char* person : {"ann", "bob"}) static_cast<void>(credential_of(person));
  if (setup.has_incident) {
    const json declared =
        require("POST", "/api/v1/incidents", {{"title", "Outage"}}, credential_of("ann"));
    incident_id_ = string_at(declared.at("incident"), "id");
  }
  pass_until(0s);
  messages_.clear();
}

node::HttpReply Site::call(const std::string& method, const std::string& target, const json& body,
                           const std::string& credential, std::size_t peer) {
  node::HttpRequest request = node::VirtualPeer::admin_request(
      method, target, body.is_null() ? "" : body.dump(), credential);
  request.uuid = {cluster_.rng().next(), 1};
  return cluster_.ask(peer, std::move(request));
}

json Site::require(const std::string& method, const std::string& target, const json& body,
                   const std::string& credential) {
  const node::HttpReply reply = call(method, target, body, credential);
  if (reply.status / 100 != 2) throw std::runtime_error(crdt::concat(target, ": ", reply.body));
  return json::parse(reply.body);
}

std::string Site::credential_of(const Person& person) {
  if (person == kScript) return kOperator;
  std::string& cookie = cookies_[person];
  if (!cookie.empty()) return cookie;
  const std::string url =
      string_at(require("POST", "/api/v1/sign-ins", {{"user", "P-" + person}}), "url");
  const json link{{"link", url.substr(url.rfind('/') + 1)}};
  for (const auto& [name, value] : call("POST", "/api/v1/session", link, "").headers) {
    if (name == "Set-Cookie") cookie = value.substr(0, value.find(';'));
  }
  if (cookie.empty()) throw std::runtime_error(person + " cannot sign in");
  return cookie;
}

std::string Site::perform(const Event& event) {
  switch (event.verb) {
    case Verb::kWaitUntilBefore:
    case Verb::kWaitUntilAfter:
      break;
    case Verb::kReport:
      report(event);
      break;
    case Verb::kGoAway:
    case Verb::kComeBack:
    case Verb::kTakeShift:
    case Verb::kLeave:
      change_rota(event);
      break;
    case Verb::kCut:
      cluster_.cut(0, 1);
      break;
    case Verb::kHeal:
      cluster_.heal();
      break;
    default:
      return command(event);
  }
  return "";
}

void Site::report(const Event& event) {
  const bool fires = event.severity != Severity::kResolved;
  if (setup_.source == Setup::Source::kJob) {
    require("POST",
            fires ? "/api/v1/alerts/heartbeats/disk/fail" : "/api/v1/alerts/heartbeats/disk");
    return;
  }
  json body{{"title", event.alert}, {"status", fires ? "firing" : "resolved"}};
  if (fires) body["severity"] = word_of(event.severity);
  if (!event.text.empty()) body["description"] = event.text;
  const bool is_event = setup_.source == Setup::Source::kEvents;
  require("POST", is_event ? "/api/v1/alerts/generic" : "/api/v1/alerts/monitor", body);
}

void Site::change_rota(const Event& event) {
  const std::string away = crdt::concat("/api/v1/people/P-", event.who, "/away");
  const std::string now = slack::timestamp_text(start_ + time_of(cluster_.now().wall));
  if (event.verb == Verb::kGoAway) {
    const json absence{{"start", now}, {"end", kFarFuture}, {"ask_for_cover", false}};
    absences_[event.who] = string_at(require("POST", away, absence), "id");
  } else if (event.verb == Verb::kComeBack) {
    require("DELETE", crdt::concat(away, "/", absences_.at(event.who)));
  } else if (event.verb == Verb::kTakeShift) {
    require("POST", "/api/v1/schedules/primary/overrides",
            {{"person", event.who}, {"end", kFarFuture}}, credential_of(event.who));
  } else {
    json file;
    file["people"][event.who]["deactivated"] = now;
    require("POST", "/apply", file);
  }
}

std::string Site::command(const Event& event) {
  const std::string incident = "/api/v1/incidents/" + incident_id_;
  std::string method = "POST";
  std::string target = incident + "/commands";
  json body{{"text", command_of(event)}};
  if (event.verb == Verb::kResolve || event.verb == Verb::kResolveAndConfirm) {
    method = "PATCH";
    target = incident;
    body = {{"phase", "resolved"}};
    if (event.verb == Verb::kResolveAndConfirm) body["confirm"] = true;
  } else if (event.where == Where::kOnAlert) {
    target = crdt::concat("/api/v1/alerts/", disk_id_, "/commands");
  } else if (event.where == Where::kElsewhere) {
    target = "/api/v1/people/me/commands";
  }
  node::HttpReply reply = call(method, target, body, credential_of(event.who), event.peer);
  if (reply.status == 401) {  // The session has expired.
    cookies_.erase(event.who);
    reply = call(method, target, body, credential_of(event.who), event.peer);
  }
  return reply.body;
}

void Site::pass_until(Time time) {
  for (answer_posts(); cluster_.now().wall < start_ + time; answer_posts()) {
    crdt::Instant next = cluster_.now().steady + (start_ + time - cluster_.now().wall);
    for (std::size_t peer = 0; peer < cluster_.size(); ++peer)
      next = std::min(next, cluster_.driver(peer).wake_at().value_or(next));
    cluster_.pass(
        std::max(std::chrono::ceil<std::chrono::milliseconds>(next - cluster_.now().steady), 1ms));
  }
}

void Site::answer_posts() {
  while (effects_seen_ < cluster_.effects().size()) {
    const auto& [peer, effects] = cluster_.effects()[effects_seen_++];
    for (const node::PostCall& post : effects.posts) {
      receive(post.request);
      CHECK(cluster_.driver(peer).submit(node::PostAnswer{post.call, {200}}));
    }
    cluster_.pump();
  }
}

void Site::receive(const slack::HttpCall& post) {
  using Kind = Message::Kind;
  const json body = slack::parse_json(post.body).value_or(nullptr);
  const Time now = time_of(cluster_.now().wall);
  if (body.contains("topic")) {
    if (slack::number_at(body, "priority") != 5)
      messages_.push_back({now, "ann", Kind::kNotice, "", post.body});
    return;
  }
  if (!body.contains("data")) return;  // A push is withdrawn.
  const json& data = body.at("data");
  Message message{now, handle_in(string_at(data, "person")), Kind::kQuietPage, "",
                  crdt::concat(string_at(data, "title"), "\n", string_at(data, "text"))};
  if (slack::true_at(data, "urgent")) {
    message.kind = string_at(data, "label").empty() ? Kind::kRing : Kind::kDelayedRing;
  } else if (string_at(body, "type") == "notice") {
    message.kind = string_at(data, "kind") == "reminder" ? Kind::kReminder : Kind::kNotice;
  }
  if (data.at("alerts").empty()) messages_.push_back(message);
  std::set<std::string> alerts;  // One message can cover several pages of an alert.
  for (const json& alert : data.at("alerts")) alerts.insert(alert_named_in(alert));
  for (const std::string& alert : alerts) messages_.emplace_back(message).alert = alert;
}

std::map<std::string, Status> Site::statuses(std::size_t peer) {
  std::map<std::string, Status> statuses;
  const json list =
      json::parse(call("GET", "/api/v1/alerts?state=firing", {}, kOperator, peer).body);
  for (const json& alert : list.at("alerts")) {
    const json& silence = slack::child(alert, "silence");
    const std::string name = alert_named_in(alert);
    Status& status = statuses[name] = {string_at(alert, "attention"), string_at(silence, "reason"),
                                       handle_in(string_at(slack::child(silence, "by"), "id"))};
    if (const auto until = slack::parse_rfc3339(string_at(silence, "until")))
      status.until = time_of(*until);
    if (name != kDisk) continue;
    disk_id_ = string_at(alert, "id");
    incident_id_ = string_at(alert, "incident");
  }
  return statuses;
}

Time Site::time_of(crdt::WallTime time) const { return std::chrono::floor<Time>(time - start_); }

}  // namespace tests::sequences
