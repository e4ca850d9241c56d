// An event is what most monitors send: one alert, named by a key, without the time of its start.
#pragma once

#include <cstddef>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/domain/alert/model/report_pattern.h"
#include "slack/features/alerts/formats/payload.h"

namespace slack::alerts {

inline constexpr std::size_t kEventBodyBytesMax = 1 << 20;
inline constexpr std::size_t kEventValuesMax = 50'000;  // Their tree takes at most about 7 MB.

// kAmend changes only the texts that the event has.
enum class EventAction { kTrigger, kAcknowledge, kUnacknowledge, kAmend, kResolve, kIgnore };

// All texts are untrusted plain text.
struct AlertEvent {
  EventAction action = EventAction::kTrigger;
  std::string key{};
  std::string title{};
  std::string severity{};
  std::string description{};
  std::string url{};
  Labels labels{};
  std::optional<crdt::WallTime> time{};  // By the sender's clock. It orders the events of a key.
  std::string note{};
  std::string runbook_url{};
  // When this failure began by the sender's clock, if its repeats keep that time.
  std::optional<crdt::WallTime> failing_since{};
  // If the key stands for a group of alerts: a text that identifies each one that fires.
  std::vector<std::string> members{};
  // This monitor's body is also a valid generic one, so rules for either source apply to it.
  bool is_also_generic = false;
  // The true values that `labels` leaves out or redacts, because they may be credentials.
  Labels hidden_labels{};
  SourceKind source = SourceKind::kEvents;
  bool has_own_key = true;  // Otherwise the key may be the same for two things that fail.
  bool has_unknown_status = false;
  bool is_guessed = false;  // As a resolution, it is not expected to match an alert.
};

// Replaces each escape of half a surrogate pair, which the parser refuses, with U+FFFD. JavaScript
// writes one when it cuts a text within an emoji.
[[nodiscard]] std::string without_lone_surrogates(std::string json);

// Returns a JSON object. It uses decode_json_body(). The size and the depth are checked first.
[[nodiscard]] crdt::Result<nlohmann::json> parse_event_body(std::string_view body);

// Keeps the name's other values. Does nothing if the value is empty.
void add_label(Labels& labels, std::string_view name, std::string_view value);
// Also cuts a long name or value, and does nothing if there are too many.
void add_limited_label(Labels& labels, std::string_view name, std::string_view value);
using LabelList = std::vector<std::pair<std::string, std::string>>;  // In the order of the body.
// Reads an object, a list of [name, value], {"name", "value"} or "name:value", or a text such as
// "env:prod, team=db". A name without a value gets "true". In an object, a list gives its name
// several values, and other nested values are skipped.
[[nodiscard]] LabelList list_labels(const nlohmann::json& value);
// Calls add_label() for each of list_labels().
void add_labels(Labels& labels, const nlohmann::json& value);

// Returns a hash of the title and the description without their numbers and dates. It is never
// zero.
[[nodiscard]] std::uint64_t gist_of(const AlertEvent& event);

// Adds the labels "integration", "severity" and "alertname", for rules.
[[nodiscard]] Labels whole_labels_of(const AlertEvent& event, std::string_view source);
// Applies the limits of add_limited_label(). Those three labels are never dropped.
[[nodiscard]] Labels limited_labels(const Labels& labels);
// Its labels are limited, and its texts are printable. The id is not set.
[[nodiscard]] Alert alert_of(const AlertEvent& event, std::string_view source);

}  // namespace slack::alerts
