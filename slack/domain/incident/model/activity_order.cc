#include "slack/domain/incident/model/activity_order.h"

#include <algorithm>

#include "crdt/base/hash64.h"
#include "slack/domain/incident/model/legacy.h"

namespace slack::incident {

ActivityOrder::Request& ActivityOrder::state_of(const crdt::RequestId& request) {
  return requests_[request.high ^ crdt::mix64(request.low)];
}

void ActivityOrder::add(crdt::BytesView record) {
  if (!is_activity(record)) {
    const auto entry = decode_entry(record);
    if (!entry) return;
    const CausalOrder order{static_cast<std::uint64_t>(unix_seconds(entry->asked_at))};
    held_.emplace(std::pair(order, entry->request), crdt::Bytes(record));
  } else if (auto activity = decode_activity(record)) {
    std::uint32_t& first = state_of(activity->request).first_typed;
    first = std::min(first, static_cast<std::uint32_t>(unix_seconds(activity->time)));
    const std::pair key(activity->order, activity->request);
    held_.emplace(key, *std::move(activity));
  }
}

std::optional<Activity> ActivityOrder::take(std::uint64_t second) {
  while (!held_.empty() && (second == kNoLimit || held_.begin()->first.first.second < second)) {
    auto next = held_.extract(held_.begin());
    const auto& [order, id] = next.key();
    Request& request = state_of(id);
    const auto* entry = std::get_if<crdt::Bytes>(&next.mapped());
    if (request.taken && (entry != nullptr || handlings_ == Handlings::kFirst)) continue;
    if (entry != nullptr && request.first_typed <= order.second) continue;
    request.taken = true;
    if (entry != nullptr) return derive_activity(decode_entry(*entry).value());
    return std::get<Activity>(std::move(next.mapped()));
  }
  return std::nullopt;
}

}  // namespace slack::incident
