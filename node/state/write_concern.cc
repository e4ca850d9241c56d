#include "node/state/write_concern.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>

#include "crdt/base/duration.h"
#include "crdt/base/parse_integer.h"

namespace node {

crdt::Result<std::chrono::milliseconds> parse_timeout(const slack::Form& query,
                                                      std::chrono::milliseconds otherwise) {
  if (query.at("timeout").empty()) return otherwise;
  const auto time = crdt::parse_duration(query.at("timeout"));
  if (time && *time <= WriteConcern::kTimeoutMax) return *time;
  return crdt::Error("timeout must be a duration such as 500ms or 2s, up to 1m");
}

crdt::Result<WriteConcern> parse_write_concern(const slack::Form& query, std::size_t cluster) {
  WriteConcern concern;
  if (const std::string_view wait = query.at("wait"); !wait.empty()) {
    concern.requested = wait;
    const auto count = wait == "local" ? 1
                       : wait == "all" ? cluster
                                       : crdt::parse_integer<std::uint64_t>(wait).value_or(0);
    if (count == 0 || count > cluster) {
      return crdt::Error("wait must be local, all, or a number of peers from 1 to " +
                         std::to_string(cluster));
    }
    concern.peers = count;
  }
  const auto timeout = parse_timeout(query, concern.timeout);
  if (!timeout) return timeout.error();
  concern.timeout = *timeout;
  return concern;
}

std::size_t count_durable_peers(const std::vector<gossip::Holder>& others) {
  return 1 + static_cast<std::size_t>(std::count_if(
                 others.begin(), others.end(), [](const auto& other) { return other.durable; }));
}

nlohmann::json wait_report(const WriteConcern& concern, const std::string& self,
                           const std::vector<gossip::Holder>& others) {
  std::vector<std::string> durable = {self};
  std::vector<std::string> missing;
  for (const gossip::Holder& other : others)
    (other.durable ? durable : missing).push_back(other.name);
  std::ranges::sort(durable);
  std::ranges::sort(missing);
  return {{"for", concern.requested},
          {"satisfied", count_durable_peers(others) >= concern.peers},
          {"durable_on", std::move(durable)},
          {"not_on", std::move(missing)}};
}

}  // namespace node
