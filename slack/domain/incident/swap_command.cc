#include "slack/domain/incident/swap_command.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/swaps.h"

namespace slack::incident {
namespace {

constexpr std::size_t kSwapsOfferedMax = 5;

struct SwapChoice {
  std::string schedule;
  oncall::Swap swap;

  [[nodiscard]] std::string time(FeatureContext& context) const {
    return " of *" + EntryNames(context).schedule(schedule) + "* from " + local_time(swap.start) +
           " until " + local_time(swap.end);
  }
};

// Returns the earliest one for each schedule and person.
std::vector<SwapChoice> swap_choices(FeatureContext& context, oncall::OnCallSetup& setup,
                                     const OnCall& command, const std::string& name,
                                     const std::string& actor) {
  const oncall::Schedule schedule = setup.schedule(name).value_or(oncall::Schedule());
  const bool is_colleague = std::ranges::count(schedule.people(), actor) > 0;
  if (!is_colleague && command.schedule.empty()) return {};
  if (command.swap == OnCall::Swap::kAsk) {
    const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(setup.peer().now);
    const auto own =
        shifts_of(actor, schedule, setup.peer().utc_offset, now, now + oncall::kLookAhead);
    if (own.empty()) return {};
    return {{name, {actor, own.front().start, own.front().end}}};
  }
  const oncall::Swaps swaps(context, setup, name, schedule);
  std::vector<SwapChoice> choices;
  for (const oncall::Swap& swap : swaps.all()) {
    const bool fits = (swap.person == actor) == (command.swap == OnCall::Swap::kWithdraw) &&
                      (!command.user || swap.person == setup.people().id_of(*command.user));
    const auto person = [](const SwapChoice& one) { return one.swap.person; };
    if (fits && swap.is_open() && std::ranges::count(choices, swap.person, person) == 0)
      choices.push_back({name, swap});
  }
  return choices;
}

OnCallAnswer ask_which_swap(FeatureContext& context, OnCall command,
                            const std::vector<SwapChoice>& choices, oncall::OnCallSetup& setup) {
  std::string text = "Which one?";
  std::vector<Offer> offers;
  for (std::size_t i = 0; i < std::min(choices.size(), kSwapsOfferedMax); ++i) {
    const SwapChoice& one = choices[i];
    command.schedule = one.schedule;
    if (command.swap == OnCall::Swap::kAccept) command.user = one.swap.person;
    text += crdt::concat("\n• ", mention(one.swap.person), ": the shifts", one.time(context));
    offers.push_back(
        offer_command(oncall::display_name(setup.reader(), oncall::kScheduleKeys, one.schedule) +
                          ": " + setup.label(one.swap.person),
                      to_text(command)));
  }
  return refuse_on_call(std::move(text), offers);
}

}  // namespace

OnCallAnswer run_swap(FeatureContext& context, const OnCall& command,
                      const std::vector<std::string>& schedules, const std::string& actor,
                      const crdt::RequestId& request) {
  if (!PersonId(actor).is_person())
    return refuse_on_call("Only people ask for cover and give it. Use `oncall give`.");
  oncall::OnCallSetup setup(context);
  std::vector<SwapChoice> choices;
  for (const std::string& name : schedules)
    std::ranges::move(swap_choices(context, setup, command, name, actor),
                      std::back_inserter(choices));
  if (choices.empty()) {
    return refuse_on_call(command.swap == OnCall::Swap::kAsk
                              ? "You have no shift in the next ten weeks."
                              : "There is no such open request. Someone may have accepted it; "
                                "`oncall` shows who is on call.");
  }
  if (choices.size() > 1) return ask_which_swap(context, command, choices, setup);
  SwapChoice& chosen = choices.front();
  const oncall::Schedule schedule = setup.schedule(chosen.schedule).value_or(oncall::Schedule());
  oncall::Swaps swaps(context, setup, chosen.schedule, schedule);
  crdt::Result<void> done;
  ReplyBuilder out;
  if (command.swap == OnCall::Swap::kAsk) {
    chosen.swap.id = to_string(request);
    done = swaps.ask(chosen.swap);
    out.line("I'm asking your colleagues to take your shift" + chosen.time(context) +
             ". *It stays yours until someone accepts.*");
    out.footer("To take the request back, use `oncall withdraw`.");
  } else if (command.swap == OnCall::Swap::kAccept) {
    done = swaps.accept(chosen.swap, actor);
    out.line("Done. You have the shifts" + chosen.time(context) + ", in place of " +
             mention(chosen.swap.person) + '.');
  } else {
    done = swaps.withdraw(chosen.swap);
    out.line("Withdrawn. You keep your shifts" + chosen.time(context) + '.');
  }
  if (!done) return refuse_on_call(escape(capitalized(done.error().message)) + '.');
  return {.reply = out.finish(), .changed = true};
}

}  // namespace slack::incident
