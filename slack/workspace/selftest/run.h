// The replicated record of a self-test. One peer drives a run, but Slack's requests and the alert
// can reach any peer, so each writes what it has seen into the same document:
//
//   run/<id>/plan      a Plan
//   run/<id>/s/<step>  a StepResult
//   run/<id>/n/<name>  a note, such as the id of a channel that must be archived
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "slack/runtime/feature/context.h"

namespace slack::selftest {

inline constexpr const char* kPublicNote = "public";  // These three hold the id of a channel.
inline constexpr const char* kPrivateNote = "private";
inline constexpr const char* kDirectNote = "direct";
inline constexpr const char* kPromptNote = "prompt";  // What the person is asked to do now.
inline constexpr const char* kStopNote = "stop";      // The time at which it was requested.
inline constexpr const char* kEndNote = "end";

// Stored as numbers.
enum class StepState : std::uint8_t { kPending, kPassed, kSkipped, kFailed };

// Its texts are plain sentences without secrets.
struct StepResult {
  StepState state = StepState::kPending;
  std::string reason{};
  std::string remedy{};

  static auto fields(auto& self) { return std::tie(self.state, self.reason, self.remedy); }
};

[[nodiscard]] inline StepResult passed(std::string remark = {}) {
  return {StepState::kPassed, std::move(remark)};
}
[[nodiscard]] inline StepResult skipped(std::string reason) {
  return {StepState::kSkipped, std::move(reason)};
}
[[nodiscard]] inline StepResult failed(std::string reason, std::string remedy) {
  return {StepState::kFailed, std::move(reason), std::move(remedy)};
}

struct Plan {
  std::string id;
  std::string peer;    // The name of the one that drives it.
  std::string user;    // Empty if nobody takes part.
  std::string secret;  // Authorizes its alert.
  crdt::WallTime started{};
  bool has_slack = false;
  bool with_persona = false;

  static auto fields(auto& self) {
    return std::tie(self.id, self.peer, self.user, self.secret, self.started, self.has_slack,
                    self.with_persona);
  }
};

struct Run {
  Plan plan;
  std::map<std::string, StepResult, std::less<>> results{};
  std::map<std::string, std::string, std::less<>> notes{};

  [[nodiscard]] StepState state_of(std::string_view step) const;
  [[nodiscard]] bool has_passed(std::string_view step) const {
    return state_of(step) == StepState::kPassed;
  }
  // Returns "" if there is no such note.
  [[nodiscard]] std::string note(std::string_view name) const;
  [[nodiscard]] bool has_ended() const { return notes.contains(kEndNote); }
  [[nodiscard]] std::optional<crdt::WallTime> stopped_at() const;
  [[nodiscard]] std::string channel_name(bool is_private) const;
};

// Oldest first. There are several only if peers have started them concurrently.
[[nodiscard]] std::vector<Run> read_runs(FeatureContext& context);
[[nodiscard]] std::optional<Run> find_run(FeatureContext& context, std::string_view id);

// These return false if the change could not be stored. The first removes the runs that have ended.
[[nodiscard]] bool store_plan(FeatureContext& context, const Plan& plan);
bool store_result(FeatureContext& context, const std::string& id, std::string_view step,
                  const StepResult& result);
bool store_note(FeatureContext& context, const std::string& id, std::string_view name,
                const std::string& value);

}  // namespace slack::selftest
