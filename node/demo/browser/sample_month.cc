#include "node/demo/browser/sample_month.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "node/core/reply_header.h"
#include "node/demo/interpreter/samples.h"
#include "node/demo/language/people.h"
#include "node/engine/memory_store.h"
#include "node/engine/virtual_peer.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "node/os/time_zone.h"
#include "node/state/export.h"
#include "node/state/records.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/runtime/feature/documents.h"

namespace node::cli {
namespace {

using std::chrono::minutes;

constexpr const char* kSampleToken = "operator.sample";
constexpr std::chrono::days kSampleMonth{29};  // Within the retention of histories.
constexpr int kSampleFirings = 36;

struct SampleProblem {
  const char* title;
  const char* service;
  minutes length;
  // An outage also has these.
  const char* component = nullptr;
  const char* remedy = nullptr;
  const char* follow_up = nullptr;
};

constexpr SampleProblem kSampleAlerts[] = {
    {"Replica lag above 60 seconds", "database", minutes(4)},
    {"Queue backlog above 10,000 messages", "checkout", minutes(25)},
    {"Disk almost full on db-3", "database", minutes(50)},
    {"Replica lag above 60 seconds", "database", minutes(6)},
    {"Indexing is behind", "search", minutes(35)}};

constexpr SampleProblem kSampleOutages[] = {
    {"Card payments time out", "checkout", minutes(47), "checkout", "Roll back payments-api",
     "Load-test the connection pool"},
    {"The primary database refuses writes", "database", minutes(28), "api", "Promote the replica",
     "Automate the failover"},
    {"Search returns no results", "search", minutes(75), "api", "Restore yesterday's index",
     "Check an index before it goes live"},
    {"Orders are confirmed twice", "checkout", minutes(33), "checkout", "Pause the retry worker",
     "Make confirmations idempotent"}};

// Plays the monitors and the responders. Throws if the peer refuses a request.
class SampleCompany {
 public:
  using Json = nlohmann::json;

  SampleCompany(Store& store, crdt::WallTime start)
      : peer_(store, config(),
              {[this](const PostCall& call, const crdt::Now&) { return ring(call); }},
              seed_from_system(), {crdt::Instant(minutes(1)), start}) {
    Json file = sample_settings("https://status.example.com", read_clock().wall);
    const Json checkout = file["policies"]["checkout"];
    file.merge_patch(sample_teams());
    file["policies"]["checkout"].update(Json{{"steps", checkout["steps"]}});
    file["alerts"] = Json::parse(R"({"rules": [{"service": {"label": "app"}}]})");
    for (const auto& [id, name] : demo_names()) file["people"][id]["name"] = name;
    call("POST", "/apply", file);
  }

  void live_through(const SampleProblem& problem, crdt::WallTime start,
                    std::chrono::seconds reaction) {
    wait(start - peer_.now().wall);
    Json alert{{"title", problem.title},
               {"severity", problem.remedy != nullptr ? "critical" : "error"},
               {"labels", {{"app", problem.service}, {"env", "production"}}}};
    const Json fired = call("POST", "/api/v1/alerts/generic", alert);
    peer_.pass(reaction);
    const std::string link = push_.at("actions").at(0).at("url");
    peer_.send({.method = "POST", .target = link.substr(link.find("/paging/"))});
    const std::string incident = slack::string_at(fired, "incident");
    incident.empty() ? wait(problem.length) : repair(problem, incident);
    alert["status"] = "resolved";
    call("POST", "/api/v1/alerts/generic", alert);
    wait(minutes(1));
  }

 private:
  static ReplicaConfig config() {
    ReplicaConfig config = virtual_peer_config("sample", kSampleToken);
    config.utc_offset = utc_offset_of;
    config.app.console_url = "https://muster.example.com";
    config.app.of<slack::oncall::PagingSettings>().providers["ntfy"] = {.url = "https://ntfy.test"};
    return config;
  }

  PostAnswer ring(const PostCall& call) {
    const Json push = slack::parse_json(call.request.body).value_or(nullptr);
    if (push.contains("actions")) push_ = push;
    return {call.call, {.status = 200}};
  }

  // Leaves out the peer's periodic work, which would take most of the time.
  void wait(VirtualPeer::Duration time) {
    peer_.pass(std::chrono::seconds(2));
    peer_.skip(time);
  }

  HttpReply send(const char* method, const std::string& target, const Json& body,
                 const std::string& credential) {
    HttpReply reply =
        peer_.send(VirtualPeer::admin_request(method, target, body.dump(), credential));
    if (reply.status / 100 != 2) throw std::runtime_error(target + ": " + reply.body);
    return reply;
  }

  Json call(const char* method, const std::string& target, const Json& body) {
    return Json::parse(send(method, target, body, std::string("Bearer ") + kSampleToken).body);
  }

