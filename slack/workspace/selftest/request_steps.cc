#include "slack/workspace/selftest/request_steps.h"

#include <algorithm>

#include "crdt/base/bytes.h"
#include "slack/workspace/inbound/socket_mode.h"
#include "slack/workspace/selftest/arrivals.h"

namespace slack::selftest {
namespace {

constexpr std::chrono::seconds kEventWait{20};
constexpr std::chrono::seconds kArchiveEventWait{5};
constexpr std::string_view kAskingVariant = "instructions";

// A step whose result a request stores, and the step that leads to that request.
struct Consequence {
  std::string step;
  std::string cause;
};

std::string step_of_event(std::string_view event) { return crdt::concat(kEventStepPrefix, event); }

const std::vector<Consequence>& caused_events() {
  static const std::vector<Consequence> kCaused{
      {step_of_event("message.channels"), call_name(kPostMessage)},
      {step_of_event("message.groups"), call_name(kPostMessage, kPrivateNote)},
      {step_of_event("message.im"), call_name(kPostMessage, kDirectNote)},
      {step_of_event("member_joined_channel"), call_name(kInviteToChannel)},
      {step_of_event("pin_added"), call_name(kAddPin)},
      {step_of_event("pin_removed"), call_name(kRemovePin)},
      {step_of_event("reaction_added"), call_name(kAddReaction)},
      {step_of_event("reaction_removed"), call_name(kRemoveReaction)}};
  return kCaused;
}

const std::vector<Consequence>& caused_interactions() {
  const std::string asking = call_name(kPostMessage, kAskingVariant);
  static const std::vector<Consequence> kCaused{{kCommandStep, asking},
                                                {call_name(kRespond), kCommandStep},
                                                {kButtonStep, asking},
                                                {call_name(kOpenView), kButtonStep},
                                                {call_name(kUpdateView), call_name(kOpenView)},
                                                {kFormStep, call_name(kOpenView)},
                                                {kShortcutStep, asking}};
  return kCaused;
}

bool is_any_due(const Run& run, const std::vector<Consequence>& all) {
  return std::ranges::any_of(all, [&](const Consequence& one) {
    return run.has_passed(one.cause) && run.state_of(one.step) == StepState::kPending;
  });
}

bool has_any_arrived(const Run& run, const std::vector<Consequence>& all) {
  return std::ranges::any_of(all, [&](const Consequence& one) { return run.has_passed(one.step); });
}

StepResult judge_requests(const Run& run) {
  if (run.state_of(kRequestsStep) == StepState::kFailed) return run.results.at(kRequestsStep);
  if (has_any_arrived(run, caused_events()) || has_any_arrived(run, caused_interactions()))
    return passed();
  const bool has_asked = is_any_due(run, caused_interactions());
  if (!has_asked && !is_any_due(run, caused_events())) return skipped_for_lack_of(kPublicNote);
  return failed(
      has_asked ? "No event, command or button has reached any peer."
                : "No event has reached any peer.",
      crdt::concat(
          "The request address is wrong, or Slack cannot reach it. At api.slack.com/apps, "
          "each Request URL must be the public HTTPS address of the peers' Slack listener. "
          "With Socket Mode, turn that on there, and check the connection with `muster "
          "doctor`. Events may also be turned off under Event Subscriptions",
          has_asked ? ", if you did nothing in the channel." : "."));
}

void await_requests(Trial& trial, const Finish& finish) {
  trial.awaited = [&trial, finish] {
    const Run& run = trial.run;
    const bool waits =
        (is_any_due(run, caused_events()) && trial.now() < trial.called_at + kEventWait) ||
        (is_any_due(run, caused_interactions()) && trial.now() < trial.asked_at + kPersonWait);
    if (waits && run.state_of(kRequestsStep) != StepState::kFailed) return false;
    finish(judge_requests(run));
    return true;
  };
}

// The step runs only if its request has not arrived.
Step absence_step(const Consequence& expected, std::function<StepResult(const Run&)> explain) {
  const auto judge = [cause = expected.cause, explain = std::move(explain)](Trial& trial) {
    if (!trial.run.has_passed(cause))
      return skipped_for_lack_of(trial.fact(kSlackUserFact).empty() ? kSlackUserFact : kStageFact);
    if (!trial.run.has_passed(kRequestsStep))
      return skipped("Slack's requests do not get through.");
    return explain(trial.run);
  };
  return step_of(expected.step, {}, judge);
}

StepResult explain_missing_interaction(const std::string& step) {
  const std::string again = " Otherwise run the test again, and follow its message in Slack.";
  if (step == kCommandStep) {
    return failed("No command has arrived, although other requests have.",
                  "If you typed one, its request address is wrong: correct the Request URL under "
                  "Slash Commands at api.slack.com/apps." +
                      again);
  }
  if (step == kButtonStep || step == kFormStep) {
    return failed("No " + step + " has arrived, although other requests have.",
                  "If you used it, its request address is wrong: turn on Interactivity & Shortcuts "
                  "at api.slack.com/apps, and correct its Request URL." +
                      again);
  }
  if (step == kShortcutStep) {
    return failed("No shortcut has arrived, although other requests have.",
                  "If the menu has none, or Slack showed an error, update the app with the output "
                  "of `muster manifest`." +
                      again);
  }
  return failed("The peer that took the request has not reported this call.",
                "Check with `muster doctor` that all peers reach each other and Slack.");
}

StepResult explain_missing_event(const Run& run, std::string_view event) {
  if (!has_any_arrived(run, caused_events())) {
    return failed(
        "No event has arrived, although other requests have.",
        "Events are turned off, or go to another address. Turn on Enable Events under "
        "Event Subscriptions at api.slack.com/apps, and check its Request URL. Slack also "
        "turns them off after many failed deliveries.");
  }
  return failed("It has not arrived, although other events have.",
                crdt::concat("Subscribe to the bot event ", event,
                             " under Event Subscriptions at api.slack.com/apps, and reinstall the "
                             "app."));
}

}  // namespace

Step asking_step() {
  const auto prepare = [](Trial& trial) -> crdt::Result<StepCall> {
    const std::string channel = trial.fact(kStageFact);
    return StepCall{post_arguments(channel, instructions_for(trial.run), "selftest"),
                    {.channel = channel}};
  };
  const auto prompt = [](Trial& trial, const ApiOutcome&) {
    trial.asked_at = trial.now();
    const bool is_private = trial.fact(kStageFact) == trial.fact(kPrivateNote);
    trial.keep(kPromptNote,
               "Open #" + trial.run.channel_name(is_private) +
                   " in Slack, and do the three things that its last message asks for.");
    return passed();
  };
  return step_of({kPostMessage, kAskingVariant, {kSlackUserFact, kStageFact}, prepare, prompt});
}

Section request_steps() {
  Section section{"Requests from Slack", {{kRequestsStep, {}, await_requests}}};
  section.steps.push_back(step_of(std::string(kOpenConnection), {}, [](Trial& trial) {
    trial.keep(kPromptNote, "");
    return skipped("No request has arrived by Socket Mode.");
  }));
  for (const Consequence& one : caused_interactions()) {
    section.steps.push_back(
        absence_step(one, [&one](const Run&) { return explain_missing_interaction(one.step); }));
  }
  return section;
}

Section event_steps(const std::set<std::string_view>& events) {
  Section section{"Events"};
  for (const std::string_view event : events) {
    const std::string name = step_of_event(event);
    const auto caused = std::ranges::find(caused_events(), name, &Consequence::step);
    if (caused != caused_events().end()) {
      section.steps.push_back(absence_step(
          *caused, [event](const Run& run) { return explain_missing_event(run, event); }));
    } else if (!event.ends_with("_archive")) {
      section.steps.push_back(
          step_of(name, {}, [](Trial&) { return skipped("The test does not cause this event."); }));
    }
  }
  return section;
}

// Slack does not say whether it reports an archiving to the app that has asked for it.
std::vector<Step> archive_event_steps() {
  std::vector<Step> steps;
  for (const char* event : {"channel_archive", "group_archive"}) {
    const auto await = [name = step_of_event(event)](Trial& trial, const Finish& finish) {
      trial.awaited = [&trial, name, finish] {
        const bool has_arrived = trial.run.has_passed(name);
        if (!has_arrived && trial.now() < trial.called_at + kArchiveEventWait) return false;
        finish(has_arrived ? passed() : skipped("Slack has not reported the app's own archiving."));
        return true;
      };
    };
    steps.push_back({step_of_event(event), {kInstallationFact}, await});
  }
  return steps;
}

}  // namespace slack::selftest
