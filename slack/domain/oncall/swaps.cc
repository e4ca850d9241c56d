#include "slack/domain/oncall/swaps.h"

#include <algorithm>
#include <utility>

#include "crdt/document/path.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/runtime/feature/decisions.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kSwapsPath = "s";
constexpr std::size_t kSwapsMax = 100;
constexpr std::chrono::days kSwapLengthMax{90};
constexpr std::chrono::days kSwapEndsWithin{365};
constexpr std::chrono::days kCoverLookAhead{100};
constexpr const char* kSwapNotStored = "this peer could not store the change; try again";

Decision swap_decision(const Swap& swap, crdt::WallTime at, std::string text) {
  return {.at = at,
          .by = swap.person,
          .text = std::move(text),
          .parts = {swap.id},
          .detail = pack(ShiftDecision{swap.start, swap.end, "", swap.person})};
}

}  // namespace

std::vector<Swap> stored_swaps(const crdt::Document& document) {
  std::vector<Swap> swaps;
  crdt::for_each_below(document, kSwapsPath, [&](const auto& path, auto, std::string_view id) {
    swaps.emplace_back(unpack<Swap>(document.winner(path)->value)).id = id;
  });
  return swaps;
}

void erase_swaps_of(crdt::Edit& edit, const std::string& person) {
  for (const Swap& swap : stored_swaps(edit.document())) {
    if (swap.person == person) edit.remove(crdt::child_path(kSwapsPath, swap.id));
  }
}

Swaps::Swaps(FeatureContext& context, OnCallSetup& setup, std::string name,
             const Schedule& schedule)
    : context_(context),
      setup_(setup),
      name_(std::move(name)),
      schedule_(schedule),
      now_(std::chrono::floor<std::chrono::seconds>(setup.peer().now)) {
  const crdt::Document document =
      setup.people().reader().document(schedule_key(setup_.reader(), name_));
  for (Swap& swap : stored_swaps(document)) {
    if (swap.end <= now_) continue;
    swap.person = setup.people().id_of(swap.person);
    add_acceptances(swap);
    swaps_.push_back(std::move(swap));
  }
  for (const std::string& user : schedule.people()) {
    for (const Absence& absence : setup.absences(user)) {
      if (absence.end <= now_) continue;
      Swap swap{user, absence.start, absence.end, absence.asked_at, absence.id, {}, true};
      const bool needs_cover = !duties_in(swap).empty();
      if (!needs_cover) add_acceptances(swap);
      if (needs_cover || !swap.is_open()) swaps_.push_back(std::move(swap));
    }
  }
  std::ranges::stable_sort(swaps_, {}, &Swap::start);
}

void Swaps::add_acceptances(Swap& swap) const {
  for (const Override& one : schedule_.overrides) {
    if (one.id.starts_with(swap.id + '-') && one.end > now_) swap.acceptances.push_back(one);
  }
  std::ranges::sort(swap.acceptances, {}, &Override::rank);
}

const Swap* Swaps::find(const std::string& id) const {
  const auto found = std::ranges::find(swaps_, id, &Swap::id);
  return found == swaps_.end() ? nullptr : &*found;
}

Duties Swaps::duties_in(const Swap& swap) const {
  const crdt::WallTime start = std::max(swap.start, now_);
  const Interval range{start, std::min<crdt::WallTime>(swap.end, start + kCoverLookAhead)};
  Duties duties = swap.is_absence ? left_in_schedule(setup_, name_, schedule_, range)
                                  : duties_in_schedule(setup_, name_, schedule_, range);
  std::erase_if(duties, [&](const Duty& one) { return one.person != swap.person; });
  return duties;
}

bool Swaps::is_away_for(const Duties& duties, const std::string& colleague) const {
  const std::vector<Interval> away = times_of(setup_.absences(colleague));
  return std::ranges::any_of(
      duties, [&](const Duty& one) { return !common_times({{one.start, one.end}}, away).empty(); });
}

bool Swaps::is_on_call_for(const Duties& duties, const std::string& colleague) const {
  return std::ranges::all_of(duties, [&](const Duty& one) {
    if (one.kind != Duty::Kind::kBackup) return false;
    const auto own = shifts_of(colleague, schedule_, setup_.peer().utc_offset, one.start, one.end);
    return !own.empty() && own.front().start <= one.start && one.end <= own.front().end;
  });
}

