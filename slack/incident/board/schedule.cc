#include "slack/incident/board/schedule.h"

namespace slack::incident {

void BoardSchedule::wait_until(const ChannelId& channel, crdt::Instant time) {
  std::optional<crdt::Instant>& current = waits_[channel].time;
  if (current && *current <= time) return;
  if (current) times_.erase({*current, channel});
  current = time;
  times_.emplace(time, channel);
}

void BoardSchedule::wait_in(const ChannelId& channel, const Lane& lane, crdt::Instant position) {
  if (waits_[channel].positions.emplace(lane, position).second) {
    lanes_[lane].emplace(position, channel);
  }
}

void BoardSchedule::cancel(const ChannelId& channel) {
  const auto entry = waits_.extract(channel);
  if (!entry) return;
  if (entry.mapped().time) times_.erase({*entry.mapped().time, channel});
  for (const auto& [lane, position] : entry.mapped().positions) {
    Queue& queue = lanes_.at(lane);
    queue.erase({position, channel});
    if (queue.empty()) lanes_.erase(lane);
  }
}

bool BoardSchedule::waits_in(const ChannelId& channel, const Lane& lane) const {
  const auto found = waits_.find(channel);
  return found != waits_.end() && found->second.positions.contains(lane);
}

std::vector<Lane> BoardSchedule::lanes() const {
  std::vector<Lane> lanes;
  for (const auto& [lane, queue] : lanes_) lanes.push_back(lane);
  return lanes;
}

std::optional<ChannelId> BoardSchedule::first_in(const Lane& lane) const {
  const auto found = lanes_.find(lane);
  if (found == lanes_.end()) return std::nullopt;
  return found->second.begin()->second;
}

std::optional<ChannelId> BoardSchedule::first_due(crdt::Instant now) const {
  if (times_.empty() || times_.begin()->first > now) return std::nullopt;
  return times_.begin()->second;
}

std::optional<crdt::Instant> BoardSchedule::next_time() const {
  if (times_.empty()) return std::nullopt;
  return times_.begin()->first;
}

}  // namespace slack::incident
