#include "slack/features/paging/notices/duty_record.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::string_view kDutyNewsPath = "news";
constexpr int kRenewalsPerRange = 8;

std::uint64_t seconds_since_epoch(crdt::WallTime time) {
  return static_cast<std::uint64_t>(time.time_since_epoch() / std::chrono::seconds(1));
}

std::vector<Interval> intervals_under(const DutyTimes& all, const std::string& key) {
  std::vector<Interval> intervals;
  const auto found = all.times.find(key);
  for (std::size_t i = 1; found != all.times.end() && i < found->second.size(); i += 2) {
    intervals.emplace_back(crdt::WallTime(std::chrono::seconds(found->second[i - 1])),
                           crdt::WallTime(std::chrono::seconds(found->second[i])));
  }
  return without_overlaps(std::move(intervals));
}

}  // namespace

DutyTimes duty_times(OnCallSetup& setup, const Duties& duties, Interval range) {
  constexpr std::size_t kBytesPerDuty = 10;
  constexpr std::size_t kBytesMax = crdt::kValueBytesMax - 1024;
  DutyTimes all{.until = range.second, .since = range.first};
  std::size_t bytes = 0;
  for (const Duty& duty : duties) {
    const std::string key =
        pack(Duty{duty.kind, first_name(setup.reader(), duty.family(), duty.entry), duty.step});
    bytes += kBytesPerDuty + (all.times.contains(key) ? 0 : key.size() + 3);
    if (bytes > kBytesMax) {
      all.until = std::min(all.until, duty.start);
      break;
    }
    all.times[key].push_back(seconds_since_epoch(duty.start));
    all.times[key].push_back(seconds_since_epoch(duty.end));
  }
  all.renew_at =
      range.first + std::max<crdt::WallClock::duration>(
                        (all.until - range.first) / kRenewalsPerRange, std::chrono::days(1));
  return all;
}

std::vector<DutyTimes> stored_duty_times(const crdt::Document& record, std::string_view path) {
  std::vector<DutyTimes> all;
  for (const crdt::Leaf& leaf : record.at(path)) all.push_back(unpack<DutyTimes>(leaf.value));
  return all;
}

Duties duties_beyond(OnCallSetup& setup, const DutyTimes& one, const DutyTimes& other,
                     crdt::WallTime now) {
  Duties duties;
  const crdt::WallTime until = std::min(one.until, other.until);
  // This peer's clock can be behind that of the one that has stored them.
  const crdt::WallTime since = std::max({now, one.since, other.since});
  if (until <= since) return duties;
  for (const auto& [key, times] : one.times) {
    auto duty = unpack<Duty>(key);
    duty.entry = present_name(setup.reader(), duty.family(), duty.entry);
    const auto own = common_times(intervals_under(one, key), {{since, until}});
    for (const Interval& part : times_without(own, intervals_under(other, key))) {
      std::tie(duty.start, duty.end) = part;
      if (duty.end == until) duty.end = {};
      duties.push_back(duty);
    }
  }
  return duties;
}

std::vector<DutyNews> stored_duty_news(const crdt::Document& record) {
  std::vector<DutyNews> all;
  crdt::for_each_below(record, kDutyNewsPath, [&](const auto& path, auto, std::string_view id) {
    all.emplace_back(unpack<DutyNews>(record.winner(path)->value)).id = id;
  });
  std::ranges::stable_sort(all, {}, &DutyNews::at);
  return all;
}

void write_duty_news(crdt::Edit& edit, const DutyNews& news) {
  for (const DutyNews& other : stored_duty_news(edit.document())) {
    if (other.at + kDutyNewsFor < news.at) edit.remove(crdt::child_path(kDutyNewsPath, other.id));
  }
  edit.write(crdt::child_path(kDutyNewsPath, to_string(crdt::request_id_of({pack(news)}))),
             pack(news));
}

}  // namespace slack::paging
