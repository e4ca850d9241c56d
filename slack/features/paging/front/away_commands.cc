#include "slack/features/paging/front/away_commands.h"

#include <algorithm>
#include <span>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/change/typed_time.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/features/paging/front/contact_api.h"
#include "slack/features/paging/front/duty_api.h"

namespace slack::paging {
namespace {

constexpr std::size_t kRepliedDutiesMax = 15;
constexpr std::size_t kRepliedAbsencesMax = 5;

// On 4 August, "2 aug to 16 aug" has begun, and "fri to mon" ends on the Monday after that Friday.
// A first day that is a weekday counts from `earliest`.
std::pair<std::chrono::sys_days, std::chrono::sys_days> days_of(const TimeAway& time,
                                                                std::chrono::sys_days today,
                                                                std::chrono::sys_days earliest) {
  using std::chrono::days;
  const DueDay& first = time.first;
  const DueDay& last = time.last;
  std::chrono::sys_days start =
      day_of(first, first.weekday ? earliest - days(1) + first.ahead : today);
  if (first == last) return {start, start};
  if (first.in_year && last.in_year) {
    const std::chrono::sys_days earlier = day_of(first, today - days(31));
    if (day_of(last, earlier) >= today && day_of(last, earlier) - earlier < days(183))
      start = earlier;
  }
  return {start, day_of(last, last.weekday || last.in_year ? start : today)};
}

Interval interval_of(const TimeAway& time, std::chrono::sys_days first, std::chrono::sys_days last,
                     Zone& zone, crdt::WallTime now) {
  using std::chrono::days;
  const LocalTime start(first.time_since_epoch() + time.from.value_or(std::chrono::minutes(0)));
  if (time.length.count() > 0) {
    const crdt::WallTime begins = time.from ? zone.instant(start) : now;
    return {begins, begins + time.length};
  }
  LocalTime end(last.time_since_epoch() + time.until.value_or(days(1)));
  if (first == last && end <= start) end += days(1);  // "10pm to 6am"
  if (time.day_count.count() > 0) end = start + time.day_count;
  return {zone.instant(start), zone.instant(end)};
}

struct DutyDesk {
  const OnCallScope& call;
  std::string user;
  OnCallSetup& setup = call.setup;
  crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(setup.peer().now);
  ReplyBuilder out{};

  static std::string span(crdt::WallTime start, crdt::WallTime end) {
    return " from " + local_time(start) + " until " + local_time(end);
  }

  void refuse(const crdt::Error& error) { out.line(capitalized(escape(error.message)) + '.'); }

  // A duty that ends at `horizon` may go on.
  std::string times_of_duty(const Duty& duty, crdt::WallTime horizon) {
    if (duty.kind == Duty::Kind::kStep) return "";
    const auto end = duty.end == horizon ? real_end_of(setup, duty) : duty.end;
    return end ? span(duty.start, *end) : " from " + local_time(duty.start);
  }

  void write_duties(const Duties& duties, crdt::WallTime horizon = crdt::WallTime::max()) {
    for (const Duty& duty : std::span(duties).first(std::min(duties.size(), kRepliedDutiesMax)))
      out.line("• " + capitalized(escape(duty_text(setup, duty))) + times_of_duty(duty, horizon));
    if (duties.size() > kRepliedDutiesMax)
      out.last_line("… and " + std::to_string(duties.size() - kRepliedDutiesMax) + " more.");
  }

  void list_duties() {
    const Duties duties = duties_of(setup, user, {now, now + kLookAhead});
    out.line(duties.empty() ? "You have no duty in the next ten weeks." : "Your next duties:");
    write_duties(duties, now + kLookAhead);
  }

  [[nodiscard]] std::vector<Absence> coming() const {
    std::vector<Absence> all = setup.absences(user);
    std::erase_if(all, [&](const Absence& one) { return one.end <= now; });
    return all;
  }

  void write_absence(const Absence& absence) {
    out.line("You are away" + span(absence.start, absence.end) + '.');
  }

