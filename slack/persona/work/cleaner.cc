#include "slack/persona/work/cleaner.h"

namespace slack::persona {
namespace {

// Lets an onboarding move a picture from one pair or user to another.
constexpr std::chrono::minutes kUnusedPictureGrace{1};
// The other side of a partition may still apply a persona, which would then stay for good.
constexpr std::chrono::hours kDisconnectWaitMax{1};

}  // namespace

void Cleaner::advance(const Turn& turn, bool told) {
  release_pictures(turn);
  const Mode mode = turn.user.mode;
  if (mode == Mode::kDisconnecting && !restored(turn, told)) return;
  disconnect_by_.erase(turn.account);
  if (mode != Mode::kDisconnecting && mode != Mode::kAbsent) return;
  if (turn.token && !(bench_.tokens.revoke(turn.account, turn.token->granted) &&
                      bench_.tokens.erase(turn.account))) {
    return bench_.agenda.wake_after(turn.account, kRepairWait);
  }
  // For an absent user, this removes what another peer wrote during the disconnection.
  bench_.store.update(turn.account, [](User& user) { user = {.claims = user.claims}; });
  if (mode == Mode::kDisconnecting) bench_.context.log({}, "disconnected " + turn.account.name());
}

bool Cleaner::restored(const Turn& turn, bool told) {
  if (!turn.token) return true;
  const crdt::Instant limit =
      disconnect_by_.try_emplace(turn.account, bench_.now() + kDisconnectWaitMax).first->second;
  if (!turn.plan.done() || turn.plan.awaits_echo || applier_.calling(turn.account)) return false;
  if (bench_.now() < limit && (!told || bench_.context.cluster().partitioned())) {
    bench_.agenda.wake_after(turn.account, kRepairWait);
    return false;
  }
  return turn.user.refusals.contains(kReadTopic) || applier_.refresh(turn);
}

void Cleaner::release_pictures(const Turn& turn) {
  const bool leaving = turn.user.mode == Mode::kAbsent || turn.user.mode == Mode::kDisconnecting;
  auto& known = release_at_[turn.account];
  std::map<std::string, crdt::Instant> waiting;
  for (const auto& [claim, hash] : turn.user.claims) {
    if (turn.user.uses_picture(hash)) continue;
    const crdt::Instant at =
        known.try_emplace(claim, bench_.now() + kUnusedPictureGrace).first->second;
    if (leaving || bench_.agenda.reached(turn.account, at)) {
      if (bench_.store.release(turn.account, claim, hash)) continue;
      bench_.agenda.wake_after(turn.account, kRepairWait);
    }
    waiting.emplace(claim, at);
  }
  known = std::move(waiting);
  if (known.empty()) release_at_.erase(turn.account);
}

}  // namespace slack::persona
