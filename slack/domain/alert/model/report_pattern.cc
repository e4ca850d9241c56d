#include "slack/domain/alert/model/report_pattern.h"

#include <algorithm>

#include <iterator>
#include <utility>
#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/model/alert.h"

namespace slack::alerts {
namespace {

using ChangeKind = ReportedChange::Kind;
using Millis = std::chrono::milliseconds;

constexpr int kRepeatsMissedMax = 3;
constexpr Millis kRepeatGapMin{800};  // A shorter gap is a second copy of the same report.
// The other replicas of Alertmanager send their copies at regular intervals too.
constexpr std::chrono::seconds kCopyGapMax{30};
constexpr std::uint32_t kCopiesMax = 2;
constexpr std::chrono::hours kEventRecursAfter{3};
constexpr std::chrono::hours kTextEndsAnswerEvery{1};
constexpr std::chrono::hours kGroupIntervalByDefault{4};  // Of Alertmanager and of Grafana.
constexpr std::chrono::days kLongSilence{2};  // Longer than between two runs of a daily job.
constexpr std::chrono::minutes kFormerMembersKeptFor{30};
constexpr std::size_t kFormerMembersMax = 200;
constexpr std::size_t kJoinedMembersMax = 50;

bool are_similar_gaps(std::int64_t one, std::int64_t other) {
  return 2 * std::max(one, other) <= 3 * std::min(one, other);
}

void learn_interval(ReportPattern& pattern, Millis gap) {
  if (gap < kRepeatGapMin) return;
  pattern.is_repeated = true;
  const std::int64_t longer = std::max<std::int64_t>(pattern.gap_ms, gap.count());
  pattern.equal_gaps = are_similar_gaps(pattern.gap_ms, gap.count()) ? pattern.equal_gaps + 1 : 1;
  pattern.gap_ms = gap.count();
  if (pattern.equal_gaps > (gap > kCopyGapMax ? 1 : kCopiesMax)) pattern.interval_ms = longer;
}

// A text that comes too soon to count is not remembered, so that its repeat counts later.
void note_event(ReportPattern& pattern, const ReportPattern& before, const ReportedChange& change) {
  const bool may_end_answer = change.arrived >= before.text_ended_answer_at + kTextEndsAnswerEvery;
  const bool is_new_text = change.text != before.text && may_end_answer;
  if (is_new_text && change.is_acknowledged) pattern.text_ended_answer_at = change.arrived;
  const bool recurs = is_new_text || change.arrived >= before.arrived + kEventRecursAfter;
  if (recurs || !change.is_acknowledged) pattern.text = change.text;
  if (recurs && !crdt::injected(crdt::Bug::kEventStaysAnswered)) pattern.recurred = change.arrived;
}

// Whether a key's report is about another failure, although no resolution has arrived.
// Returns whether one of the report's members is neither a present nor a recent one.
bool replace_members(ReportPattern& pattern, const ReportedChange& change) {
  if (pattern.member_left_at + kFormerMembersKeptFor < change.reported)
    pattern.former_members.clear();
  std::vector<std::uint32_t> known;
  std::ranges::set_union(pattern.members, pattern.former_members, std::back_inserter(known));
  if (!std::ranges::includes(change.members, pattern.members))
    pattern.member_left_at = change.reported;
  pattern.members = change.members;
  pattern.former_members.clear();
  std::ranges::set_difference(known, change.members, std::back_inserter(pattern.former_members));
  pattern.former_members.resize(std::min(pattern.former_members.size(), kFormerMembersMax));
  return !known.empty() && !std::ranges::includes(known, change.members);
}

// `paused_at` is the time since which the alert may not have been firing.
void begin_failure(ReportPattern& pattern, const ReportedChange& change, crdt::WallTime paused_at) {
  if (change.is_urgent && pattern.calmed_at != crdt::WallTime())
    paused_at = std::min(paused_at, std::exchange(pattern.calmed_at, {}));
  if (change.reported > paused_at + kReturnWithin) pattern.episode_began = change.reported;
  pattern.has_episodes = true;
  pattern.released_flaps = 0;
  pattern.fell_at = {};
  pattern.is_repeated = false;
  pattern.is_from_start = true;
  pattern.source = change.source;
  pattern.text = change.text;
}

void fail_anew(ReportPattern& pattern, const ReportedChange& change) {
  pattern.failed_anew = change.reported;
  pattern.joined.clear();
}

void add_joined(ReportPattern& pattern, const std::vector<std::uint32_t>& earlier,
                const ReportedChange& change) {
  if (pattern.joined.empty()) pattern.failed_before = pattern.failed_anew;
  pattern.failed_anew = change.reported;
  for (const std::uint32_t hash : change.members) {
    if (!std::ranges::binary_search(earlier, hash))
      pattern.joined.push_back({hash, change.reported});
  }
  if (change.kind == ChangeKind::kRise || pattern.joined.size() > kJoinedMembersMax)
    fail_anew(pattern, change);
}

// A report that lists no member does not say which have recovered.
void drop_joined(ReportPattern& pattern, const ReportedChange& change) {
  if (change.kind == ChangeKind::kFirst || change.members.empty()) pattern.joined.clear();
  if (pattern.joined.empty()) return;
  std::erase_if(pattern.joined, [&](const JoinedMember& one) {
    return !std::ranges::binary_search(change.members, one.hash);
  });
  pattern.failed_anew = pattern.joined.empty() ? pattern.failed_before : pattern.joined.back().at;
}

}  // namespace

ReportPattern ReportPattern::after(const ReportedChange& change) const {
  ReportPattern next = *this;
  next.arrived = std::max(arrived, change.arrived);
  if (source != SourceKind::kUnstated) next.source = change.source;
  if (next.source == SourceKind::kEvents && change.kind != ChangeKind::kFirst)
    note_event(next, *this, change);
  next.failing_since = std::max(failing_since, change.failing_since.value_or(failing_since));
  const bool widens = replace_members(next, change);
  drop_joined(next, change);
  if (change.kind == ChangeKind::kFirst) {
    begin_failure(next, change, change.resolved_at.value_or(arrived));
    // A sender that knows nothing of a closure keeps its interval.
    const auto gap = std::chrono::floor<Millis>(change.arrived - arrived);
    next.is_repeated = is_repeated && !change.resolved_at && are_similar_gaps(gap_ms, gap.count());
  } else if (crdt::injected(crdt::Bug::kNewFailureIsRepeat)) {
    return next;
  } else if (!change.is_grouped && has_lost_resolution(change.arrived, change.failing_since)) {
    begin_failure(next, change, arrived);
    fail_anew(next, change);
  } else if (widens || (!members.empty() && !std::ranges::includes(members, change.members))) {
    begin_failure(next, change, change.reported);
    add_joined(next, members, change);
  } else if (change.kind == ChangeKind::kRise) {
    // No answer covers a severity that the alert has not had, so only a return needs the mark.
    if (fell_at != crdt::WallTime()) fail_anew(next, change);
    begin_failure(next, change, change.reported);
  } else if (change.kind == ChangeKind::kFall) {
    next.fell_at = change.reported;
  } else if (change.kind == ChangeKind::kRepeat && members == change.members &&
             change.source == SourceKind::kRepeats && arrived != crdt::WallTime()) {
    learn_interval(next, std::chrono::floor<Millis>(change.arrived - arrived));
  }
  if (change.kind == ChangeKind::kRise) next.rose_at = change.reported;
  if (change.calms) next.calmed_at = change.reported;
  if (widens) next.widened = change.reported;
  if (next.source == SourceKind::kEvents || next.source == SourceKind::kOnce) next.interval_ms = 0;
  if ((change.is_grouped || next.source == SourceKind::kRepeats) && next.interval_ms == 0)
    next.interval_ms = Millis(kGroupIntervalByDefault).count();
  return next;
}

bool ReportPattern::has_lost_resolution(crdt::WallTime arrival,
                                        std::optional<crdt::WallTime> since) const {
  if (arrived == crdt::WallTime()) return false;
  if (since && failing_since != crdt::WallTime()) return *since > failing_since + kStartsDifferMax;
  return arrival > std::max<crdt::WallTime>(arrived + kLongSilence, stops_at().value_or(arrived));
}

// One longer gap may mean that the sender's interval has been changed. So may a failure that has
// not been repeated yet.
std::optional<crdt::WallTime> ReportPattern::stops_at() const {
  if (interval_ms == 0 || crdt::injected(crdt::Bug::kSenderNeverStops)) return std::nullopt;
  const Millis least = is_repeated ? Millis(gap_ms) : kGroupIntervalByDefault;
  return arrived + kRepeatsMissedMax * std::max(Millis(interval_ms), least);
}

}  // namespace slack::alerts
