#include "slack/workspace/selftest/script.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/selftest/page_steps.h"
#include "slack/workspace/selftest/request_steps.h"
#include "slack/workspace/selftest/scratch_incident.h"

namespace slack::selftest {
namespace {

Section sample_steps(std::vector<SlackSample> samples) {
  const std::vector<SlackSample> of_incidents = incident_samples();
  samples.insert(samples.begin(), of_incidents.begin(), of_incidents.end());
  Section section{"Messages and views at their largest"};
  for (const SlackSample& sample : samples) {
    const auto prepare = [draw = sample.draw](Trial& trial) -> crdt::Result<StepCall> {
      const nlohmann::json drawn = draw(trial.context);
      if (drawn.is_null()) return crdt::Error("This peer cannot read the settings that it needs.");
      const char* kind = drawn.contains("type") ? "view" : "message";
      return StepCall{json_text({{kind, json_text(drawn)}})};
    };
    section.steps.push_back(step_of({kValidateBlocks, sample.name, {kInstallationFact}, prepare}));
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
