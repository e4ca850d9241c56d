#include "slack/features/paging/send/metrics.h"

namespace slack::paging {
namespace {

// The rule MusterPagesSlow reads the bucket of 60 seconds.
constexpr int kPageDelayBoundsMs[] = {100,    250,    500,    1'000,   2'500,  5'000,
                                      10'000, 30'000, 60'000, 300'000, 900'000};

}  // namespace

PageMetrics::PageMetrics() {
  for (const Provider& provider : providers()) {
    for (LabelledCounter* counter : {&sent_, &failed_, &delivered_, &undelivered_})
      counter->counts[provider.name] = 0;
  }
  for (const int bound : kPageDelayBoundsMs) delay_.buckets[std::chrono::milliseconds(bound)] = 0;
}

void PageMetrics::count(const Provider& provider, const SendResult& result,
                        std::chrono::microseconds delay) {
  ++(result.error.empty() ? sent_ : failed_).counts[provider.name];
  if (result.error.empty()) delay_.observe(std::chrono::ceil<std::chrono::milliseconds>(delay));
}

void PageMetrics::count_report(const Provider& provider, DeliveryState state) {
  if (state == DeliveryState::kDelivered) ++delivered_.counts[provider.name];
  if (state == DeliveryState::kFailed) ++undelivered_.counts[provider.name];
}

void PageMetrics::add_to(Backlog& backlog) const {
  backlog.counters.insert(backlog.counters.end(), {sent_, failed_, delivered_, undelivered_});
  backlog.histograms.push_back(delay_);
}

}  // namespace slack::paging
