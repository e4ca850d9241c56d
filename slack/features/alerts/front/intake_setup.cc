#include "slack/features/alerts/front/intake_setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

#include <algorithm>
#include <utility>

namespace slack::alerts {

const Settings& IntakeSetup::settings() {
  const AlertConfig* config = latest_config(context_);
  return config == nullptr ? Settings::standard() : config->settings;
}

const Sources& IntakeSetup::sources() {
  const std::uint64_t generation = config_generation(context_);
  if (std::exchange(sources_generation_, generation) == generation && sources_.corrupt.empty())
    return sources_;
  sources_ = {};
  const std::string prefix = documents::kShared.key(kSourceKeys);
  for (const std::string& key : context_.document_keys(prefix, {}, SIZE_MAX)) {
    const auto document = context_.copy_of(key);
    if (!document) {
      sources_.corrupt.insert(key.substr(prefix.size()));
    } else if (auto mapping = parse_stored(config_value(*document), read_mapping)) {
      sources_.declared.emplace(key.substr(prefix.size()), *std::move(mapping));
    }
  }
  return sources_;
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
