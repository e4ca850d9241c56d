#include "gossip/swim/prober.h"

#include <algorithm>
#include <utility>

namespace gossip {

using crdt::Instant;

void Prober::start(Instant now) {
  const std::uint64_t delay_ms = rng_.below(static_cast<std::uint64_t>(period_.count()));
  next_probe_at_ = now + std::chrono::milliseconds(delay_ms);
}

void Prober::remove(MemberId id) {
  round_trips_.forget(id);
  if (probe_ && probe_->target == id) probe_.reset();
}

void Prober::on_link_down(Instant now, MemberId id) {
  round_trips_.forget(id);
  if (probe_ && probe_->target == id && !probe_->proxies_asked) probe_->direct_deadline = now;
  // Only one end redials, and that may be the one that has died. The pause lets a redial succeed.
  if (!probe_ && order_.has_urgent()) {
    next_probe_at_ = std::min(next_probe_at_, now + scaled(period_ / 4));
  }
}

void Prober::on_ack(MemberId from, std::uint32_t number) {
  if (!probe_ || probe_->number != number) return;
  if (probe_->target != from && !probe_->proxies_asked) return;
  probe_.reset();
  adjust_health(-1);
}

void Prober::on_nack(Instant now, std::uint32_t number) {
  if (!probe_ || probe_->number != number || probe_->nacks == probe_->proxies) return;
  ++probe_->nacks;
  // No member is left that could still send a kAck.
  if (!probe_->direct && probe_->nacks == probe_->proxies) fail_probe(now);
}

void Prober::check_timeouts(Instant now) {
  if (!probe_) return;
  if (!probe_->proxies_asked && probe_->direct_deadline <= now) ask_proxies(now);
  if (probe_ && probe_->deadline <= now) fail_probe(now);
}

void Prober::probe_if_due(Instant now) {
  if (next_probe_at_ > now) return;
  next_probe_at_ = now + scaled(period_);
  begin_probe(now);
  // A probe with neither a link nor a proxy fails at once, so the next urgent one need not wait.
  while (!probe_ && order_.has_urgent()) begin_probe(now);
}

void Prober::postpone(crdt::SteadyClock::duration delay) {
  if (!probe_) return;
  probe_->direct_deadline += delay;
  probe_->deadline += delay;
}

Instant Prober::wake_at() const {
  if (!probe_) return next_probe_at_;
  return std::min(next_probe_at_,
                  probe_->proxies_asked ? probe_->deadline : probe_->direct_deadline);
}

void Prober::adjust_health(int change) {
  health_score_ = std::clamp(health_score_ + change, 0, kHealthScoreMax);
}

std::chrono::milliseconds Prober::period_for(MemberId target) const {
  const auto round_trip = round_trips_.of(target);
  if (!round_trip) return period_;
  return std::clamp(std::chrono::ceil<std::chrono::milliseconds>(3 * *round_trip), period_,
                    kDistantPeriodsMax * period_);
}

void Prober::send_probe(Instant now, MemberId target, std::uint32_t number) {
  round_trips_.on_probe(now, target, number);
  disseminator_.send_with_updates(target, disseminator_.message(SwimKind::kProbe, number));
}

void Prober::begin_probe(Instant now) {
  const std::optional<MemberId> target = order_.next();
  if (!target) return;
  const std::chrono::milliseconds period = period_for(*target);
  probe_ = Probe{*target, next_number(), now + scaled(period / 2), now + scaled(period),
                 table_.all().at(*target).linked};
  if (!probe_->direct) return ask_proxies(now);
  if (period > period_) next_probe_at_ = probe_->deadline;
  send_probe(now, *target, probe_->number);
}

void Prober::ask_proxies(Instant now) {
  probe_->proxies_asked = true;
  for (const MemberId proxy : table_.draw_linked(rng_, kProxies, probe_->target)) {
    Swim request = disseminator_.message(SwimKind::kProbeFor, probe_->number);
    request.target = probe_->target;
    disseminator_.send(proxy, std::move(request));
    ++probe_->proxies;
  }
  if (!probe_->direct && probe_->proxies == 0) fail_probe(now);
}

void Prober::fail_probe(Instant now) {
  const Probe failed = *std::exchange(probe_, std::nullopt);
  // If the proxies do not answer either, the problem is probably local.
  const std::size_t silent = failed.proxies - failed.nacks;
  adjust_health(failed.direct && failed.proxies == 0 ? 1 : static_cast<int>(silent));
  suspicions_.accuse(now, failed.target, /*certain=*/false);
}

}  // namespace gossip
