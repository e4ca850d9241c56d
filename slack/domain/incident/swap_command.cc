#include "slack/domain/incident/swap_command.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/swaps.h"

namespace slack::incident {
namespace {

constexpr std::size_t kSwapsOfferedMax = 20;  // Each takes two of a reply's parts.

struct SwapChoice {
  std::string schedule;
  oncall::Swap swap;

  [[nodiscard]] std::string id() const { return on_call_choice({schedule, swap.person, swap.id}); }

  [[nodiscard]] std::string time(FeatureContext& context) const {
    return " of *" + EntryNames(context).schedule(schedule) + "* from " + local_time(swap.start) +
           " until " + local_time(swap.end);
  }
};

// A program cannot choose among one person's requests, so it gets only the earliest.
std::vector<SwapChoice> swap_choices(FeatureContext& context, oncall::OnCallSetup& setup,
                                     const OnCall& command, const std::string& name,
                                     const std::string& actor, const OnCallDialog& dialog) {
  const oncall::Schedule schedule = setup.schedule(name).value_or(oncall::Schedule());
  const bool is_colleague =
      std::ranges::contains(oncall::colleagues_in(schedule, setup.peer()), actor);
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
    if (fits && swap.is_open() &&
        (dialog.has_buttons || !std::ranges::contains(choices, swap.person, person)))
      choices.push_back({name, swap});
  }
  return choices;
}

OnCallAnswer ask_which_swap(FeatureContext& context, OnCall command,
                            const std::vector<SwapChoice>& choices) {
  const std::string verb = command.swap == OnCall::Swap::kAccept ? "Cover"
                           : command.swap == OnCall::Swap::kAsk  ? "Ask for"
                                                                 : "Withdraw";
  ReplyBuilder out;
  out.line("Which one?");
  std::size_t shown = 0;
  for (const SwapChoice& one : choices) {
    const std::string number = std::to_string(shown + 1);
    if (shown == kSwapsOfferedMax || !out.line(crdt::concat(number, ". ", mention(one.swap.person),
                                                            ": the shifts", one.time(context))))
      break;
    ++shown;
    command.schedule = one.schedule;
    out.offer({offer_on_call_choice(crdt::concat(verb, " no. ", number), command, one.id())});
  }
  if (shown < choices.size())
    out.last_line("… and " + std::to_string(choices.size() - shown) + " more in the console.");
  return {.reply = out.finish(), .refused = true};
}

}  // namespace

OnCallAnswer run_swap(FeatureContext& context, const OnCall& command,
                      const std::vector<std::string>& schedules, const std::string& actor,
                      const crdt::RequestId& request, const OnCallDialog& dialog) {
  if (!PersonId(actor).is_person())
    return refuse_on_call("Only people ask for cover and give it. Use `oncall give`.");
  oncall::OnCallSetup setup(context);
  std::vector<SwapChoice> choices;
  for (const std::string& name : schedules)
    std::ranges::move(swap_choices(context, setup, command, name, actor, dialog),
                      std::back_inserter(choices));
  if (!dialog.choice.empty())
    std::erase_if(choices, [&](const SwapChoice& one) { return one.id() != dialog.choice; });
  if (choices.empty()) {
    return refuse_on_call(command.swap == OnCall::Swap::kAsk
                              ? "You have no shift in the next ten weeks."
                              : "There is no such open request. Someone may have accepted it; "
                                "`oncall` shows who is on call.");
  }
  if (choices.size() > 1) return ask_which_swap(context, command, choices);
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
