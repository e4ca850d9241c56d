#include "simulation/cluster/webhook_receiver.h"

#include <utility>

#include "crdt/base/hash64.h"

namespace simulation {

std::optional<Duration> WebhookReceiver::blocked_for(std::size_t sender,
                                                     const slack::HttpCall& call) const {
  RandomStream route(seed_, "webhook route", crdt::hash64(call.url));
  if (nodes_ < 2 || route.below(2 * nodes_) != sender) return std::nullopt;
  return route.chance(1, 2) ? Duration(call.timeout) : Duration(2ms);
}

void WebhookReceiver::post(std::size_t sender, node::PostCall call,
                           std::function<void(node::PostAnswer)> on_answer) {
  const Time now = scheduler_.now();
  const std::uint64_t roll = now < faults_until_ ? random_.below(100) : 100;
  if (roll == 0) down_until_ = now + random_.between(5s, 40s);
  slack::HttpResult result{204};
  Duration delay = random_.between(2ms, 80ms);
  const std::optional<Duration> blocked = blocked_for(sender, call.request);
  const bool down = blocked || now < down_until_;
  const bool lost = !down && (roll == 1 || roll == 2);  // After the endpoint has processed it.
  if (down) {
    result = {.error = "connection refused"};
    delay = blocked.value_or(delay);
  } else if (lost) {
    result = {.error = "no answer in time"};
    delay = call.request.timeout;
  } else if (roll == 3) {
    result = {429, 3s};
  } else if (roll < 12) {
    result = {500};
  }
  requests_.push_back({std::move(call.request.url), call.request.headers.at(0).second,
                       std::move(call.request.body), lost || result.status == 204,
                       result.status != 0, now});
  scheduler_.after(delay, [answer = node::PostAnswer{call.call, std::move(result)},
                           on_answer = std::move(on_answer)] { on_answer(answer); });
}

}  // namespace simulation
