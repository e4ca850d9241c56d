#include "slack/features/alerts/front/intake_setup.h"

#include <algorithm>

namespace slack::alerts {

const Settings& IntakeSetup::settings() {
  const AlertConfig* config = config_.latest();
  return config == nullptr ? Settings::standard() : config->settings;
}

Allowance& IntakeSetup::allowance_of(const std::string& token, std::size_t per_hour) {
  const crdt::Instant now = context_.now().steady;
  const auto limit = static_cast<double>(per_hour);
  Bucket& bucket = buckets_[token];
  const std::chrono::duration<double, std::chrono::hours::period> hours = now - bucket.filled_at;
  const double left = bucket.allowance.left + hours.count() * limit;
  bucket = {{bucket.per_hour == per_hour ? std::min(left, limit) : limit}, now, per_hour};
  return bucket.allowance;
}

}  // namespace slack::alerts
