#include "node/replica/held_replies.h"

#include <utility>

#include "crdt/base/injected_bugs.h"

namespace node {

void HeldReplies::hold(crdt::Instant now, std::uint64_t row, HttpReply reply) {
  held_.push_back({row, now + core_.config.reply_hold_max, std::move(reply)});
}

void HeldReplies::send_after(std::uint64_t old_head, HttpReply reply) {
  const std::uint64_t head = core_.repository.head();
  if (head > old_head) return hold(core_.now.steady, head, std::move(reply));
  core_.effects.replies.push_back(std::move(reply));
}

void HeldReplies::cancel(ExchangeId exchange) {
  std::erase_if(held_, [&](const Held& held) { return held.reply.exchange == exchange; });
}

void HeldReplies::release(crdt::Instant now) {
  for (auto held = held_.begin(); held != held_.end();) {
    const bool waits = !crdt::injected(crdt::Bug::kReplyDoesNotWait);
    const bool awaited = waits && core_.peer->awaited(held->seq);
    if (awaited && held->until > now) {
      ++held;
      continue;
    }
    if (awaited) ++core_.counters.replies_before_every_peer_had_the_change;
    core_.effects.replies.push_back(std::move(held->reply));
    held = held_.erase(held);
  }
}

std::optional<crdt::Instant> HeldReplies::wake_at() const {
  return held_.empty() ? std::nullopt : std::optional(held_.front().until);
}

}  // namespace node
