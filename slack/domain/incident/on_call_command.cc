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
constexpr std::string_view kChoiceFlag = " --choice ";

std::string duty_line(oncall::OnCallSetup& setup, const std::string& name) {
  const oncall::CurrentShift duty = oncall::shift_at(
      setup.schedule(name).value_or(oncall::Schedule()), setup.peer().utc_offset, setup.peer().now);
  const auto who = [](const oncall::People& people) {
    return people.empty() ? "nobody" : comma_list(people, mention);
  };
  std::string line = '*' +
                     escape(oncall::display_name(setup.reader(), oncall::kScheduleKeys, name)) +
                     "*: " + who(duty.people);
  if (duty.until) line += " until " + local_time(*duty.until) + ", then " + who(duty.next);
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

// `oncall take` and `oncall give`.
struct ShiftChange {
  FeatureContext& context;
  oncall::OnCallSetup& setup;
  const std::string& name;
  const oncall::Schedule& schedule;
  const OnCall& command;
  oncall::Override change;  // Without its times.
  crdt::WallTime now = setup.peer().now;
  oncall::CurrentShift duty = oncall::shift_at(schedule, setup.peer().utc_offset, now);

  [[nodiscard]] bool is_on_call(const std::string& user) const {
    return std::ranges::contains(duty.people, user);
  }

  [[nodiscard]] std::vector<oncall::Shift> own_shifts() const {
    return oncall::shifts_of(change.by, schedule, setup.peer().utc_offset, now,
                             now + oncall::kLookAhead);
  }

  [[nodiscard]] std::string present_choice() const {
    return on_call_choice({"present", comma_list(duty.people, mention),
                           duty.until ? std::to_string(unix_seconds(*duty.until)) : ""});
  }

  static std::string choice_of(const oncall::Shift& own) {
    return on_call_choice({own.people.front(), std::to_string(unix_seconds(own.start))});
  }

  static std::string times_of(const oncall::Shift& shift) {
    return " from " + local_time(shift.start) + " until " + local_time(shift.end);
  }

  // `first_line` makes the start of the reply, after the override is stored.
  OnCallAnswer store(const std::function<std::string()>& first_line) {
    const auto added = oncall::add_override(context, name, change);
    if (!added) return refuse_on_call(capitalized(added.error().message) + '.');
    ReplyBuilder out;
    out.line("Done. " + first_line());
    if (PersonId(change.person).is_slack_user() && setup.contacts(change.person).size() < 2) {
      out.footer(mention(change.person) +
                 " has no contact besides Slack. They can add one in the console, under On-call "
                 "&gt; You.");
    }
    return {.reply = out.finish(), .changed = true};
  }

  // `remark` follows the line about who is on call.
  OnCallAnswer change_present(const std::string& remark = "") {
    auto end = duty.until;
    // Where several are on call, one person's change must not release the others.
    if (duty.people.size() > 1) {
      change.adds = change.person == change.by || !is_on_call(change.by);
      if (!change.adds) {
        change.replaces = change.by;
        end = own_shifts().front().end;
      }
    }
    if (command.duration.count() > 0) end = now + command.duration;
    if (!end) return refuse_on_call("This shift has no end. Say for how long, as in `8h` or `2d`.");
    change.end = std::chrono::floor<std::chrono::seconds>(*end);
    return store([&] { return duty_line(setup, name) + remark; });
  }

  OnCallAnswer give_own(const oncall::Shift& own) {
    change.start = own.start;
    change.end = std::chrono::floor<std::chrono::seconds>(own.end);
    change.replaces = change.by;
    return store([&] {
      return crdt::concat(mention(change.person), " has your shift of *",
                          EntryNames(context).schedule(name), "*", times_of(own), ".");
    });
  }

  OnCallAnswer ask_which_shift(const std::vector<oncall::Shift>& own) {
    OnCall again = command;
    again.schedule = name;
    std::string text = crdt::concat("You are not on call for *", EntryNames(context).schedule(name),
                                    "* now. Which shift should ", mention(change.person), " get?");
    std::vector<Offer> offers;
    if (is_on_call(change.person)) {
      text += crdt::concat("\n", mention(change.person), " already has the present shift.");
    } else {
      const bool replaces = duty.people.size() == 1;
      text += crdt::concat("\n• The present shift",
                           duty.people.empty() ? ""
                           : replaces          ? ", in place of "
                                               : ", together with ",
                           comma_list(duty.people, mention),
                           duty.until ? ", until " + local_time(*duty.until) : "");
      const std::string holder = replaces ? setup.people().name_of(duty.people.front()) : "";
      offers.push_back(
          offer_on_call_choice(holder.empty() ? "The present shift" : holder + "'s present shift",
                               again, present_choice()));
    }
    if (own.empty()) {
      text += "\nYou have no shift in the next ten weeks.";
    } else {
      text += "\n• Your next shift," + times_of(own.front());
      offers.push_back(offer_on_call_choice("My next shift", again, choice_of(own.front())));
    }
    return refuse_on_call(std::move(text), offers);
  }

  OnCallAnswer run_or_ask(const std::string& choice) {
    // Whoever has given a shift away is not on call when Slack repeats the request.
    if (std::ranges::contains(schedule.overrides, change.id, &oncall::Override::id)) {
      ReplyBuilder out;
      out.line("Done. " + duty_line(setup, name));
      return {out.finish()};
    }
    const bool is_unclear =
        change.person != change.by && !is_on_call(change.by) && command.duration.count() == 0;
    if (choice.empty() ? !is_unclear : choice == present_choice()) {
      const bool releases_other =
          duty.people.size() == 1 && !is_on_call(change.by) && !is_on_call(change.person);
      return change_present(
          releases_other ? "\nThat is in place of " + mention(duty.people.front()) + '.' : "");
    }
    const std::vector<oncall::Shift> own = own_shifts();
    if (choice.empty()) return ask_which_shift(own);
    if (!own.empty() && choice == choice_of(own.front())) return give_own(own.front());
    return refuse_on_call("That shift has changed since I asked, so I changed nothing.",
                          {offer_command("Show who is on call", "oncall")});
  }
};

}  // namespace

std::string on_call_choice(std::initializer_list<std::string_view> identity) {
  return to_string(crdt::request_id_of(identity));
}

Offer offer_on_call_choice(std::string label, const OnCall& command, const std::string& choice) {
  return offer_command(std::move(label), crdt::concat(to_text(command), kChoiceFlag, choice));
}

std::string take_on_call_choice(std::string_view& text) {
  const std::size_t flag = text.starts_with("oncall ") ? text.rfind(kChoiceFlag) : text.npos;
  if (flag == text.npos) return "";
  std::string choice(text.substr(flag + kChoiceFlag.size()));
  text = text.substr(0, flag);
  return choice;
}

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
                         const crdt::RequestId& request, const OnCallDialog& dialog) {
  oncall::OnCallSetup setup(context);
  std::vector<std::string> names{command.schedule};
  if (command.schedule.empty()) names = setup.names(oncall::kScheduleKeys);
  if (names.empty() || !setup.admits(actor)) {
    return refuse_on_call(
        "There is no on-call schedule. An operator can add one with `muster apply`.");
  }
  if (command.swap != OnCall::Swap::kNone)
    return run_swap(context, command, names, actor, request, dialog);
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
  ShiftChange change{
      context,
      setup,
      names.front(),
      schedule,
      command,
      {.person = user, .start = {}, .end = {}, .by = actor, .id = to_string(request)}};
  return dialog.has_buttons ? change.run_or_ask(dialog.choice) : change.change_present();
}

}  // namespace slack::incident