  // Returns the cookie.
  std::string sign_in(const std::string& user) {
    const std::string url = call("POST", "/api/v1/sign-ins", {{"user", user}}).at("url");
    const HttpReply reply =
        send("POST", "/api/v1/session", {{"link", url.substr(url.rfind('/') + 1)}}, "");
    std::string cookie = cookie_set_by(reply);
    if (cookie.empty()) throw std::runtime_error("the sign-in has no cookie");
    return cookie;
  }

  void repair(const SampleProblem& problem, const std::string& incident) {
    const std::string cookie = sign_in(user_id_of(slack::string_at(push_, "topic")));
    const std::string path = "/api/v1/incidents/" + incident;
    const auto publish = [&](Json update) {
      update["source"] = incident;
      send("POST", "/api/v1/status/incidents", update, cookie);
    };
    send("PATCH", path, {{"title", problem.title}, {"lead", "me"}}, cookie);
    publish({{"title", problem.title},
             {"body", "We are investigating."},
             {"components", {{problem.component, "partial_outage"}}}});
    for (const char* text : {problem.remedy, problem.follow_up}) {
      wait(problem.length / 2);
      send("POST", path + "/tasks", {{"text", text}, {"assignees", {"me"}}}, cookie);
    }
    send("POST", path + "/commands", {{"text", "done 1"}}, cookie);
    publish({{"status", "resolved"}, {"body", "The service works again."}});
    send("PATCH", path, {{"phase", "resolved"}}, cookie);
  }

  Json push_;  // The latest page.
  VirtualPeer peer_;
};

// The rest describes the sample peer, its settings and its sessions.
bool is_sample_history(std::string_view key) {
  using namespace slack::documents;
  constexpr std::array kKinds{&kGroupedAlert, &kAlertGroup, &kIncident,
                              &kAlertHistory, &kNotices,    &kPublicIncident};
  return key.starts_with(kActivityRecords) ||
         std::ranges::any_of(kKinds, [&](const auto* kind) { return kind->has(key); });
}

nlohmann::json history_lines(Store& store) {
  crdt::Repository repository({}, origin_of);
  repository.use(store.begin());
  repository.open().value();
  nlohmann::json lines;
  repository
      .scan_documents([&](const std::string& key, const crdt::Document& document) {
        if (is_sample_history(key)) lines.push_back(nlohmann::json::parse(to_line(key, document)));
      })
      .value();
  repository
      .scan_records({},
                    [&](crdt::BytesView key, crdt::BytesView value) {
                      if (is_sample_history(key))
                        lines.push_back(nlohmann::json::parse(
                            to_line(crdt::Record{crdt::Bytes(key), crdt::Bytes(value)})));
                      return true;
                    })
      .value();
  store.abort();
  return lines;
}

}  // namespace

nlohmann::json sample_teams() {
  return nlohmann::json::parse(R"({
    "teams": {"payments": {"name": "Payments", "members": ["U0ANN", "U0BOB"]},
              "platform": {"name": "Platform", "members": ["U0DANA", "U0LEE"]},
              "discovery": {"name": "Discovery", "members": ["U0BOB", "U0LEE"]}},
    "schedules": {"platform": {"team": "platform", "layers": [
      {"start": "2024-01-01T09:00", "period": {"days": 7}, "participants": ["U0DANA", "U0LEE"]}]}},
    "policies": {
      "checkout": {"team": "payments", "steps": [
        {"notify": [{"schedule": "primary"}], "wait": "15s"},
        {"notify": [{"person": "U0BOB"}], "wait": "5m"}]},
      "database": {"team": "platform", "steps": [
        {"notify": [{"schedule": "platform"}], "wait": "2m"}, {"notify": [{"team": "platform"}]}]},
      "search": {"team": "discovery", "steps": [
        {"notify": [{"person": "U0LEE"}], "wait": "2m"}, {"notify": [{"person": "U0BOB"}]}]}},
    "services": {"checkout": {"team": "payments", "policy": "checkout"},
                 "database": {"team": "platform", "policy": "database"},
                 "search": {"team": "discovery", "policy": "search"}}})");
}

crdt::Result<nlohmann::json> sample_month(crdt::WallTime end, const std::stop_token& stop) {
  constexpr int kOutageEvery = kSampleFirings / std::ssize(kSampleOutages);
  const crdt::WallTime start = end - kSampleMonth;
  try {
    MemoryStore store;
    SampleCompany company(store, start - minutes(10));
    for (int i = 0; i < kSampleFirings && !stop.stop_requested(); ++i) {
      // No outage is in the last two days, in which Muster would still create its channel.
      const SampleProblem& problem = i % kOutageEvery == 3
                                         ? kSampleOutages[i / kOutageEvery]
                                         : kSampleAlerts[i % std::ssize(kSampleAlerts)];
      company.live_through(
          problem, start + minutes(kSampleMonth) * i / kSampleFirings + minutes(i * i * 47 % 900),
          std::chrono::seconds(20 + i * 37 % 130));
    }
    return {boost::system::in_place_value, nlohmann::json{{"lines", history_lines(store)}}};
  } catch (const std::exception& error) {
    return crdt::Error(error.what());
  }
}

}  // namespace node::cli
