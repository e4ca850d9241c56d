#include "node/state/vitals.h"

#include <algorithm>

namespace node {

using std::chrono::milliseconds;

void SlackClock::take(const crdt::Now& now, crdt::WallTime stamp) {
  const auto is_it = [stamp](const Stamp& other) { return other.stamp == stamp; };
  if (std::any_of(stamps_.rbegin(), stamps_.rend(), is_it)) return;
  if (stamps_.size() == kStampsMax) stamps_.pop_front();
  stamps_.push_back({stamp, now.steady});
  std::erase_if(stamps_,
                [&](const Stamp& other) { return now.steady - other.heard > kStampAgeMax; });
  agreed_.reset();
  const auto own = Stamp{now.wall, now.steady}.less_steady();
  const auto is_better = [own](const Agreed& some, const Agreed& other) {
    if (some.stamps != other.stamps) return some.stamps > other.stamps;
    return std::chrono::abs(own - some.less_steady) < std::chrono::abs(own - other.less_steady);
  };
  for (const Stamp& least_late : stamps_) {
    const Agreed agreed = agreeing_with(least_late);
    if (!agreed_ || is_better(agreed, *agreed_)) agreed_ = agreed;
  }
}

SlackClock::Agreed SlackClock::agreeing_with(const Stamp& least_late) const {
  Agreed agreed{least_late.less_steady(), 0, least_late.heard};
  for (const Stamp& other : stamps_) {
    const auto later = agreed.less_steady - other.less_steady();
    if (later < later.zero() || later > kAgreeWithin) continue;
    ++agreed.stamps;
    agreed.heard_last = std::max(agreed.heard_last, other.heard);
  }
  return agreed;
}

std::optional<milliseconds> SlackClock::ahead(const crdt::Now& now) const {
  if (!agreed_ || now.steady - agreed_->heard_last > kKnownFor) return std::nullopt;
  const auto own = Stamp{now.wall, now.steady}.less_steady();
  return std::chrono::duration_cast<milliseconds>(own - agreed_->less_steady);
}

bool SlackClock::is_off(const crdt::Now& now, milliseconds most) const {
  const auto offset = ahead(now);
  if (!offset || agreed_->stamps < kAgreeMin) return false;
  if (*offset < -most) return true;
  return *offset > most && now.steady - agreed_->heard_last <= kLaggingAgeMax;
}

void LogHistory::take(crdt::Instant now, std::uint64_t head) {
  if (!marks_.empty()) {
    Mark& last = marks_.back();
    if (head == last.head) return;
    // What came within a second of a mark is told as if it had come with it.
    if (now - last.at < kMarkEvery) {
      last.head = head;
      return;
    }
  }
  marks_.push_back({now, head});
  if (marks_.size() <= kMarksMax) return;
  // Two become one: a row is told as older than it is, by what lay between them at most.
  std::deque<Mark> thinned;
  for (std::size_t i = 0; i < marks_.size(); i += 2) {
    thinned.push_back({marks_[i].at, marks_[std::min(i + 1, marks_.size() - 1)].head});
  }
  marks_ = std::move(thinned);
}

std::chrono::seconds LogHistory::age_beyond(std::uint64_t covered, crdt::Instant now) const {
  const auto found = std::find_if(marks_.begin(), marks_.end(),
                                  [&](const Mark& mark) { return mark.head > covered; });
  if (found == marks_.end()) return std::chrono::seconds(0);
  return std::chrono::duration_cast<std::chrono::seconds>(now - found->at);
}

}  // namespace node
