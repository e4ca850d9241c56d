// What must hold for any bytes in the parsers of events, mappings, heartbeats and windows. The
// property tests and the fuzzer share it. Each function returns the broken law, or "".
#pragma once

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/markup.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/formats/delivery.h"
#include "slack/features/alerts/formats/mapping.h"
#include "slack/features/alerts/formats/monitors.h"
#include "slack/features/alerts/formats/pager_formats.h"
#include "slack/features/alerts/formats/salvage.h"
#include "slack/features/alerts/formats/sources.h"
#include "slack/features/alerts/formats/states.h"
#include "slack/features/alerts/heartbeats/heartbeat.h"

namespace tests {

inline bool is_inert_markup(const std::string& text) {
  for (const char* mention : {"<!", "<@", "<#"}) {
    if (text.contains(mention)) return false;
  }
  return slack::to_markup(text) == text && text.size() < 20'000;
}

inline std::string broken_event_law(const crdt::Result<slack::alerts::AlertEvent>& event) {
  using namespace slack::alerts;
  if (!event) return event.error().message.size() < 6000 ? "" : "an error is short";
  if (const auto since = event->failing_since;
      since && (event->action != EventAction::kTrigger || *since < crdt::WallTime()))
    return "only a trigger dates a failure, and not before 1970";
  if (event->action == EventAction::kIgnore) return "";
  if (event->action != EventAction::kTrigger) return event->key.empty() ? "it has a key" : "";
  if (event->title.empty()) return "a trigger has a title";
  if (event->time && *event->time < crdt::WallTime()) return "a time is not negative";
  if (std::ranges::adjacent_find(event->members, std::greater_equal()) != event->members.end())
    return "members are sorted and distinct";
  const Alert alert = alert_of(*event, "source");
  if (alert.labels.size() > 203) return "there are few labels";
  for (const auto& [name, value] : alert.labels) {
    if (name.empty() || value.empty() || slack::to_valid_utf8(name + value) != name + value)
      return "a label is text: " + name;
  }
  if (slack::label_values(alert.labels, "integration") != std::vector<std::string_view>{"source"})
    return "a sender cannot choose its source";
  for (const std::string& text : {alert_text(alert), group_title({}, std::array{&alert})}) {
    if (!is_inert_markup(text)) return "text stays text: " + text;
  }
  return "";
}

inline std::string broken_body_law(std::string_view bytes) {
  using namespace slack::alerts;
  const auto body = parse_event_body(bytes);
  const auto strict = slack::parse_json(bytes);
  // nlohmann's parser stops at a NUL.
  if (strict && strict->is_object() && !bytes.contains('\0') && (!body || *body != *strict))
    return "valid JSON is read unchanged";
  if (!body) return "";
  std::string broken = broken_event_law(read_pagerduty_event(*body));
  broken += broken_event_law(read_opsgenie_alert(*body));
  for (const char* name : {"cloudwatch", "generic", "sentry", "uptime-kuma", "zabbix"}) {
    const auto event = apply_mapping(monitors().at(name).mapping, *body);
    if (event && event->key.empty()) return "a mapped event has a key";
    broken += broken_event_law(event);
  }
  return broken;
}

inline std::string broken_decoding_law(std::string_view bytes) {
  for (const char* charset : {"", "us-ascii", "windows-1251", "shift_jis", "utf-16", "no such"}) {
    const std::string text = slack::decode_text(bytes, charset);
    if (slack::to_valid_utf8(text) != text) return "decoded text is UTF-8";
  }
  if (!bytes.ends_with(slack::convert_text(bytes).rest)) return "the rest is the end";
  const std::string unmarked = 'a' + std::string(bytes);
  const std::string text = slack::decode_text(unmarked);
  const bool is_valid = slack::to_valid_utf8(bytes) == bytes;
  if (is_valid ? text != unmarked : !slack::shows_other_bytes(text))
    return "UTF-8 stays as it is, and other bytes are shown";
  if (text.size() < unmarked.size()) return "no byte is dropped";
  if (slack::decode_text(unmarked, "no such") != text) return "an unknown name counts as none";
  const std::string title =
      alert_of(slack::alerts::AlertEvent{.title = std::string(bytes)}, "source").title;
  for (const char* unprintable : {"\x1b", "\a", "\xC2\x9B", "\xEF\xBF\xBF"}) {
    if (title.contains(unprintable)) return "a title is printable";
  }
  return "";
}

inline std::string broken_subject_law(std::string_view bytes) {
  using namespace slack::alerts;
  const std::string subject = slack::to_valid_utf8(bytes.substr(0, 1000));
  const SubjectParts parts = split_subject(subject);
  if (!action_of_status(parts.state)) return "a state is a known word";
  if (parts.topic.size() > subject.size() || slack::to_valid_utf8(parts.topic) != parts.topic)
    return "a topic is text from the subject";
  const SubjectParts failure = split_subject("[FIRING:1] " + subject);
  const SubjectParts recovery = split_subject("[RESOLVED] " + subject);
  if (failure.state != "firing" || recovery.state != "resolved") return "the first state counts";
  return failure.topic == recovery.topic ? "" : "a state is no part of the topic";
}

inline std::string broken_delivery_law(std::string_view source, std::string_view bytes) {
  using namespace slack::alerts;
  if (slack::parse_json(bytes) && !bytes.contains('\0') && repaired_json(bytes) != bytes)
    return "valid JSON needs no repair";
  SentBody sent = read_sent_bytes({}, source, bytes);
  std::string broken = broken_decoding_law(bytes) + broken_subject_law(bytes);
  for (SentItem& item : sent.items) {
    item.event.is_also_generic = false;
    if (sent.has_other_bytes && sent.items.size() == 1 && !item.group &&
        !item.event.labels.contains(kOtherBytesLabel))
      return "an alert with other bytes is marked";
    if (!item.group) broken += broken_event_law(item.event);
  }
  if (sent.error.empty()) return broken;
  const std::string sample = sample_of_body(sent.unread, {"s3cr3t"});
  const std::string title = guess_title(sample);
  if (sample.size() > kSampleBytesMax + 6 || title.size() > 200) return "a sample is short";
  if (slack::to_valid_utf8(sample + title) != sample + title) return "a sample is text";
  return !sample.contains("s3cr3t") ? broken : "a sample has no secret";
}

inline std::string broken_mapping_law(std::string_view bytes, const nlohmann::json& body) {
  const auto mapping = slack::parse_input(bytes, slack::alerts::read_mapping);
  if (!mapping) return mapping.error().message.starts_with('$') ? "" : "an error has a path";
  return broken_event_law(apply_mapping(*mapping, body));
}

inline std::string broken_heartbeat_law(std::string_view bytes) {
  using namespace std::chrono_literals;
  const auto heartbeat = slack::parse_input(bytes, slack::alerts::read_heartbeat);
  if (!heartbeat) return heartbeat.error().message.starts_with('$') ? "" : "an error has a path";
  if (heartbeat->every < 1s || heartbeat->grace < 0s ||
      heartbeat->silence_max() > std::chrono::days(70))
    return "a heartbeat's times are bounded";
  slack::alerts::AlertEvent alert = heartbeat->alert;
  if (alert.title.empty()) alert.title = "A heartbeat is missing";
  return broken_event_law(alert);
}

inline std::string broken_window_law(std::string_view bytes) {
  const auto body = slack::parse_json(bytes);
  if (!body) return "";
  const crdt::WallTime now(std::chrono::seconds(1'772'373'909));
  std::optional<crdt::Error> error;
  const auto window = slack::oncall::read_window(slack::ValueReader(*body, error), now);
  if (error) return error->message.starts_with('$') ? "" : "an error has a path";
  if (window.start < now || window.end <= window.start ||
      window.end - window.start > slack::oncall::kWindowLengthMax)
    return "a window is in the future, and short";
  if (window.services.empty() &&
      window.match.empty() != (body->at("match") == nlohmann::json::object()))
    return "only {} holds all alerts";
  if (!window.match.empty() && slack::matches_labels(window.match, {}))
    return "a window with a condition needs a label";
  return "";
}

}  // namespace tests
