#include "slack/domain/incident/on_call_command.h"

#include <algorithm>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/swap_command.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/setup.h"

namespace slack::incident {
namespace {

constexpr std::size_t kSchedulesShownMax = 30;
constexpr std::size_t kSchedulesOfferedMax = 5;

std::string duty_line(oncall::OnCallSetup& setup, const std::string& name) {
  const oncall::CurrentShift duty = oncall::shift_at(
      setup.schedule(name).value_or(oncall::Schedule()), setup.peer().utc_offset, setup.peer().now);
  const auto who = [&](const oncall::People& people, crdt::WallTime time) {
    return people.empty() ? "nobody" : comma_list(people, [&](const std::string& user) {
      return mention(user) + (setup.is_away(user, time) ? " (away)" : "");
    });
  };
  std::string line = '*' +
                     escape(oncall::display_name(setup.reader(), oncall::kScheduleKeys, name)) +
                     "*: " + who(duty.people, setup.peer().now);
  if (duty.until)
    line += " until " + local_time(*duty.until) + ", then " + who(duty.next, *duty.until);
  return line;
}

OnCallAnswer list_duties(oncall::OnCallSetup& setup, const std::vector<std::string>& names) {
  ReplyBuilder out;
  for (std::size_t i = 0; i < std::min(names.size(), kSchedulesShownMax); ++i) {
    out.line(duty_line(setup, names[i]));
  }
  if (names.size() > kSchedulesShownMax) {
    out.last_line("… and " + count_of(names.size() - kSchedulesShownMax, "more schedule") +
                  ". Add a name to see one.");
  }
  out.footer("Your own contacts are in the console, under On-call &gt; You. `web` gets you there.");
  return {out.finish()};
}

// `name` is that of a policy or a service.
OnCallAnswer show_first_step(oncall::OnCallSetup& setup, const EntryNames& entries,
                             const std::string& name) {
  const std::optional<oncall::Policy> policy = setup.policy_for(name);
  if (!policy || policy->steps.empty())
    return refuse_on_call("There is no schedule or policy for " + escape(name) + '.');
  const oncall::PolicyStep& step = policy->steps.front();
  const std::set<std::string> people = setup.people_to_notify(step, setup.peer().now);
  std::string line;
  for (const std::string& person : people)
    line.append(line.empty() ? "" : ", ").append(entries.target(person));
  ReplyBuilder out;
  out.line('*' + entries.target(name) + "*: its first step would page " +
           (people.empty() ? "nobody" : line) + " now.");
  for (const std::string& schedule : step.schedules) out.line(duty_line(setup, schedule));
  return {out.finish()};
}

OnCallAnswer ask_which_schedule(OnCall command, const std::vector<std::string>& names) {
  std::vector<Offer> offers;
  for (std::size_t i = 0; i < std::min(names.size(), kSchedulesOfferedMax); ++i) {
    command.schedule = names[i];
    offers.push_back(offer_command(names[i], to_text(command)));
  }
  return refuse_on_call("Which schedule? Add its name to the command.", offers);
}

}  // namespace

OnCallAnswer refuse_on_call(std::string markup, const std::vector<Offer>& offers) {
  ReplyBuilder out;
  out.line(std::move(markup));
  if (!offers.empty()) out.offer(offers);
  return {.reply = out.finish(), .refused = true};
}

std::function<OnCallNames()> on_call_names_for(FeatureContext& context, std::string actor) {
  return [&context, actor = std::move(actor)] {
    oncall::OnCallSetup setup(context);
    if (!setup.admits(actor)) return OnCallNames();
    return OnCallNames{setup.names(oncall::kPolicyKeys), setup.names(oncall::kScheduleKeys),
                       setup.names(oncall::kServiceKeys),
                       [&context](std::string_view typed) {
                         return users::PeopleList(context).find_listed(typed);
                       },
                       setup.names(oncall::kTeamKeys)};
  };
}

OnCallAnswer run_on_call(FeatureContext& context, const OnCall& command, const std::string& actor,
                         const crdt::RequestId& request) {
  oncall::OnCallSetup setup(context);
  std::vector<std::string> names{command.schedule};
  if (command.schedule.empty()) names = setup.names(oncall::kScheduleKeys);
  if (names.empty() || !setup.admits(actor)) {
    return refuse_on_call(
        "There is no on-call schedule. An operator can add one with `muster apply`.");
  }
  if (command.swap != OnCall::Swap::kNone) return run_swap(context, command, names, actor, request);
  if (!command.user && !command.schedule.empty() && !setup.schedule(command.schedule))
    return show_first_step(setup, EntryNames(context), command.schedule);
  if (!command.user) return list_duties(setup, names);
  if (names.size() > 1) return ask_which_schedule(command, names);

  const oncall::Schedule schedule = setup.schedule(names.front()).value_or(oncall::Schedule());
  const auto found = setup.people().find(*command.user == kMe ? actor : *command.user,
                                         users::name_match_for(actor));
  if (!found) {
    return refuse_on_call(
        setup.people().nearest(*command.user).empty() &&
                setup.people().find_by_name(*command.user, users::name_match_for(actor))
            ? "Pick one person from the list that `@` opens."
            : escape(capitalized(found.error().message)));
  }
  const std::string& user = *found;
  if (PersonId(actor).is_person() && !setup.may_override(actor, schedule)) {
    return refuse_on_call(
        "Only people who are set up for on-call can change a shift. Ask one of them to give it to "
        "you.");
  }
  const crdt::WallTime now = setup.peer().now;
  const oncall::CurrentShift duty = oncall::shift_at(schedule, setup.peer().utc_offset, now);
  auto end = duty.until;
  oncall::Override change{
      .person = user, .start = {}, .end = {}, .by = actor, .id = to_string(request)};
  // Where several are on call, one person's change must not release the others.
  if (duty.people.size() > 1) {
    change.adds = user == actor || std::ranges::count(duty.people, actor) == 0;
    if (!change.adds) {
      change.replaces = actor;
      end =
          oncall::shifts_of(actor, schedule, setup.peer().utc_offset, now, now + oncall::kLookAhead)
              .front()
              .end;
    }
  }
  if (command.duration.count() > 0) end = now + command.duration;
  if (!end) return refuse_on_call("This shift has no end. Say for how long, as in `8h` or `2d`.");
  change.end = std::chrono::floor<std::chrono::seconds>(*end);
  const auto added = oncall::add_override(context, names.front(), change);
  if (!added) return refuse_on_call(capitalized(added.error().message) + '.');
  ReplyBuilder out;
  out.line("Done. " + duty_line(setup, names.front()));
  if (PersonId(user).is_slack_user() && setup.contacts(user).size() < 2) {
    out.footer(
        mention(user) +
        " has no contact besides Slack. They can add one in the console, under On-call &gt; You.");
  }
  return {.reply = out.finish(), .changed = true};
}

}  // namespace slack::incident
