// Everything that happens to Muster in a long run: its configuration, its monitors, and what
// monitors, people, operators and providers do. docs/design/long-simulation.md has the file format.
//
// Any subset of a story's events can be run. An event that no longer applies does nothing.
#pragma once

#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "simulation/core/virtual_time.h"
#include "slack/base/text/labels.h"

namespace simulation::long_run {

inline constexpr std::chrono::days kStoryLengthMax{99};  // The API lists shifts for 100 days.

inline constexpr int kStoryPeersMax = 9;

enum class Format {
  kAlertmanager,
  kAlertmanagerToPagerDuty,  // One key stands for a whole group.
  kGeneric,
  kPagerDuty,
  kOpsgenie,
  kUptimeKuma,
  kHeartbeat,
};

// Whether one delivery reports several problems, as Alertmanager's do.
[[nodiscard]] inline bool has_groups(Format format) {
  return format == Format::kAlertmanager || format == Format::kAlertmanagerToPagerDuty;
}

// The kind of source that the manual gives a format, whatever its sender really does.
enum class Kind { kRepeats, kOnce, kEvents };

[[nodiscard]] inline Kind kind_of(Format format) {
  if (has_groups(format)) return Kind::kRepeats;
  return format == Format::kUptimeKuma || format == Format::kHeartbeat ? Kind::kOnce
                                                                       : Kind::kEvents;
}

struct Sender {
  Format format = Format::kGeneric;
  Duration repeat{0};     // Between two reports of a failure, or two beats. Zero for one report.
  std::string service{};  // To which its token is bound.
  std::string key{};      // One of that service's `keys`, which it uses in place of a token.

  bool operator==(const Sender&) const = default;
};

// Something that can break.
struct Problem {
  std::string sender;
  std::string key;  // Its key, its group in Alertmanager, or its heartbeat.
  slack::Labels labels{};

  bool operator==(const Problem&) const = default;
};

enum class Verb {
  kBreak,
  kRecover,
  kSilence,
  kStall,
  kSay,
  kOverride,
  kSwap,
  kMaintain,
  kApply,
  kRename,
  kReplaceToken,
  kBackUp,
  kRestore,
  kRestart,
  kFailProvider,
  kRefuseAddress,
  kLoseMessages,
  kGoAway,
  kComeBack,
  kPage,
  // These concern one of several peers.
  kPartition,
  kCrashPeer,
  kRestorePeer,
  kAddPeer,
  kRemovePeer,
};

[[nodiscard]] inline bool concerns_one_peer(Verb verb) { return verb >= Verb::kPartition; }

// An event names a member by its age, so that it still applies without an earlier join or removal.
inline constexpr std::array<std::string_view, 3> kPeerPlaces{"oldest", "middle", "newest"};

// As the command of a kSay event, it resolves an incident and confirms that.
inline constexpr const char* kConfirmedResolution = "resolve anyway";

// Each verb uses some of the fields.
struct Event {
  Time at{0};
  Verb verb = Verb::kBreak;
  std::string who{};
  std::string what{};
  std::string with{};
  std::string via{};
  Duration length{0};
  nlohmann::json value{};

  bool operator==(const Event&) const = default;
};

struct Story {
  Duration length{0};
  bool has_slack = false;
  nlohmann::json setup = nlohmann::json::object();  // A file for `muster apply`.
  std::map<std::string, Sender> senders{};
  std::map<std::string, Problem> problems{};
  std::vector<Event> events{};  // In order of time.
  std::size_t cap = 0;          // On one person's texts, and on their calls. Zero for the defaults.
  int peers = 1;                // At the start.

  // The word by which messages and the API name the problem. Several problems can share one.
  [[nodiscard]] const std::string& subject_of(const std::string& problem) const;
  [[nodiscard]] const Sender& sender_of(const std::string& problem) const;

  bool operator==(const Story&) const = default;
};

// One line of YAML, with the keys in the order of a sentence.
[[nodiscard]] std::string to_text(const Event& event);
// YAML, with times in whole seconds.
[[nodiscard]] std::string to_text(const Story& story);
// Takes YAML or JSON, and refuses unknown names. An error starts with the line or the path of its
// cause.
[[nodiscard]] crdt::Result<Story> parse_story(std::string_view text);

}  // namespace simulation::long_run
