#include "slack/features/alerts/store/unmatched.h"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/sender_alerts.h"
#include "slack/features/alerts/store/tested_labels.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kUnmatchedTextBytesMax = 200;
constexpr std::size_t kUnmatchedListedMax = 5;
// A job may report its success without ever having failed, so the finding becomes a note.
constexpr std::chrono::hours kUnmatchedIsProblemFor{1};

std::string short_text(std::string_view text) {
  return printable_text(to_valid_utf8(text.substr(0, kUnmatchedTextBytesMax)));
}

std::set<std::string> words_in(const std::string& key, const std::string& title) {
  std::set<std::string> words;
  std::string word;
  for (const char c : to_lower(short_text(key) + ' ' + short_text(title) + ' ')) {
    if (c != ' ' && c != ':' && c != '/' && c != ',') {
      word += c;
    } else if (!word.empty()) {
      words.insert(std::exchange(word, {}));
    }
  }
  return words;
}

std::size_t shared_words(const UnmatchedResolution& resolution, const AlertDetails& alert) {
  const std::set<std::string> own = words_in(alert.key, alert.alert.title);
  return static_cast<std::size_t>(std::ranges::count_if(
      words_in(resolution.key, resolution.title), [&](auto& word) { return own.contains(word); }));
}

bool has_current_unmatched(const AlertRecord& record) {
  return record.state() == AlertState::kFiring && record.unmatched &&
         record.unmatched->at > record.end.at && !record.details.value().is_private;
}

std::vector<AlertRecord> latest_unmatched(FeatureContext& context,
                                          const std::function<bool(const AlertDetails&)>& wanted) {
  std::vector<AlertRecord> records;
  for (const std::string& key : alerts_with_unmatched_resolution(context)) {
    const auto record = view_record(context, key);
    if (record && has_current_unmatched(*record) && wanted(record->details.value()))
      records.push_back(*record);
  }
  std::ranges::stable_sort(records, std::greater(),
                           [](const AlertRecord& one) { return one.unmatched.value().at; });
  records.resize(std::min(records.size(), kUnmatchedListedMax));
  return records;
}

std::string named_with_key(const std::string& title, const std::string& key) {
  std::string text = title.empty() ? "" : '"' + escape_control(short_text(title)) + "\" ";
  return text + (key.empty() ? "with an unknown key"
                             : "with the key \"" + escape_control(short_text(key)) + '"');
}

}  // namespace

void note_unmatched_resolution(const Intake& intake, const AlertEvent& event) {
  FeatureContext& context = intake.recording.context;
  const UnmatchedResolution resolution{
      intake.arrival(), short_text(event.key), short_text(event.title),
      alert_id(key_state_key(intake.recording.actor, intake.token, event.key))};
  std::string nearest;
  std::pair<std::size_t, crdt::WallTime> best;
  bool is_news = false;
  for (const std::string& key : firing_alerts_of(intake)) {
    const auto record = view_record(context, key);
    if (!record || record->state() != AlertState::kFiring) continue;
    const AlertDetails& details = record->details.value();
    const std::pair likeness(shared_words(resolution, details), record->reported());
    if (details.is_private || details.token_service != intake.service || likeness < best) continue;
    nearest = key;
    best = likeness;
    is_news = !has_current_unmatched(*record) ||
              likeness.first > shared_words(record->unmatched.value(), details);
  }
  const auto source = std::string_view(intake.recording.actor).substr(kAlertActorPrefix.size());
  if (!is_news || crdt::injected(crdt::Bug::kUnmatchedNotStored) ||
      intake.rule_for(alert_to_route(intake, event, source).labels).is_private)
    return;
  context.update(nearest, resolution.at,
                 [&](crdt::Edit& edit) { write_unmatched(edit, resolution); });
}

nlohmann::json unmatched_resolutions_json(FeatureContext& context, const AlertConfig& config,
                                          const std::string& service) {
  nlohmann::json all = nlohmann::json::array();
  for (const AlertRecord& record : latest_unmatched(context, [&](const AlertDetails& details) {
         return config.renames.present_service(details.last_service) == service;
       })) {
    const AlertDetails& details = record.details.value();
    const auto& [at, key, title, alert] = record.unmatched.value();
    all.push_back({{"at", timestamp_text(at)},
                   {"token", details.token},
                   {"key", key},
                   {"title", title},
                   {"firing",
                    {{"id", alert_id(record.key)},
                     {"key", short_text(details.key)},
                     {"title", short_text(details.alert.title)}}}});
  }
  return all;
}

Findings unmatched_resolution_findings(FeatureContext& context) {
  Findings findings;
  for (const AlertRecord& record : latest_unmatched(context, [](auto&) { return true; })) {
    const AlertDetails& details = record.details.value();
    const auto& [at, key, title, alert] = record.unmatched.value();
    findings.push_back(with_self_alert(
        SelfAlert::kNever,
        {"unmatched-resolution",
         crdt::concat("A resolution from ", escape_control(details.token),
                      " has ended nothing. It is ", named_with_key(title, key), ", and the alert ",
                      named_with_key(details.alert.title, details.key), " still fires"),
         "If that alert has recovered, close it, and make the monitor or its mapping use one key "
         "for both",
         context.cluster_time() < at + kUnmatchedIsProblemFor}));
  }
  return findings;
}

}  // namespace slack::alerts
