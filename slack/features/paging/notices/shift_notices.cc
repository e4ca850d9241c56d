#include "slack/features/paging/notices/shift_notices.h"

#include <algorithm>

#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/entries/shifts.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::chrono::hours kShiftNoticeAhead{24};
constexpr std::chrono::hours kShiftAheadNewsFor{3};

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

  void tell_of_swap(const Swap& swap) const {
    const auto shifts = [&](const Addressee& to) {
      return " of " + to.bold(name) + to.span(swap.start, swap.end);
    };
    for (const std::string& user : swap.is_open() ? schedule.people() : People()) {
      if (user == swap.person || !setup.may_override(user, schedule)) continue;
      const Addressee to(context, outboxes, user);
      to.tell(
          {.kind = "swap",
           .occasion = {swap.asked_at, crdt::request_id_of({"swap", swap.id, user})},
           .title = "Can you take a shift?",
           .text = crdt::concat("🔁 ", mention(swap.person), " asks who can take their shifts",
                                shifts(to), ". To take them, ",
                                to.is_in_slack() ? crdt::concat("reply `oncall accept ", name, "`.")
                                                 : "open the console."),
           .console_path = "/on-call?schedule=" + name});
    }
    for (const Override& one : swap.acceptances) {
      const std::string& first = swap.acceptances.front().person;
      const bool is_first = &one == &swap.acceptances.front();
      if (!is_first && one.person == first) continue;
      const Addressee to(context, outboxes, is_first ? swap.person : one.person);
      to.tell({"swap",
               {added_at(one), crdt::request_id_of({"swapped", one.id, first})},
               "The shift has been taken",
               crdt::concat(mention(first),
                            is_first ? " has taken your shifts" : " was first to take the shifts",
                            shifts(to), is_first ? "." : ", so you are not on call for them.")});
    }
  }

  // One that begins at once makes a handoff, which has its own notice.
  void tell_of_override(const Override& one) const {
    if (one.by.empty() || one.start <= now || added_at(one) + PersonalNotice().news_for < now)
      return;
    Schedule without = schedule;
    std::erase_if(without.overrides, [&](const Override& other) { return other.id == one.id; });
    std::set<std::string> people{one.person, one.replaces};
    if (!one.adds && one.replaces.empty()) {
      const crdt::WallTime end = std::min<crdt::WallTime>(one.end, one.start + kLookAhead);
      for (const Shift& shift : shifts_between(without, setup.peer().utc_offset, one.start, end))
        people.insert(shift.people.begin(), shift.people.end());
    }
    for (const std::string& user : people) {
      if (user.empty() || user == one.by) continue;
      const Addressee to(context, outboxes, user);
      const std::string other = one.person.empty() ? "nobody" : mention(one.person);
      to.tell({"override",
               {added_at(one), crdt::request_id_of({"override", one.id, user})},
               "Your shifts have changed",
               crdt::concat(capitalized(alerts::party_text(one.by)), " has put ",
                            user == one.person ? "you" : other, " on call for ", to.bold(name),
                            to.span(one.start, one.end),
                            user == one.person ? "." : ", in your place.")});
    }
  }
};

}  // namespace

void announce_coming_shifts(FeatureContext& context, Outboxes& outboxes, OnCallSetup& setup,
                            const std::string& name, const Schedule& schedule) {
  const ShiftNews news{context, outboxes, setup, name, schedule};
  news.tell_ahead();
  std::set<std::string> accepted;
  const Swaps swaps(context, setup, name, schedule);
  for (const Swap& swap : swaps.all()) {
    news.tell_of_swap(swap);
    for (const Override& one : swap.acceptances) accepted.insert(one.id);
  }
  for (const Override& one : schedule.overrides) {
    if (!accepted.contains(one.id)) news.tell_of_override(one);
  }
}

}  // namespace slack::paging
