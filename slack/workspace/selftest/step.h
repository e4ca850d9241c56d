// One step of the self-test, and the state that the steps of a run share on the driving peer.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/selftest/run.h"

namespace slack::selftest {

// Facts that later steps need. The names of notes are facts too.
inline constexpr const char* kInstallationFact = "installation";
inline constexpr const char* kTeamFact = "team";  // Only for an organization-wide token.
inline constexpr const char* kPersonFact = "person";
inline constexpr const char* kSlackUserFact = "user";
inline constexpr const char* kStageFact =
    "stage";  // A channel that the person has been invited to.

// How long a person has for each of the two things that they are asked to do.
inline constexpr std::chrono::minutes kPersonWait{2};

struct Trial {
  FeatureContext& context;
  Run run;  // As of the start of the step, or of the latest check of `awaited`.
  std::map<std::string, std::string, std::less<>> facts{};
  crdt::Instant called_at{};  // When a call of Slack's last returned.
  crdt::Instant asked_at{};   // When the person was asked to act in Slack.
  // If a step sets this, it is called a few times a second until it returns true.
  std::function<bool()> awaited{};

  [[nodiscard]] crdt::Instant now() const { return context.now().steady; }
  // Returns "" for an unknown fact.
  [[nodiscard]] std::string fact(std::string_view name) const;
  // Sets a fact, and stores it as a note so that any peer can clean up.
  void keep(const std::string& name, const std::string& value);
};

using Finish = std::function<void(const StepResult&)>;

struct Step {
  std::string name;                // Unique. That of a call begins with its method.
  std::vector<std::string> needs;  // It is skipped if one of these facts is missing.
  // Calls `finish` exactly once. It does not run if another peer has stored the step's result.
  std::function<void(Trial&, const Finish&)> run;
  bool cleans_up = false;  // It also runs after the test has been stopped or abandoned.
};

struct Section {
  std::string_view title;
  std::vector<Step> steps{};
};

struct StepCall {
  std::string arguments = "{}";
  CallTarget target{};  // The step fills in the installation and the method.
};

struct CallStep {
  std::string_view method;
  std::string_view variant{};  // Tells several calls of one method apart.
  std::vector<std::string> needs{};
  // An error skips the step, and is shown as the reason.
  std::function<crdt::Result<StepCall>(Trial&)> prepare{};
  // Judges a successful answer.
  std::function<StepResult(Trial&, const ApiOutcome&)> check{};
  std::string_view accepted_error{};  // Slack's answer with this code counts as successful.
  bool cleans_up = false;
  std::function<std::string(Trial&)> by_hand{};  // What to do if the call fails.
};

[[nodiscard]] std::string call_name(std::string_view method, std::string_view variant = {});
[[nodiscard]] Step step_of(CallStep call);
[[nodiscard]] Step step_of(std::string name, std::vector<std::string> needs,
                           std::function<StepResult(Trial&)> judge);

// Passes a call that Slack has executed. Otherwise it gives Slack's reason and the remedy.
[[nodiscard]] StepResult result_of_call(std::string_view method, const ApiOutcome& outcome);
// For an answer that lacks what an earlier step has put there.
[[nodiscard]] StepResult expect_in_answer(bool holds, const std::string& what);
// Fails, unless the scope is optional.
[[nodiscard]] StepResult result_without_scope(std::string_view scope);
[[nodiscard]] StepResult skipped_for_lack_of(std::string_view fact);

}  // namespace slack::selftest
