// Figures about noise and pages. docs/guides/reports.md defines them.
#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/people/person_json.h"
#include "slack/features/history/query.h"

namespace slack::history {
namespace {

constexpr std::size_t kRankedMax = 20;
constexpr std::size_t kSelfEndingFiringsMin = 3;
constexpr std::chrono::minutes kSuggestedDelayMax{15};

// The firings of the alerts with one title and one service.
struct Noise {
  struct Span {
    std::uint64_t alert = 0;  // A hash.
    crdt::WallTime start;
    crdt::WallTime end;

    auto operator<=>(const Span&) const = default;
  };

  std::string alert;  // The latest.
  alerts::AlertHeading heading;
  std::uint64_t firings = 0;
  std::uint64_t pages = 0;
  bool ends_by_itself = true;
  std::vector<Span> spans;
};

struct PageLoad {
  std::uint64_t pages = 0;
  std::uint64_t at_night = 0;
};

// A delay keeps counting through a pause that is shorter than itself. REQUIRES sorted spans.
bool outlasts_all(std::chrono::minutes delay, const std::vector<Noise::Span>& spans) {
  Noise::Span joined;
  for (const Noise::Span& span : spans) {
    if (span.alert != joined.alert || span.start >= joined.end + delay) joined = span;
    joined.end = span.end;
    if (joined.end >= joined.start + delay) return false;
  }
  return true;
}

std::optional<std::chrono::minutes> sparing_delay(Noise& noise) {
  if (!noise.ends_by_itself || noise.pages == 0 || noise.spans.size() < kSelfEndingFiringsMin)
    return std::nullopt;
  std::ranges::sort(noise.spans);
  for (std::chrono::minutes delay{1}; delay <= kSuggestedDelayMax; ++delay) {
    if (outlasts_all(delay, noise.spans)) return delay;
  }
  return std::nullopt;
}

// Those that have paged most come first.
nlohmann::json ranking_of(std::vector<Noise*> all, bool has_delay) {
  const auto end = all.begin() + static_cast<std::ptrdiff_t>(std::min(all.size(), kRankedMax));
  std::partial_sort(all.begin(), end, all.end(), [](const Noise* a, const Noise* b) {
    return std::tie(a->pages, a->firings, a->alert, a->heading.title) >
           std::tie(b->pages, b->firings, b->alert, b->heading.title);
  });
  nlohmann::json rows = nlohmann::json::array();
  for (Noise* one : std::span(all.begin(), end)) {
    rows.push_back({{"alert", heading_json(one->alert, one->heading)},
                    {"firings", one->firings},
                    {"pages", one->pages}});
    if (has_delay) rows.back()["delay"] = std::to_string(sparing_delay(*one).value().count()) + 'm';
  }
  return rows;
}

class AlertInsights final : public FiringQuery {
 public:
  using FiringQuery::FiringQuery;

  nlohmann::json answer() override {
    std::vector<Noise*> all;
    std::vector<Noise*> self_ending;
    for (auto& [name, one] : noise_) {
      all.push_back(&one);
      if (sparing_delay(one)) self_ending.push_back(&one);
    }
    std::ranges::sort(to_acknowledge_);
    const auto percentile = [&](std::size_t percent) {
      const std::size_t rank = (to_acknowledge_.size() * percent + 99) / 100;
      return rank == 0 ? nlohmann::json() : nlohmann::json(to_acknowledge_[rank - 1]);
    };
    const crdt::WallTime kept_from =
        context.cluster_time() - oncall::OnCallSetup(context).safeguards().keep_ended;
    return {{"since", timestamp_text(std::max(since, kept_from))},
            {"firings", firings_},
            {"pages", counted_.size()},
            {"time_to_acknowledge",
             {{"firings", to_acknowledge_.size()},
              {"median_seconds", percentile(50)},
              {"p90_seconds", percentile(90)}}},
            {"noisiest", ranking_of(std::move(all), false)},
            {"self_ending", ranking_of(std::move(self_ending), true)},
            {"people", people()}};
  }

 private:
  bool add(FiringRow row) override {
    std::erase_if(row.paged,
                  [&](const PagedOne& one) { return one.is_quiet || !is_in_period(one.at); });
    if (!is_in_period(row.started) && row.paged.empty()) return true;
    Noise& noise = noise_[crdt::concat(row.heading.service, " ", row.heading.title)];
    noise.pages += row.paged.size();
    for (const PagedOne& one : row.paged) {
      if (!counted_.insert(one.id).second) continue;
      PageLoad& load = loads_[one.person];
      ++load.pages;
      load.at_night += clocks_.is_night(one.person, one.at) ? 1 : 0;
    }
    noise.ends_by_itself &= !row.was_worked_on && row.count == 1 &&
                            (!row.ended || row.ended_by == alerts::kEndedBySender);
    if (noise.ends_by_itself)
      noise.spans.push_back(
          {alerts::history_id({row.alert}), row.started, row.ended.value_or(now_)});
    if (is_in_period(row.started)) {
      firings_ += row.count;
      noise.firings += row.count;
      if (row.acknowledged_after) to_acknowledge_.push_back(row.acknowledged_after->count());
    }
    if (noise.alert.empty()) {
      noise.alert = std::move(row.alert);
      noise.heading = std::move(row.heading);
    }
    return true;
  }

  nlohmann::json people() {
    std::vector<std::pair<std::string, PageLoad>> ordered(loads_.begin(), loads_.end());
    std::ranges::stable_sort(ordered, std::greater(), [](const auto& one) {
      return std::pair(one.second.at_night, one.second.pages);
    });
    users::NameCache names(context);
    nlohmann::json rows = nlohmann::json::array();
    for (const auto& [person, load] : ordered)
      rows.push_back({{"person", users::person_json(person, names)},
                      {"pages", load.pages},
                      {"at_night", load.at_night}});
    return rows;
  }

  crdt::WallTime now_ = context.cluster_time();
  users::LocalClocks clocks_{context};
  std::uint64_t firings_ = 0;
  std::map<std::string, Noise> noise_;
  std::set<std::uint64_t> counted_;  // A page can have several alerts.
  std::map<std::string, PageLoad> loads_;
  std::vector<std::int64_t> to_acknowledge_;  // In seconds.
};

}  // namespace

std::unique_ptr<FiringQuery> make_insights(FeatureContext& context, const Caller& caller) {
  return std::make_unique<AlertInsights>(context, caller);
}

}  // namespace slack::history
