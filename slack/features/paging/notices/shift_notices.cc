#include "slack/features/paging/notices/shift_notices.h"

#include <algorithm>
#include <span>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/entries/shifts.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::chrono::hours kShiftNoticeAhead{24};
constexpr std::chrono::hours kShiftAheadNewsFor{3};
constexpr std::size_t kAskedDutiesNamedMax = 5;

crdt::WallTime added_at(const Override& one) {
  return crdt::WallTime(std::chrono::microseconds(one.order));
}

struct ShiftNews {
  FeatureContext& context;
  Outboxes& outboxes;
  OnCallSetup& setup;
  const std::string& name;
  const Schedule& schedule;
  crdt::WallTime now = setup.peer().now;

  // Someone who is on call every night of a week hears only of the first.
  void tell_ahead() const {
    const crdt::WallTime last = now + kShiftNoticeAhead;
    std::set<std::string> busy;
    for (const Shift& shift :
         shifts_between(schedule, setup.peer().utc_offset, now - kShiftAheadNewsFor, last)) {
      for (const std::string& user : shift.people) {
        if (!busy.insert(user).second || shift.start < last - kShiftAheadNewsFor) continue;
        const std::string first = first_name(setup.reader(), kScheduleKeys, name);
        const Addressee to(context, outboxes, user);
        to.tell({"shift_ahead",
                 {shift.start - kShiftNoticeAhead,
                  crdt::request_id_of({"ahead", first, pack(shift.start), user})},
                 "Your shift begins in a day",
                 crdt::concat("Your next shift for ", to.bold(name), " begins at ",
                              to.time(shift.start), "."),
                 kShiftAheadNewsFor});
      }
    }
  }

  [[nodiscard]] bool is_away_throughout(const Duties& duties, const std::string& user) const {
    const std::vector<Interval> away = times_of(setup.absences(user));
    return !duties.empty() && std::ranges::all_of(duties, [&](const Duty& one) {
      return times_without({{one.start, one.end}}, away).empty();
    });
  }

  [[nodiscard]] std::string shifts(const Addressee& to, const Swap& swap) const {
    return " in " + to.bold(name) + to.span(swap.start, swap.end);
  }

  void ask_for_cover(const Swaps& swaps, const Swap& swap) const {
    const bool asks = swap.is_open() && now < swap.asked_at + PersonalNotice().news_for;
    const Duties duties = asks ? swaps.duties_in(swap) : Duties();
    for (const std::string& user : asks ? colleagues_in(schedule, setup.peer()) : People()) {
      if (user == swap.person || !setup.may_override(user, schedule) ||
          is_away_throughout(duties, user))
        continue;
      const Addressee to(context, outboxes, user);
      std::string text = crdt::concat(
          "🔁 ", mention(swap.person), swap.is_absence ? " is away, and" : "",
          " asks who can cover for them", shifts(to, swap), duties.empty() ? "." : ":");
      for (const Duty& duty :
           std::span(duties).first(std::min(duties.size(), kAskedDutiesNamedMax)))
        text += "\n• " + capitalized(escape(duty_text(setup, duty))) +
                to.span(duty.start, duty.end) + '.';
      if (duties.size() > kAskedDutiesNamedMax)
        text += "\n… and " + std::to_string(duties.size() - kAskedDutiesNamedMax) + " more.";
      text += to.is_in_slack() ? "\nTo take all of it, reply `oncall accept " + name + "`."
                               : "\nTo take all or part of it, open the console.";
      // An absence has the same id in each schedule, and when it is ended and entered again.
      const std::string id =
          swap.is_absence
              ? swap.id + first_name(setup.reader(), kScheduleKeys, name) + pack(swap.asked_at)
              : swap.id;
      to.tell({.kind = "swap",
               .occasion = {swap.asked_at, crdt::request_id_of({"swap", id, user})},
               .title = "Can you cover for a colleague?",
               .text = std::move(text),
               .console_path = "/on-call?schedule=" + name});
    }
  }

  // Someone who is present hears of their cover as a change of their duties.
  void tell_of_acceptances(const Swap& swap) const {
    if (swap.is_absence && !swap.is_open()) {
      const Override& cover = swap.acceptances.front();
      const Addressee to(context, outboxes, swap.person);
      to.tell({"swap",
               {added_at(cover), crdt::request_id_of({"covered", cover.id})},
               "You have cover",
               crdt::concat(mention(cover.person), " covers for you", shifts(to, swap), ".")});
    }
    for (const Override& one : swap.acceptances) {
      const std::string& first = swap.acceptances.front().person;
      if (one.person == first) continue;
      const Addressee to(context, outboxes, one.person);
      to.tell({"swap",
               {added_at(one), crdt::request_id_of({"swapped", one.id, first})},
               "The shift has been taken",
               crdt::concat(mention(first), " was first to take the shifts", shifts(to, swap),
                            ", so you are not on call for them.")});
    }
  }
};

}  // namespace

void announce_coming_shifts(FeatureContext& context, Outboxes& outboxes, OnCallSetup& setup,
                            const std::string& name, const Schedule& schedule) {
  const ShiftNews news{context, outboxes, setup, name, schedule};
  news.tell_ahead();
  const Swaps swaps(context, setup, name, schedule);
  for (const Swap& swap : swaps.all()) {
    news.ask_for_cover(swaps, swap);
    news.tell_of_acceptances(swap);
  }
}

}  // namespace slack::paging
