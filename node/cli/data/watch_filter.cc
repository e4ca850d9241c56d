#include "node/cli/data/watch_filter.h"

#include <utility>

#include "slack/base/json/json_reader.h"

namespace node::cli {

bool WatchFilter::admit(const nlohmann::json& data) {
  Key& key = keys_[slack::string_at(data, "key")];
  const nlohmann::json& vector = slack::child(data, "version_vector");
  bool advances = false;
  for (const auto& entry : vector.items()) {
    const nlohmann::json* known = slack::member(key.version_vector, entry.key());
    advances = advances || known == nullptr || *known < entry.value();
  }
  if (!advances) return false;
  key.version_vector = vector;
  const bool existed = std::exchange(key.exists, !slack::true_at(data, "deleted"));
  return existed || key.exists;
}

}  // namespace node::cli
