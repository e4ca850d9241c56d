#include "slack/features/paging/notices/schedule_ends.h"

#include <set>
#include <tuple>
#include <vector>

#include "crdt/document/path.h"
#include "slack/features/paging/notices/duty_news.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

struct ToldEnd {
  crdt::WallTime end{};
  crdt::WallTime told_at{};

  static auto fields(auto& self) { return std::tie(self.end, self.told_at); }
};

// Returns the time from which nobody is on call within kLookAhead, unless that has passed.
std::optional<crdt::WallTime> end_of_shifts(const Schedule& schedule, const PeerView& peer) {
  const std::vector<Shift> shifts =
      shifts_between(schedule.as_planned(), peer.utc_offset, peer.now, peer.now + kLookAhead);
  if (shifts.size() < 2 || !shifts.back().people.empty()) return std::nullopt;
  return shifts.back().start;
}

void tell_schedule_end(FeatureContext& context, Outboxes& outboxes, OnCallSetup& setup,
                       const std::string& name, const ToldEnd& told) {
  std::set<std::string> readers = people_answering_for(setup, {kScheduleKeys, name});
  for (std::string& user : setup.schedule(name).value_or(Schedule()).people())
    readers.insert(std::move(user));
  const std::string first = first_name(setup.reader(), kScheduleKeys, name);
  for (const std::string& reader : readers) {
    if (reader.empty() || setup.is_away(reader, told.told_at)) continue;
    const Addressee to(context, outboxes, reader);
    to.tell({"uncovered",
             {told.told_at, crdt::request_id_of({"end", first, pack(told), reader})},
             "A schedule runs out",
             crdt::concat("⚠️ The schedule ", to.bold(name), " runs out: nobody is on call from ",
                          to.time(told.end), ".\nAdd a rotation to it, or further shifts."),
             kDutyNewsFor,
             "/on-call?schedule=" + name});
  }
}

}  // namespace

ScheduleEnds::ScheduleEnds(FeatureContext& context, Outboxes& outboxes)
    : context_(context),
      outboxes_(outboxes),
      schedules_(context, {.items_per_pass = 4, .rests = true}) {}

void ScheduleEnds::examine_later(const std::string& schedule, crdt::WallClock::duration delay) {
  const auto rank = static_cast<std::int64_t>(context_.owner_rank(kPagingOwnerKey).index);
  schedules_.wait_until(schedule, context_.now().steady + delay + rank * work::kOwnerWait);
}

std::optional<crdt::Instant> ScheduleEnds::tick() {
  return schedules_.run([this](const std::string& name) { examine(name); });
}

void ScheduleEnds::examine(const std::string& name) {
  OnCallSetup setup(context_);
  if (present_name(setup.reader(), kScheduleKeys, name) != name) return;
  const crdt::WallTime now = setup.peer().now;
  const auto schedule = setup.schedule(name);
  const auto end = schedule ? end_of_shifts(*schedule, setup.peer()) : std::nullopt;
  const bool is_near = end && *end <= now + kUncoveredNoticeAhead;
  const std::string path = crdt::escape_part(first_name(setup.reader(), kScheduleKeys, name));
  ToldEnd told;
  const auto record = [&](crdt::Edit& edit) {
    const crdt::Leaf* stored = edit.document().winner(path);
    if (stored != nullptr && !is_near) edit.remove(path);
    if (stored != nullptr) told = unpack<ToldEnd>(stored->value);
    if (!is_near || told.end == *end) return;
    told = {*end, std::chrono::floor<std::chrono::seconds>(now)};
    edit.write(path, pack(told));
  };
  if (setup.incomplete() || !context_.owner_rank(kPagingOwnerKey).working ||
      !context_.update(documents::kScheduleEnds.key(), now, record))
    return examine_later(name, work::kOwnerWait);
  if (is_near) tell_schedule_end(context_, outboxes_, setup, name, told);
  if (end && !is_near) {
    examine_later(name, *end - kUncoveredNoticeAhead - now + std::chrono::seconds(1));
  } else if (schedule) {
    examine_later(name, kLookAhead / 2);
  }
}

}  // namespace slack::paging
