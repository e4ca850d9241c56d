#include "gossip/swim/probe_relay.h"

#include "crdt/base/deadline.h"

namespace gossip {

using crdt::Instant;

void ProbeRelay::on_request(Instant now, MemberId from, const Swim& message) {
  // The requester waits half a period, so a kNack at this deadline still reaches it in time.
  const Request request{from, message.number, message.target,
                        now + prober_.scaled(prober_.period_for(message.target) * 2 / 5)};
  const RemoteMember* target = table_.find(request.target);
  if (target == nullptr || !target->linked || requests_.size() >= kRequestsMax) {
    return reply(request, SwimKind::kNack);
  }
  const std::uint32_t number = prober_.next_number();
  requests_[number] = request;
  prober_.send_probe(now, request.target, number);
}

bool ProbeRelay::on_ack(MemberId from, std::uint32_t number) {
  const auto found = requests_.find(number);
  if (found == requests_.end()) return false;
  if (found->second.target == from) {
    reply(found->second, SwimKind::kAck);
    requests_.erase(found);
  }
  return true;
}

void ProbeRelay::tick(Instant now) {
  for (auto next = requests_.begin(); next != requests_.end();) {
    if (next->second.deadline > now) {
      ++next;
      continue;
    }
    const Request failed = next->second;
    next = requests_.erase(next);
    reply(failed, SwimKind::kNack);
    suspicions_.accuse(now, failed.target, /*certain=*/false);
  }
}

void ProbeRelay::postpone(crdt::SteadyClock::duration delay) {
  for (auto& [number, request] : requests_) request.deadline += delay;
}

std::optional<Instant> ProbeRelay::wake_at() const {
  std::optional<Instant> earliest;
  for (const auto& [number, request] : requests_) crdt::keep_earliest(earliest, request.deadline);
  return earliest;
}

void ProbeRelay::reply(const Request& request, SwimKind kind) {
  disseminator_.send(request.requester, disseminator_.message(kind, request.requester_number));
}

}  // namespace gossip
