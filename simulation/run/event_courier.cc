#include "simulation/run/event_courier.h"

#include <memory>

#include "node/core/reply_header.h"
#include "simulation/check/persona_listing.h"
#include "slack/workspace/feature/outcome.h"

namespace simulation {

RandomStream& EventCourier::random_of(const std::string& user) {
  return random_.try_emplace(user, options_.seed, "events " + user).first->second;
}

void EventCourier::send(const slack::fake::OutgoingEvent& event,
                        const std::function<void()>& on_accepted) {
  RandomStream& random = random_of(event.user);
  const Parcel parcel{event, on_accepted};
  if (scheduler_.now() >= options_.length || !random.chance(options_.event_fault_percent, 100)) {
    return dispatch(parcel, 0us);
  }
  const CoveragePoint fault = random.pick(std::vector{
      CoveragePoint::kEventDelayed, CoveragePoint::kEventDuplicated, CoveragePoint::kEventLost});
  coverage_.reach(fault);
  if (fault == CoveragePoint::kEventDuplicated) dispatch(parcel, 0us);
  if (fault != CoveragePoint::kEventLost)
    dispatch(parcel, random.between(0s, random.chance(1, 2) ? 3s : 90s));
}

void EventCourier::dispatch(const Parcel& parcel, Duration delay) {
  ++open_;
  const Duration latency = 20ms + random_of(parcel.event.user).exponential(100ms);
  scheduler_.after(delay + latency, [this, parcel] { deliver(parcel); });
}

void EventCourier::deliver(const Parcel& parcel) {
  const NodeIndex node = random_of(parcel.event.user).below(options_.nodes);
  const auto connected = std::make_shared<bool>();
  if (parcel.on_accepted) {
    client_.list(node, [connected, user = parcel.event.user](const node::HttpReply& reply) {
      *connected = parse_listing(reply.body, {}).value_or(PersonaListing{})[user].connected();
    });
  }
  client_.post_event(node, parcel.event.body, parcel.attempt > 0,
                     [=, this](const node::HttpReply& reply) {
                       --open_;
                       if (reply.status != 200) return retry(parcel, reply);
                       if (*connected) parcel.on_accepted();
                     });
}

void EventCourier::retry(Parcel parcel, const node::HttpReply& reply) {
  if (node::reply_header(reply, "X-Slack-No-Retry") == "1")
    return coverage_.reach(CoveragePoint::kBothQueuesFull);
  if (reply.body == slack::kOverloadText) coverage_.reach(CoveragePoint::kQueueFull);
  if (++parcel.attempt == slack::fake::kAttemptsMax) return;
  coverage_.reach(CoveragePoint::kEventRetried);
  dispatch(parcel, slack::fake::pause_before(parcel.attempt));
}

}  // namespace simulation
