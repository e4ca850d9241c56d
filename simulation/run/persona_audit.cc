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
constexpr const char* kDisconnectionEnds = "every disconnection ends";

}  // namespace

void PersonaAudit::run() {
  if (workload_.members().empty()) return;
  settle("after healing every profile matches its last emoji");
  for (const auto& [id, member] : workload_.members()) {
    if (listing_[id].state == "pending" || member.token_lost) act(PersonaAction::kConsent, id);
    if (listing_[id].pairs.contains("default")) act(PersonaAction::kRemove, id, "default");
    act(PersonaAction::kStatus, id);
  }
  reconnected_ = true;
  settle("without a status every user has their own name and photo");
  for (const auto& [id, member] : workload_.members()) act(PersonaAction::kDisconnect, id);
  all_disconnected_ = true;
  settle("disconnecting leaves the user's own name and photo");
}

void PersonaAudit::act(PersonaAction action, const std::string& user, const std::string& emoji) {
  if (verdict_.failure()) return;
  workload_.perform({action, scheduler_.now(), user, 0, emoji});
  pass_(2s);
}

void PersonaAudit::check_disk(NodeIndex node) {
  if (workload_.members().empty()) return;
  const std::string token = token_in_clear(cluster_.machine(node).disk().contents(),
                                           cluster_.api().slack().oauth().issued());
  if (token.empty()) return;
  verdict_.fail({"safety", "no token is stored in clear", token + " on " + letter_of(node),
                 scheduler_.now()});
}

void PersonaAudit::settle(const char* property) {
  const Time deadline = scheduler_.now() + kAuditStageMax;
  Time last_wrong = scheduler_.now();
  while (!verdict_.failure()) {
    std::optional<Failure> failure = inspect(property);
    if (!failure && scheduler_.now() <= last_wrong + kAuditStable) continue;
    if (!failure) failure = inspect_store();
    if (!failure) break;
    failure->at = last_wrong = scheduler_.now();
    const bool may_wait = cluster_.options().members > 0 && failure->property == kDisconnectionEnds;
    if (last_wrong > deadline + (may_wait ? kAbsentMemberWait : 0s)) verdict_.fail(*failure);
  }
  for (NodeIndex node = 0; node < cluster_.size(); ++node) check_disk(node);
}

// One node is enough, because the run later checks that all stores are equal.
std::optional<Failure> PersonaAudit::inspect(const char* property) {
  const auto body = std::make_shared<std::string>();
  workload_.client().list(0, [body](const node::HttpReply& reply) { *body = reply.body; });
  pass_(kAuditPoll);
  auto listing = parse_listing(*body, workload_.labels());
  if (!listing) return Failure{"liveness", "personas can be listed", *body};
  listing_ = std::move(*listing);
  for (const auto& [id, member] : workload_.members()) {
    auto failure = inspect_user(id, property);
    if (!failure) continue;
    failure->detail.insert(0, id + ' ');
    return failure;
  }
  if (workload_.idle()) return std::nullopt;
  return Failure{"liveness", "profiles stop changing", "events are still being delivered"};
}

std::optional<Failure> PersonaAudit::inspect_user(const std::string& id, const char* property) {
  const PersonaWorkload::Member& member = workload_.members().at(id);
  const ListedUser& user = listing_[id];
  if (!user.queue.empty())
    return Failure{"liveness", "persona queues drain", "is in the queue " + user.queue};
  // Muster cannot change this profile until the user consents again, in the next stage.
  const bool waits = user.state == "pending" || user.state == "disconnecting";
  if (waits && member.token_lost && !reconnected_) return std::nullopt;
  if (user.state == "disconnecting" || (all_disconnected_ && !user.state.empty())) {
    return Failure{"liveness", kDisconnectionEnds, "is " + user.state};
  }
  for (const auto& [emoji, pair] : user.pairs) {
    if (pair.picture_state != "fetching") continue;
    return Failure{"liveness", "every picture import ends", "waits for " + emoji};
  }
  std::string wrong = member.settings.wrong(user);
  if (!wrong.empty()) return Failure{"safety", "confirmed persona settings are kept", wrong};
  wrong = member.profile.wrong(user, cluster_.api().slack().users().at(id).emoji);
  if (wrong.empty()) return std::nullopt;
  return Failure{"safety", property,
                 wrong + " while " + (user.state.empty() ? "absent" : user.state)};
}

std::optional<Failure> PersonaAudit::inspect_store() {
  const StoreView view = view_of(cluster_.machine(cluster_.placement().route(0)).store());
  const std::string lost = claimed_picture_without_bytes(view, workload_.labels());
  if (!lost.empty()) return Failure{"safety", "a picture in use keeps its bytes", lost};
  const std::string picture = unreferenced_picture(view, workload_.labels());
  if (!picture.empty()) return Failure{"liveness", "unreferenced pictures are deleted", picture};
  const std::string left = all_disconnected_ ? remaining_user_data(view) : "";
  if (left.empty()) return std::nullopt;
  return Failure{"liveness", "disconnecting deletes the user's data", left};
}

}  // namespace simulation
