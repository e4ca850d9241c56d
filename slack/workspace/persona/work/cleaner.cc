#include "slack/workspace/persona/work/cleaner.h"

#include <algorithm>

namespace slack::persona {
namespace {

// Lets an onboarding move a picture from one pair or user to another.
constexpr std::chrono::minutes kUnusedPictureGrace{1};
// The other side of a partition may still apply a persona, which would then stay for good.
constexpr std::chrono::hours kDisconnectWaitMax{1};
constexpr std::chrono::seconds kLateCallMax{45};  // Slack may execute a call after its timeout.

// Whether the profile may need another write although the plan lists none.
bool is_unsettled(const PersonaTurn& turn, crdt::WallTime now) {
  const auto may_land = [&](const auto& entry) {
    return !entry.second.confirmed && !turn.plan.state.echoed.contains(entry.first) &&
           now < entry.second.after + kLateCallMax;
  };
  return std::ranges::any_of(turn.user.history.writes, may_land);
}

}  // namespace

void Cleaner::advance(const PersonaTurn& turn, bool told) {
  release_pictures(turn);
  const Mode mode = turn.user.mode;
  if (mode == Mode::kDisconnecting && !restored(turn, told)) return;
  departures_.erase(turn.account);
  if (mode != Mode::kDisconnecting && mode != Mode::kAbsent) return;
  // Also without a token here, because another peer may have rotated it. Revoked tokens are then
  // deleted in the background.
  if (mode == Mode::kDisconnecting &&
      !bench_.tokens.revoke(turn.account, turn.user.disconnection.time)) {
    return bench_.agenda.wake_after(turn.account, work::kRepairWait);
  }
  // For an absent user, this removes what another peer wrote during the disconnection.
  bench_.store.update(turn.account, [](User& user) { user.erase(); });
  if (mode == Mode::kDisconnecting) bench_.context.log({}, "disconnected " + turn.account.name());
}

bool Cleaner::restored(const PersonaTurn& turn, bool told) {
  if (!turn.user.disconnection.anyway && shows_persona(turn.user.history)) return false;
  if (!turn.token) return true;
  FeatureContext& context = bench_.context;
  const Departure started{context.log_head(), bench_.now() + kDisconnectWaitMax};
  const Departure departure = departures_.try_emplace(turn.account, started).first->second;
  if (!turn.plan.done() || turn.plan.awaits_echo || applier_.calling(turn.account)) return false;
  if (bench_.now() < departure.limit && (!told || is_unsettled(turn, context.slack_time()) ||
                                         !context.all_peers_hold(departure.row))) {
    bench_.agenda.wake_after(turn.account, work::kPollEvery);
    return false;
  }
  return turn.user.refusals.contains(kReadTopic) || applier_.refresh(turn);
}

void Cleaner::release_pictures(const PersonaTurn& turn) {
  const bool leaving = turn.user.mode == Mode::kAbsent || turn.user.mode == Mode::kDisconnecting;
  auto& known = release_at_[turn.account];
  std::map<std::string, crdt::Instant> waiting;
  for (const auto& [claim, hash] : turn.user.claims) {
    if (turn.user.uses_picture(hash)) continue;
    const crdt::Instant at =
        known.try_emplace(claim, bench_.now() + kUnusedPictureGrace).first->second;
    if (leaving || bench_.agenda.reached(turn.account, at)) {
      if (bench_.store.release(turn.account, claim, hash)) continue;
      bench_.agenda.wake_after(turn.account, work::kRepairWait);
    }
    waiting.emplace(claim, at);
  }
  known = std::move(waiting);
  if (known.empty()) release_at_.erase(turn.account);
}

}  // namespace slack::persona