crdt::Result<void> Swaps::ask(Swap swap) {
  if (find(swap.id) != nullptr) return {};
  swap.start = std::max(swap.start, now_);
  swap.asked_at = now_;
  if (swap.end <= swap.start)
    return crdt::Error("the end must be after the start, and in the future");
  if (swap.end - swap.start > kSwapLengthMax || swap.end > now_ + kSwapEndsWithin)
    return crdt::Error("a request for cover lasts at most 90 days, within the next year");
  if (duties_in(swap).empty()) return crdt::Error("you have no shift in that time");
  const auto overlaps = [&](const Swap& other) {
    return other.is_open() && !other.is_absence && other.person == swap.person &&
           other.start < swap.end && swap.start < other.end;
  };
  if (std::ranges::any_of(swaps_, overlaps)) {
    // The other request may have been withdrawn on another peer.
    Decision again = swap_decision(swap, setup_.peer().now, "asked for cover again");
    again.is_idle = true;
    context_.update(schedule_key(setup_.reader(), name_), now_,
                    [&](crdt::Edit& edit) { write_decision(edit, again); });
    return crdt::Error("you have already asked for that time");
  }
  if (std::cmp_greater_equal(std::ranges::count(swaps_, false, &Swap::is_absence), kSwapsMax))
    return crdt::Error("a schedule can have " + std::to_string(kSwapsMax) +
                       " requests for cover that have not ended");
  const bool is_stored =
      context_.update(schedule_key(setup_.reader(), name_), now_, [&](crdt::Edit& edit) {
        crdt::for_each_below(edit.document(), kSwapsPath,
                             [&](const auto& path, auto, std::string_view id) {
                               if (find(std::string(id)) == nullptr) edit.remove(path);
                             });
        edit.write(crdt::child_path(kSwapsPath, swap.id), pack(swap));
        write_decision(edit, swap_decision(swap, setup_.peer().now, "asked for cover"));
      });
  return is_stored ? crdt::Result<void>() : crdt::Error(kSwapNotStored);
}

crdt::Result<void> Swaps::accept(const Swap& swap, const std::string& colleague) {
  if (!swap.is_open()) {
    const std::string& first = swap.acceptances.front().person;
    return first == colleague ? crdt::Result<void>()
                              : crdt::Error(setup_.label(first) + " has already accepted it");
  }
  if (colleague == swap.person) return crdt::Error("a colleague must accept your own request");
  if (!setup_.may_override(colleague, schedule_))
    return crdt::Error("only people who are set up for on-call can take a shift");
  if (setup_.has_left(colleague))
    return crdt::Error(
        "you could not be paged; add a contact in the console first, under On-call > You");
  const Duties duties = duties_in(swap);
  if (duties.empty())
    return crdt::Error(setup_.label(swap.person) + " has no shift in that time any more");
  if (is_away_for(duties, colleague))
    return crdt::Error(
        "you are away for some of that time; take the rest in the console's schedule");
  if (is_on_call_for(duties, colleague))
    return crdt::Error("you are on call at that time, so someone else must be the backup");
  return add_override(
      context_, name_,
      {.person = colleague,
       .start = swap.start,
       .end = swap.end,
       .replaces = swap.person,
       .by = colleague,
       .id = crdt::concat(swap.id, "-", to_string(context_.unique_id()).substr(0, 8))});
}

crdt::Result<void> Swaps::withdraw(const Swap& swap) {
  if (!swap.is_open()) {
    return crdt::Error(setup_.label(swap.acceptances.front().person) +
                       " has already accepted it; end their override to take the shift back");
  }
  if (swap.is_absence) return crdt::Error("that request belongs to an absence; end the absence");
  const bool is_stored =
      context_.update(schedule_key(setup_.reader(), name_), now_, [&](crdt::Edit& edit) {
        edit.remove(crdt::child_path(kSwapsPath, swap.id));
        write_decision(edit,
                       swap_decision(swap, setup_.peer().now, "withdrew the request for cover"));
      });
  return is_stored ? crdt::Result<void>() : crdt::Error(kSwapNotStored);
}

}  // namespace slack::oncall
