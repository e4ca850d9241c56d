#include "slack/workspace/selftest/report.h"

#include <array>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/url.h"
#include "slack/domain/sites/place.h"
#include "slack/workspace/selftest/page_steps.h"

namespace slack::selftest {
namespace {

nlohmann::json json_of_step(std::string_view section, const std::string& name,
                            const StepResult& result) {
  constexpr std::array kStates{"pending", "passed", "skipped", "failed"};
  return {{"section", section},
          {"name", name},
          {"state", kStates[std::min(static_cast<std::size_t>(result.state), kStates.size() - 1)]},
          {"reason", text_or_null(result.reason)},
          {"remedy", text_or_null(result.remedy)}};
}

const char* state_of_run(const Run& run) {
  if (!run.has_ended()) return "running";
  if (run.note(kEndNote) == "stopped") return "stopped";
  for (const auto& [name, result] : run.results) {
    if (result.state == StepState::kFailed) return "failed";
  }
  return "passed";
}

}  // namespace

std::vector<std::string> describe_plan(const AppSettings& settings) {
  std::vector<std::string> lines;
  if (settings.has_slack) {
    lines = {
        "It creates a public and a private Slack channel whose names begin with muster-selftest, "
        "invites you, posts a scratch incident and a file there, and archives both.",
        "It sends you a direct message and deletes it. It gives the user group of one schedule "
        "the members that it already has.",
        "It asks you for one command, button, form and shortcut in Slack.",
        "If you choose the persona test, it sets your display name to what it is. If you have no "
        "photo, it sets one and removes it."};
  }
  lines.push_back("It sends an alert to " +
                  std::string(server_of_url(sites::console_url(settings))) +
                  ", pages you at each of your contacts, and waits for your answer.");
  lines.emplace_back("It pages nobody else, and stores no incident or alert.");
  return lines;
}

nlohmann::json report_of(const Run& run, const Script& script) {
  const StepResult absent = run.has_ended() ? skipped("The test was stopped.") : StepResult();
  nlohmann::json steps = nlohmann::json::array();
  for (const Section& section : script) {
    for (const Step& step : section.steps) {
      const auto stored = run.results.find(step.name);
      steps.push_back(json_of_step(section.title, step.name,
                                   stored == run.results.end() ? absent : stored->second));
      for (const auto& [name, result] : run.results) {
        if (step.name == kTestPageStep && name.starts_with(kContactStepPrefix))
          steps.push_back(json_of_step(section.title, name, result));
      }
    }
  }
  const bool prompts = !run.has_ended() && !run.stopped_at();
  return {{"id", run.plan.id},
          {"peer", run.plan.peer},
          {"started_at", timestamp_text(run.plan.started)},
          {"state", state_of_run(run)},
          {"prompt", text_or_null(prompts ? run.note(kPromptNote) : "")},
          {"steps", std::move(steps)}};
}

}  // namespace slack::selftest
