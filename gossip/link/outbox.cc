#include "gossip/link/outbox.h"

#include <utility>
#include <variant>

#include "gossip/protocol/peer_limits.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

bool needs_reply(const Message& message) {
  if (const Swim* swim = std::get_if<Swim>(&message)) {
    return swim->kind == SwimKind::kProbe || swim->kind == SwimKind::kProbeFor;
  }
  return std::holds_alternative<Offer>(message) || std::holds_alternative<Expand>(message) ||
         std::holds_alternative<Want>(message) || std::holds_alternative<Ping>(message);
}

}  // namespace

std::size_t Outbox::add(const Message& message) {
  expects_reply_ = expects_reply_ || needs_reply(message);
  return messages_.emplace_back(encode(message)).size();
}

void Outbox::add_push(crdt::Bytes encoded) {
  expects_reply_ = true;
  messages_.push_back(std::move(encoded));
}

Outbox::Delayed Outbox::take_delayed(crdt::Instant now, std::chrono::milliseconds delay) {
  if (!delayed_.state_changed && !has_acknowledgements()) return {};
  if (!delayed_until_) delayed_until_ = now + delay;
  const bool may_wait =
      now < *delayed_until_ && delayed_.acknowledgements.size() < PeerLimits::kDelayedAcksMax;
  if (messages_.empty() && may_wait) return {};
  delayed_until_.reset();
  return std::exchange(delayed_, {});
}

Outbox::Batch Outbox::take() {
  Batch batch{{}, std::exchange(expects_reply_, false)};
  std::size_t count = 0;  // Messages in the last frame.
  for (crdt::Bytes& message : std::exchange(messages_, {})) {
    if (batch.frames.empty() || count == kMessagesMax ||
        batch.frames.back().size() + message.size() > kFrameBytesTarget) {
      batch.frames.push_back(std::move(message));
      count = 1;
    } else {
      batch.frames.back() += message;
      ++count;
    }
  }
  return batch;
}

}  // namespace gossip
