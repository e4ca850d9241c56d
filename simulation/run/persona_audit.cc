#include "simulation/run/persona_audit.h"

#include <memory>

#include "simulation/check/persona_stores.h"

namespace simulation {
namespace {

constexpr Duration kAuditPoll = 10s;
// A call that was lost on the way can still change a profile within this time.
constexpr Duration kAuditStable = ApiNetwork::kDoneWithin;
// Slack retries an event for six minutes. A lost one then takes a sweep and a few backoffs.
constexpr Duration kAuditStageMax = 15min;
// A disconnection waits this long for an unreachable member. One stays for good if its machine was
// reused and the only store that held its removal was lost.
constexpr Duration kAbsentMemberWait = 1h;

}  // namespace

void PersonaAudit::run() {
  if (workload_.members().empty()) return;
  settle(Check::kProfileMatchesEmoji);
  for (const auto& [id, member] : workload_.members()) {
    if (listing_[id].state == "pending" || member.token_lost) act(PersonaAction::kConsent, id);
    if (listing_[id].pairs.contains("default")) act(PersonaAction::kRemove, id, "default");
    act(PersonaAction::kStatus, id);
  }
  reconnected_ = true;
  settle(Check::kOwnProfileIsRestored);
  for (const auto& [id, member] : workload_.members()) act(PersonaAction::kDisconnect, id);
  all_disconnected_ = true;
  settle(Check::kDisconnectionRestoresProfile);
}

void PersonaAudit::act(PersonaAction action, const std::string& user, const std::string& emoji) {
  if (verdict_.failure()) return;
  workload_.perform({action, scheduler_.now(), user, 0, emoji});
  pass_(2s);
}

void PersonaAudit::check_disk(NodeIndex node) {
  if (workload_.members().empty()) return;
  const auto& issued = cluster_.api().slack().oauth().issued();
  coverage_.ran(Check::kTokensAreEncrypted, issued.size());
  const std::string token = token_in_clear(cluster_.machine(node).disk().contents(), issued);
  if (token.empty()) return;
  verdict_.fail({Check::kTokensAreEncrypted, token + " on " + letter_of(node), scheduler_.now()});
}

void PersonaAudit::settle(Check profile_check) {
  const Time deadline = scheduler_.now() + kAuditStageMax;
  Time last_wrong = scheduler_.now();
  while (!verdict_.failure()) {
    std::optional<Failure> failure = inspect(profile_check);
    if (!failure && scheduler_.now() <= last_wrong + kAuditStable) continue;
    if (!failure) failure = inspect_store();
    if (!failure) break;
    failure->at = last_wrong = scheduler_.now();
    const bool may_wait =
        cluster_.options().members > 0 && failure->check == Check::kDisconnectionsEnd;
    if (last_wrong > deadline + (may_wait ? kAbsentMemberWait : 0s)) verdict_.fail(*failure);
  }
  coverage_.add(std::exchange(last_poll_, {}));
  for (NodeIndex node = 0; node < cluster_.size(); ++node) check_disk(node);
}

// One node is enough, because the run later checks that all stores are equal.
std::optional<Failure> PersonaAudit::inspect(Check profile_check) {
  const auto body = std::make_shared<std::string>();
  workload_.client().list(0, [body](const node::HttpReply& reply) { *body = reply.body; });
  pass_(kAuditPoll);
  last_poll_ = {};
  last_poll_.ran(Check::kPersonasAreListed);
  auto listing = parse_listing(*body, workload_.labels());
  if (!listing) return Failure{Check::kPersonasAreListed, *body};
  listing_ = std::move(*listing);
  for (const auto& [id, member] : workload_.members()) {
    auto failure = inspect_user(id, profile_check);
    if (!failure) continue;
    failure->detail.insert(0, id + ' ');
    return failure;
  }
  last_poll_.ran(Check::kProfilesSettle);
  if (workload_.idle()) return std::nullopt;
  return Failure{Check::kProfilesSettle, "events are still being delivered"};
}

std::optional<Failure> PersonaAudit::inspect_user(const std::string& id, Check profile_check) {
  const PersonaWorkload::Member& member = workload_.members().at(id);
  const ListedUser& user = listing_[id];
  if (!user.state.empty()) last_poll_.ran(Check::kPersonaQueuesDrain);
  if (!user.queue.empty())
    return Failure{Check::kPersonaQueuesDrain, "is in the queue " + user.queue};
  // Muster cannot change this profile until the user consents again, in the next stage.
  const bool waits = user.state == "pending" || user.state == "disconnecting";
  if (waits && member.token_lost && !reconnected_) {
    if (user.state == "disconnecting") last_poll_.excused(Check::kDisconnectionsEnd);
    last_poll_.excused(Check::kPersonaSettingsAreKept);
    last_poll_.excused(profile_check);
    return std::nullopt;
  }
  if (all_disconnected_) last_poll_.ran(Check::kDisconnectionsEnd);
  if (user.state == "disconnecting" || (all_disconnected_ && !user.state.empty())) {
    return Failure{Check::kDisconnectionsEnd, "is " + user.state};
  }
  for (const auto& [emoji, pair] : user.pairs) {
    if (!pair.look[1].empty()) listed_pictures_.insert(pair.look[1]);
    if (!pair.look[1].empty() || pair.picture_state == "failed")
      last_poll_.ran(Check::kPictureImportsEnd);
    if (pair.picture_state != "fetching") continue;
    return Failure{Check::kPictureImportsEnd, "waits for " + emoji};
  }
  const auto count = [&](Check check, bool excused) {
    excused ? last_poll_.excused(check) : last_poll_.ran(check);
  };
  std::string wrong = member.settings.wrong(user);
  count(Check::kPersonaSettingsAreKept, wrong.empty() && member.settings.needs_excuse(user));
  if (!wrong.empty()) return Failure{Check::kPersonaSettingsAreKept, wrong};
  const std::string& status = cluster_.api().slack().users().at(id).emoji;
  wrong = member.profile.wrong(user, status);
  count(profile_check, wrong.empty() && member.profile.needs_excuse(user, status));
  if (wrong.empty()) return std::nullopt;
  return Failure{profile_check, wrong + " while " + (user.state.empty() ? "absent" : user.state)};
}

std::optional<Failure> PersonaAudit::inspect_store() {
  const StoreView view = view_of(cluster_.machine(cluster_.placement().route(0)).store());
  const PictureLabels claimed = claimed_pictures(view, workload_.labels());
  last_poll_.ran(Check::kPictureInUseIsKept, claimed.size());
  for (const auto& [hash, label] : workload_.labels()) {
    if (listed_pictures_.contains(label) && !claimed.contains(hash))
      last_poll_.ran(Check::kUnusedPicturesAreDeleted);
  }
  if (all_disconnected_)
    last_poll_.ran(Check::kDisconnectionDeletesData, workload_.members().size());
  const std::string lost = claimed_picture_without_bytes(view, workload_.labels());
  if (!lost.empty()) return Failure{Check::kPictureInUseIsKept, lost};
  const std::string picture = unreferenced_picture(view, workload_.labels());
  if (!picture.empty()) return Failure{Check::kUnusedPicturesAreDeleted, picture};
  const std::string left = all_disconnected_ ? remaining_user_data(view) : "";
  if (left.empty()) return std::nullopt;
  return Failure{Check::kDisconnectionDeletesData, left};
}

}  // namespace simulation
