#include "slack/domain/people/local_time.h"

#include "slack/domain/people/home_zone.h"

namespace slack::users {
namespace {

std::int64_t hour_of_day(crdt::WallTime time) {
  return std::chrono::floor<std::chrono::hours>(time.time_since_epoch()).count() % 24;
}

}  // namespace

crdt::WallTime start_of_week(crdt::WallTime time) {
  constexpr std::chrono::days kEpochAfterMonday{3};
  const auto since_monday = time.time_since_epoch() + kEpochAfterMonday;
  return crdt::WallTime(std::chrono::floor<std::chrono::weeks>(since_monday) - kEpochAfterMonday);
}

std::function<std::chrono::seconds(crdt::WallTime)> zone_offset(
    const FeatureContext& context, const std::string& zone,
    std::optional<std::chrono::seconds> current) {
  if (!current) current = context.utc_offset(zone, context.slack_time());
  if (!current) return {};
  return [&context, zone, fallback = *current](crdt::WallTime time) {
    return context.utc_offset(zone, time).value_or(fallback);
  };
}

std::string zone_of(FeatureContext& context, const std::string& user) {
  PeopleList people(context);
  return home_zone(people, user);
}

ReaderClock clock_in(const FeatureContext& context, const std::string& zone) {
  const crdt::WallTime now = context.cluster_time();
  const bool is_known = !zone.empty() && zone != "Etc/UTC" && context.utc_offset(zone, now);
  return is_known ? ReaderClock{now, zone_offset(context, zone), zone} : ReaderClock{now};
}

ReaderClock clock_of(FeatureContext& context, const std::string& user) {
  return clock_in(context, zone_of(context, user));
}

std::string zoned_text(const FeatureContext& context, const std::string& zone,
                       crdt::WallTime time) {
  return shown_time(time, clock_in(context, zone));
}

crdt::WallTime LocalClocks::local(const std::string& user, crdt::WallTime time) {
  const auto [zone, is_new] = zones_.try_emplace(user);
  if (is_new) zone->second = zone_of(context_, user);
  if (zone->second.empty()) return time;
  return time + context_.utc_offset(zone->second, time).value_or(std::chrono::seconds(0));
}

bool LocalClocks::is_night(const std::string& user, crdt::WallTime time) {
  const std::int64_t hour = hour_of_day(local(user, time));
  return hour >= kNightFrom.count() || hour < kNightUntil.count();
}

bool LocalClocks::is_working_time(const std::string& user, crdt::WallTime time) {
  const crdt::WallTime shown = local(user, time);
  const std::int64_t hour = hour_of_day(shown);
  return shown - start_of_week(shown) < std::chrono::days(5) && hour >= 9 && hour < 17;
}

}  // namespace slack::users
