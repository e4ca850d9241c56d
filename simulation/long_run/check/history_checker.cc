#include "simulation/long_run/check/history_checker.h"

#include <algorithm>

#include "simulation/long_run/story/calendar.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

// What the histories say of one period.
struct HistoryCount {
  std::map<std::string, std::tuple<std::chrono::seconds, std::string, std::string>>
      messages;                                                     // By id.
  std::map<std::pair<std::string, std::string>, Time> first_rings;  // By person and page.
  bool is_trimmed = false;

  void add(const nlohmann::json& event, Time since, Time until) {
    const Time at = parse_instant(event.at("time")).value();
    is_trimmed |= at >= since && event.at("type") == "history.trimmed";
    if (event.at("type") != "history.sent") return;
    std::string person = event.at("subject");
    if (!slack::PersonId(person).is_person()) person.clear();
    if (!person.empty() && event.at("urgent") == true)
      first_rings.try_emplace({person, event.at("page")}, at);
    if (since <= at && at < until)
      messages[event.at("message")] = {std::chrono::floor<std::chrono::seconds>(at),
                                       event.at("value"), person};
  }
};

}  // namespace

void HistoryChecker::note(const Message& message, bool has_alert) {
  const bool has_no_link =
      message.provider == "slack" || message.provider == "voice" || message.provider == "pagerduty";
  const bool is_accepted = message.result == Message::Result::kDelivered || message.is_lost;
  if (!is_accepted || (!message.offers_answer() && !has_no_link)) return;
  const auto owner = ledger_.staff.responders.find(ledger_.staff.owner_of(message.contact()));
  const Sent sent{std::chrono::floor<std::chrono::seconds>(message.at), message.provider,
                  owner == ledger_.staff.responders.end() ? "" : owner->second.id};
  received_.insert(sent);
  if (!has_alert) unclear_.insert(sent);
}

void HistoryChecker::skip_to_now() {
  since_ = std::chrono::floor<std::chrono::seconds>(peer_.now()) + 1s;
  reports_.clear();
}

void HistoryChecker::compare(const std::multiset<Sent>& named, std::chrono::seconds until) {
  std::vector<Sent> different;
  std::set_symmetric_difference(received_.lower_bound({since_, "", ""}),
                                received_.lower_bound({until, "", ""}), named.begin(), named.end(),
                                std::back_inserter(different));
  std::erase_if(different, [&](const Sent& one) {
    return unclear_.contains(one) && named.count(one) + 1 == received_.count(one);
  });
  if (different.empty()) return;
  const auto& [at, provider, person] = different.front();
  verdict_.add({Promise::kHistoryIsTrue, peer_.now(), "",
                crdt::concat("At ", moment_text(at), ", ", provider, " received ",
                             std::to_string(received_.count(different.front())), " messages for \"",
                             person, "\", and the histories name ",
                             std::to_string(named.count(different.front())), ".")});
}

nlohmann::json HistoryChecker::report_for(const std::string& period) {
  nlohmann::json figures = nlohmann::json::object();
  const nlohmann::json report = peer_.call("GET", "/api/v1/on-call/report" + period).body();
  for (const nlohmann::json& row : report.at("people")) {
    for (const char* column : {"hours", "pages", "incident_hours"})
      figures[slack::string_at(row.at("person"), "id")][column] = row.at(column);
  }
  return figures;
}

void HistoryChecker::check_report(const std::map<std::string, std::int64_t>& pages,
                                  std::chrono::seconds until) {
  constexpr std::size_t kReportsKept = 2;
  const auto complain = [&](const std::string& text) {
    verdict_.add({Promise::kInsightsAreTrue, peer_.now(), "", "The on-call report " + text + '.'});
  };
  for (const auto& [period, earlier] : reports_) {
    if (const nlohmann::json now = report_for(period); now != earlier)
      complain(
          crdt::concat("for ", period, " has changed from ", earlier.dump(), " to ", now.dump()));
  }
  if (pages.empty()) return;
  const std::string period = "?from=" + instant_text(since_) + "&to=" + instant_text(until);
  const nlohmann::json report = report_for(period);
  for (const auto& [person, count] : pages) {
    if (slack::number_at(slack::child(report, person), "pages").value_or(0) < count)
      complain(crdt::concat("lacks a page of ", person, " in ", period));
  }
  if (reports_.size() < kReportsKept) reports_[period] = report;
}

void HistoryChecker::check() {
  const auto until = std::chrono::floor<std::chrono::seconds>(peer_.now());
  const Duration kept =
      duration_at(slack::child(ledger_.intent.file(), "safeguards"), "keep_ended", 24h);
  since_ = std::max(since_, std::chrono::floor<std::chrono::seconds>(until - kept / 2));
  if (!peer_.is_running() || until <= since_) return;

  // A page can outlast the alert in whose history it is recorded, but not all of its alerts.
  std::set<std::string> alerts;
  std::int64_t firings = 0;
  const std::string period = "?since=" + instant_text(since_) + "&until=" + instant_text(until);
  const nlohmann::json found = peer_.call("GET", "/api/v1/firings" + period + "&limit=1000").body();
  for (const nlohmann::json& firing : found.at("firings")) {
    alerts.insert(slack::string_at(firing.at("alert"), "id"));
    firings += parse_instant(firing.at("started_at")) >= since_ ? 1 : 0;
  }
  HistoryCount count;
  for (const std::string& alert : alerts) {
    const nlohmann::json history =
        peer_.call("GET", crdt::concat("/api/v1/alerts/", alert, "/history")).body();
    for (const nlohmann::json& event : history.at("events")) count.add(event, since_, until);
  }
  // A full history drops whole firings with their messages. Insights still counts those firings.
  const nlohmann::json insights = peer_.call("GET", "/api/v1/insights/alerts" + period).body();
  const std::int64_t dropped = insights.at("firings").get<std::int64_t>() - firings;
  std::multiset<Sent> named;
  for (const auto& [id, message] : count.messages) named.insert(message);
  if (!count.is_trimmed && dropped <= 0) compare(named, until);

  std::map<std::string, std::int64_t> pages;
  for (const auto& [page, at] : count.first_rings) {
    if (since_ <= at && at < until) ++pages[page.first];
  }
  if (!count.is_trimmed && dropped <= 0) check_report(pages, until);
  std::map<std::string, std::int64_t> surplus;
  for (const auto& [person, number] : pages) surplus[person] = -number;
  for (const nlohmann::json& load : insights.at("people"))
    surplus[load.at("person").at("id")] += load.at("pages").get<std::int64_t>();
  surplus["the firings"] = std::min<std::int64_t>(0, dropped);
  for (const auto& [what, difference] : surplus) {
    if (difference == 0) continue;
    verdict_.add(
        {Promise::kInsightsAreTrue, peer_.now(), "",
         crdt::concat("Insights is off by ", std::to_string(difference), " for ", what, ".")});
  }
  since_ = until;
}

}  // namespace simulation::long_run
