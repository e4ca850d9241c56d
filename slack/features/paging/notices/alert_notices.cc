#include "slack/features/paging/notices/alert_notices.h"

#include <algorithm>
#include <utility>

#include "slack/domain/oncall/duties.h"
#include "slack/domain/oncall/entries/zone.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

using DigestKind = DigestTopic::Kind;

// Alerts that change together, or are found after a start, then share a notice.
constexpr std::chrono::seconds kDigestGatherFor{1};
constexpr std::chrono::seconds kUnattendedPeriod = std::chrono::minutes(1);
constexpr std::chrono::seconds kPersonalPeriod = std::chrono::minutes(10);
constexpr int kPeriodsBeforeTimeoutMin = 4;  // From a reminder to the end of its acknowledgement.
constexpr std::chrono::hours kDaytimeFrom{9};
constexpr std::chrono::hours kDaytimeUntil{20};

std::string_view notice_kind_of(DigestKind kind) {
  if (kind == DigestKind::kReminder) return "reminder";
  return kind == DigestKind::kStaleList ? "stale" : "unattended";
}

std::chrono::seconds period_of(DigestKind kind, const Digest& digest) {
  if (kind == DigestKind::kStaleList) return kPersonalPeriod;
  if (kind != DigestKind::kReminder) return kUnattendedPeriod;
  const DigestEntry& any = digest.begin()->second.entries.at(0);
  const auto half = std::chrono::floor<std::chrono::seconds>(any.time - any.occasion.at);
  return std::clamp(half / kPeriodsBeforeTimeoutMin, kDigestGatherFor, kPersonalPeriod);
}

// A text or a call costs money, so a reminder uses one only if it is the last that someone without
// another contact hears of an alert.
Notice::Via route_of_digest(FeatureContext& context, const DigestTopic& topic,
                            const Digest& digest) {
  if (topic.kind == DigestKind::kAnnouncement) return Notice::Via::kChannel;
  const bool may_end_unnoticed = std::ranges::any_of(digest, [](const auto& part) {
    return std::ranges::contains(part.second.entries, alerts::SourceKind::kEvents,
                                 &DigestEntry::source);
  });
  return may_end_unnoticed && OnCallSetup(context).contacts_for_page(topic.to, true).empty()
             ? Notice::Via::kAllContacts
             : Notice::Via::kContacts;
}

// Returns the zone of the person's entry, of their Slack account, or of a schedule that has them.
std::string home_zone_of(FeatureContext& context, OnCallSetup& setup, const std::string& person) {
  std::string zone = users::zone_of(context, person);
  if (!zone.empty()) return zone;
  for (const std::string& name : schedules_naming(setup, person)) {
    if (const auto schedule = setup.schedule(name)) return schedule->zone;
  }
  return "UTC";
}

// Returns the occasion of the person's list for today, or nothing outside their daytime.
std::optional<Occasion> todays_list(FeatureContext& context, const std::string& person) {
  OnCallSetup setup(context);
  const Zone zone(home_zone_of(context, setup, person), setup.peer().utc_offset);
  const LocalTime local = zone.local_time(context.cluster_time());
  const auto day = std::chrono::floor<std::chrono::days>(local);
  if (local < day + kDaytimeFrom || local >= day + kDaytimeUntil) return std::nullopt;
  const crdt::WallTime date(day.time_since_epoch());
  return Occasion{date, crdt::request_id_of({"stale list", pack(date)})};
}

}  // namespace

AlertNotices::AlertNotices(AlertWatch& watch, Outboxes& outboxes, const Turns& turns)
    : context_(watch.context()),
      watch_(watch),
      outboxes_(outboxes),
      turns_(turns),
      queue_(context_, {.items_per_pass = 4, .rests = true}) {}

void AlertNotices::surveyed(const Home& home, const std::vector<AssessedAlert>& firing) {
  const alerts::AlertConfig* config = watch_.config();
  if (config == nullptr) return;
  Surveyed& known = homes_[home];
  for (const DigestTopic& topic : std::exchange(known.topics, {})) {
    digests_.at(topic).erase(home);
    if (digests_.at(topic).empty()) digests_.erase(topic);
  }
  known.unattended = unattended_among(firing, known.unattended, context_.cluster_time());
  for (auto& [topic, part] : sort_into_digests(context_, *config, home, firing, known.unattended)) {
    known.topics.insert(topic);
    digests_[topic][home] = std::move(part);
    if (!queue_.items().contains(topic))
      queue_.wait_until(topic, context_.now().steady + kDigestGatherFor);
  }
  known.stale_count = static_cast<std::size_t>(std::ranges::count_if(firing, is_stale_alert));
  if (known.topics.empty() && known.stale_count == 0) homes_.erase(home);
}

std::optional<crdt::Instant> AlertNotices::tick() {
  return queue_.run([this](const DigestTopic& topic) { examine(topic); });
}

std::size_t AlertNotices::stale_count() const {
  std::size_t count = 0;
  for (const auto& [id, home] : homes_) count += home.stale_count;
  return count;
}

void AlertNotices::examine(const DigestTopic& topic) {
  const auto digest = digests_.find(topic);
  // A peer that has just started may lack answers and receipts.
  if (digest == digests_.end() || !queue_.reached(topic, turns_.trusts_at({}))) return;
  const std::chrono::seconds period = period_of(topic.kind, digest->second);
  const crdt::WallTime now = context_.cluster_time();
  const crdt::WallTime start = now - now.time_since_epoch() % period;
  const std::string_view kind = notice_kind_of(topic.kind);
  const Notice notice{
      .kind = kind,
      .to = topic.to,
      .via = route_of_digest(context_, topic, digest->second),
      .occasion = {start, crdt::request_id_of({kind, topic.to, pack(start)})},
      .expires = start + 2 * period,
      .compose = [this, topic](const WasTold& was_told) { return compose(topic, was_told); }};
  if (queue_notice(context_, outboxes_, notice) || topic.kind == DigestKind::kStaleList)
    queue_.wait_until(topic, turns_.steady_time_of(start + period));
}

std::optional<NoticeContent> AlertNotices::compose(const DigestTopic& topic,
                                                   const WasTold& was_told) const {
  const auto digest = digests_.find(topic);
  if (digest == digests_.end()) return std::nullopt;
  const crdt::WallTime now = context_.cluster_time();
  if (topic.kind == DigestKind::kReminder) return compose_reminder(digest->second, was_told, now);
  if (topic.kind != DigestKind::kStaleList) return compose_unattended(digest->second, was_told);
  const auto today = todays_list(context_, topic.to);
  if (!today || was_told(*today)) return std::nullopt;
  NoticeContent content = compose_stale_list(digest->second, now);
  content.covers = {*today};
  return content;
}

}  // namespace slack::paging