  void offer_to_end(const Absence& absence) {
    if (!absence.is_in_entry)
      out.offer({offer_command(absence.start > now ? "Cancel it" : "I am back",
                               "away end " + absence.id)});
  }

  void list_absences() {
    const std::vector<Absence> all = coming();
    if (all.empty()) out.line("You have no absence. To add one, use `away 2 aug to 16 aug`.");
    for (const Absence& one : std::span(all).first(std::min(all.size(), kRepliedAbsencesMax))) {
      write_absence(one);
      offer_to_end(one);
    }
    if (all.size() > kRepliedAbsencesMax)
      out.last_line("The console has the rest, under On-call &gt; You.");
  }

  crdt::Result<std::vector<Absence>> absences_for(const std::vector<TimeAway>& times) {
    using std::chrono::days;
    Zone zone(users::home_zone(setup.people(), user), setup.peer().utc_offset);
    const std::chrono::sys_days today(
        std::chrono::floor<days>(zone.local_time(now)).time_since_epoch());
    std::chrono::sys_days earliest = today;  // In "monday and friday", Friday is the later day.
    std::vector<Absence> all;
    for (const TimeAway& time : times) {
      const auto [first, last] = days_of(time, today, earliest);
      // "16 aug to 9 aug" is more likely a slip than a year.
      if (time.last.in_year && last - first > days(300))
        return crdt::Error(
            "the last day seems to be before the first; for so long an absence, write dates such "
            "as 2027-08-16");
      if (time.first.in_year && first - today > days(300))
        return crdt::Error(
            "that day seems to be over; for next year, write dates such as 2027-08-16");
      const auto [start, end] = interval_of(time, first, last, zone, now);
      const auto absence = check_absence(call.context, user, {start, end, setup.peer().now});
      if (!absence) return absence.error();
      all.push_back(*absence);
      earliest = std::max(first, today);
    }
    return all;
  }

  void add(const std::vector<TimeAway>& times) {
    const auto all = absences_for(times);
    if (!all) return refuse(all.error());
    bool asks_for_cover = false;
    for (const Absence& absence : *all) {
      if (const auto added = add_absence(call.context, user, absence, user); !added)
        return refuse(added.error());
      write_absence(absence);
      const Duties duties = duties_during(setup, user, absence);
      out.line(duties.empty() ? "You have no duty in that time." : "Your duties in that time:");
      write_duties(duties);
      asks_for_cover |=
          !absence.is_in_entry &&
          std::ranges::count(duties, Duty::Kind::kStep, &Duty::kind) < std::ssize(duties);
      offer_to_end(absence);
    }
    if (asks_for_cover)
      out.last_line("I'm asking your colleagues for cover, and will tell you who takes it.");
    out.footer(
        "Without cover, the next person of the rotation takes your place. You are paged only if "
        "nobody else can be.");
  }

  void end(const std::string& id) {
    std::vector<Absence> all = coming();
    if (!id.empty()) std::erase_if(all, [&](const Absence& one) { return one.id != id; });
    if (all.size() != 1) {
      out.line(all.empty() ? "I ended no absence." : "Which one?");
      return list_absences();
    }
    if (const auto ended = end_absence(call.context, user, all.front(), user); !ended)
      return refuse(ended.error());
    out.line("You are no longer away" + span(all.front().start, all.front().end) +
             ". Colleagues keep the shifts that they have taken.");
  }
};

}  // namespace

Reply run_duty_command(const OnCallScope& call, const PagerCommand& command) {
  const auto admitted = admit_member(call);
  const auto user = admitted ? own_user(call, "me") : admitted.error();
  DutyDesk desk{call, user ? *user : ""};
  if (!user) {
    desk.refuse(crdt::Error(user.error().message));
  } else if (command.kind == PagerCommand::Kind::kShifts) {
    desk.list_duties();
  } else if (command.kind == PagerCommand::Kind::kEndAway) {
    desk.end(command.name);
  } else if (!command.away.empty()) {
    desk.add(command.away);
  } else {
    desk.list_absences();
  }
  return desk.out.finish();
}

}  // namespace slack::paging
