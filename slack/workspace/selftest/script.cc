#include "slack/workspace/selftest/script.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/selftest/page_steps.h"
#include "slack/workspace/selftest/request_steps.h"
#include "slack/workspace/selftest/scratch_incident.h"

namespace slack::selftest {
namespace {

// Divides a message or a view into parts that blocks.validate takes, which is less than views.open
// does. A menu that is too large by itself is divided between its groups of options.
void split_for_validation(const nlohmann::json& drawn, std::vector<std::string>& parts) {
  constexpr std::size_t kValidatedBytesMax = 100'000;
  const nlohmann::json::json_pointer path(
      child(drawn, "blocks").size() > 1 ? "/blocks" : "/blocks/0/element/option_groups");
  std::string text = json_text(drawn);
  if (text.size() <= kValidatedBytesMax || !drawn.contains(path) || drawn.at(path).size() < 2)
    return parts.push_back(std::move(text));
  const nlohmann::json& items = drawn.at(path);
  const auto middle = items.begin() + std::ssize(items) / 2;
  nlohmann::json half = drawn;
  half[path] = nlohmann::json(items.begin(), middle);
  split_for_validation(half, parts);
  half[path] = nlohmann::json(middle, items.end());
  split_for_validation(half, parts);
}

// Stops at the first part that does not pass. REQUIRES at least one.
void validate_parts(Trial& trial, const char* kind, std::vector<std::string> parts,
                    const Finish& finish) {
  const auto prepare = [call = StepCall{json_text({{kind, parts.back()}})}](Trial&) {
    return crdt::Result<StepCall>(call);
  };
  parts.pop_back();
  const auto go_on = [&trial, kind, rest = std::move(parts), finish](const StepResult& result) {
    if (rest.empty() || result.state != StepState::kPassed) return finish(result);
    validate_parts(trial, kind, rest, finish);
  };
  step_of({.method = kValidateBlocks, .prepare = prepare}).run(trial, go_on);
}

Section sample_steps(std::vector<SlackSample> samples) {
  const std::vector<SlackSample> of_incidents = incident_samples();
  samples.insert(samples.begin(), of_incidents.begin(), of_incidents.end());
  Section section{"Messages and views at their largest"};
  for (const SlackSample& sample : samples) {
    const auto run = [draw = sample.draw](Trial& trial, const Finish& finish) {
      const nlohmann::json drawn = draw(trial.context);
      if (drawn.is_null())
        return finish(skipped("This peer cannot read the settings that it needs."));
      std::vector<std::string> parts;
      split_for_validation(drawn, parts);
      validate_parts(trial, drawn.contains("type") ? "view" : "message", std::move(parts), finish);
    };
    section.steps.push_back({call_name(kValidateBlocks, sample.name), {kInstallationFact}, run});
  }
  return section;
}

}  // namespace

// The person is asked early, so that the remaining calls run while they act.
Script make_script(const AppNeeds& app, bool has_slack,
                   const std::shared_ptr<alerts::PageDirectory>& pages) {
  if (!has_slack) {
    const auto skip = [](Trial&) { return skipped("This cluster runs without Slack."); };
    return {{"Slack", {step_of("Slack", {}, skip)}}, page_steps(pages)};
  }
  Section channel = channel_steps(true);
  channel.steps.push_back(asking_step());
  Section cleanup = cleanup_steps();
  for (Step& step : archive_event_steps()) cleanup.steps.push_back(std::move(step));
  return {account_steps(),      scope_steps(app.scopes),
          channel_steps(false), std::move(channel),
          direct_steps(),       list_steps(),
          persona_steps(),      sample_steps(app.samples),
          request_steps(),      event_steps(app.events),
          page_steps(pages),    std::move(cleanup)};
}

}  // namespace slack::selftest
