#include "node/replica/held_replies.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "crdt/base/injected_bugs.h"
#include "slack/base/json/exact_json.h"

namespace node {
namespace {

// The admin listener's connections that are not streams. Further replies are sent without waiting.
constexpr std::size_t kConcernedMax = 256;

}  // namespace

// A confirmation takes one round trip and the other peer's commit. Half a trip more is for jitter.
std::chrono::milliseconds HeldReplies::hold_max() const {
  if (core_.config.reply_hold_max) return *core_.config.reply_hold_max;
  const auto trip = std::chrono::floor<std::chrono::milliseconds>(
      core_.peer ? core_.peer->longest_round_trip() : std::chrono::microseconds(0));
  return std::min(kReplyHoldNear + trip * 3 / 2, kReplyHoldFar);
}

void HeldReplies::hold(crdt::Instant now, std::uint64_t row, HttpReply reply) {
  const crdt::Instant until = now + hold_max();
  // Keeps the deadlines in order when the limit has shrunk.
  for (auto earlier = held_.rbegin(); earlier != held_.rend() && earlier->until > until; ++earlier)
    earlier->until = until;
  held_.push_back({row, until, std::move(reply)});
}

void HeldReplies::send_after(std::uint64_t old_head, HttpReply reply) {
  const std::uint64_t head = core_.repository.head();
  if (head > old_head) return hold(core_.now.steady, head, std::move(reply));
  core_.effects.replies.push_back(std::move(reply));
}

void HeldReplies::hold_for(const WriteConcern& concern, std::uint64_t row, HttpReply reply,
                           nlohmann::json body) {
  const crdt::Instant now = core_.now.steady;
  const crdt::Instant until = concerned_.size() < kConcernedMax ? now + concern.timeout : now;
  if (core_.peer && concern.peers > 1) core_.peer->inquire(now, row);
  concerned_.push_back({{row, until, std::move(reply)}, concern, std::move(body)});
}

void HeldReplies::cancel(ExchangeId exchange) {
  std::erase_if(concerned_,
                [&](const Concerned& one) { return one.held.reply.exchange == exchange; });
  std::erase_if(held_, [&](const Held& held) { return held.reply.exchange == exchange; });
}

bool HeldReplies::release_one(crdt::Instant now, Concerned& one) {
  const std::vector<gossip::Holder> others = core_.peer->holders(one.held.seq);
  if (count_durable_peers(others) < one.concern.peers && one.held.until > now) {
    core_.peer->inquire(now, one.held.seq);
    return false;
  }
  one.body["wait"] = wait_report(one.concern, core_.config.name, others);
  one.held.reply.body = slack::exact_json_text(one.body);
  core_.effects.replies.push_back(std::move(one.held.reply));
  return true;
}

void HeldReplies::release(crdt::Instant now) {
  std::erase_if(concerned_, [&](Concerned& one) { return release_one(now, one); });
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
  std::optional<crdt::Instant> at;
  if (!held_.empty()) at = held_.front().until;
  for (const Concerned& one : concerned_) keep_earliest(at, one.held.until);
  return at;
}

}  // namespace node
