#include "slack/workspace/chat/notify/channel_sweep.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/arguments.h"

namespace slack::chat {
namespace {

constexpr std::chrono::milliseconds kSweepSkipPause{20};  // After an incident that needs no call.
constexpr int kChecksPerAge = 4;
constexpr int kChecksPerQuietTime = 60;  // For an open incident.

crdt::Instant::duration pause_for_closed(crdt::WallClock::duration age) {
  return std::clamp<crdt::Instant::duration>(
      std::min<crdt::WallClock::duration>(age / kChecksPerAge, ChannelSweep::kClosedEveryMax),
      ChannelSweep::kAllEvery, ChannelSweep::kClosedEveryMax);
}

}  // namespace

work::Prefixes ChannelSweep::follows() const { return {documents::kIncident.prefix}; }

bool ChannelSweep::changed(const work::Change& change) {
  const auto id = ChannelId::from_key(change.key);
  if (!id || !has_started_) return true;
  quiet_.erase(*id);
  if (!planned_.contains(*id)) plan_check(*id, context_.now().steady + kAllEvery);
  return true;
}

std::optional<crdt::Instant> ChannelSweep::tick() {
  const crdt::Instant now = context_.now().steady;
  // The first rounds wait for the directory, and for the work that a start brings.
  if (!std::exchange(has_started_, true)) {
    open_.next_start = next_step_ = now + kOpenEvery / 2;
    all_.next_start = next_step_ + kOpenEvery;
  }
  if (now < next_step_) return next_step_;
  next_step_ = now + kSweepSkipPause;
  open_turn_ = !open_turn_;
  std::optional<ChannelId> id = open_turn_ ? next_open() : std::nullopt;
  if (!id) id = next_of_all();
  if (!id && !all_.last_key) id = next_closed();
  if (!id && !open_turn_) id = next_open();
  if (id) check(*id);
  if (!open_.last_key && !all_.last_key) {
    next_step_ =
        std::max(next_step_, std::min({open_.next_start, all_.next_start, closed_due_at()}));
  }
  return next_step_;
}

bool ChannelSweep::takes_turn(const ChannelId& id) {
  const crdt::Instant now = context_.now().steady;
  Quiet& quiet = quiet_.try_emplace(id, Quiet{now, now}).first->second;
  if (now < quiet.skips_until) return false;
  const auto pause =
      std::min<crdt::Instant::duration>((now - quiet.since) / kChecksPerQuietTime, kAllEvery);
  quiet.skips_until = now + pause - kOpenEvery;
  return true;
}

std::optional<ChannelId> ChannelSweep::next_open() {
  if (!open_.last_key) {
    if (context_.now().steady < open_.next_start) return std::nullopt;
    open_ = {context_.now().steady + kOpenEvery, ""};
    for (const auto& [installation, was_owner] : was_owner_) is_owner(installation);
  }
  const auto& entries = shared_.directory.entries();
  const auto last = ChannelId::from_key(open_.last_key.value());
  auto next = last ? entries.upper_bound(*last) : entries.begin();
  while (next != entries.end() && !(next->second.open && takes_turn(next->first))) ++next;
  open_.last_key.reset();
  if (next == entries.end()) return std::nullopt;
  open_.last_key = next->first.incident_key();
  return next->first;
}

std::optional<ChannelId> ChannelSweep::next_of_all() {
  if (!all_.last_key) {
    if (context_.now().steady < all_.next_start) return std::nullopt;
    all_ = {crdt::Instant::max(), ""};
    all_rests_until_ = context_.now().steady + kAllEvery;
  }
  const auto keys = context_.document_keys(documents::kIncident.prefix, all_.last_key.value(), 1);
  all_.last_key.reset();
  if (keys.empty()) return std::nullopt;
  all_.last_key = keys.front();
  return ChannelId::from_key(keys.front());
}

crdt::Instant ChannelSweep::closed_due_at() const {
  return due_.empty() ? crdt::Instant::max() : std::max(due_.begin()->first, closed_rests_until_);
}

std::optional<ChannelId> ChannelSweep::next_closed() {
  if (context_.now().steady < closed_due_at()) return std::nullopt;
  ChannelId id = due_.extract(due_.begin()).value().second;
  planned_.erase(id);
  return id;
}

void ChannelSweep::plan_check(const ChannelId& id, crdt::Instant time) {
  const auto [planned, added] = planned_.try_emplace(id, time);
  if (!added) due_.erase({std::exchange(planned->second, time), id});
  due_.emplace(time, id);
}

void ChannelSweep::plan_round_of_all() {
  all_.next_start = std::min(all_.next_start, std::max(context_.now().steady, all_rests_until_));
}

// The work moves when a peer fails, is cut off or cannot reach Slack. Events can be lost then.
bool ChannelSweep::is_owner(const std::string& installation) {
  const bool owns = context_.owns(documents::kBoard.key(installation));
  bool& owned = was_owner_.try_emplace(installation, owns).first->second;
  if (!std::exchange(owned, owns) && owns) plan_round_of_all();
  return owns;
}

void ChannelSweep::check(const ChannelId& id) {
  const crdt::Instant now = context_.now().steady;
  const auto document = context_.document(id.incident_key());
  if (!document) return plan_check(id, now + kAllEvery);
  const Incident incident = read_incident(**document, id);
  if (!incident.declared || !incident.channel || !has_facts(incident)) return;
  if (!incident.open())
    plan_check(id, now + pause_for_closed(context_.slack_time() - incident.phase.time()));
  const ChannelId address = *incident.channel;
  if (!is_owner(address.installation)) return;
  next_step_ = now + kCallEvery;
  const LookupCause cause = incident.open() ? LookupCause::kSweep : LookupCause::kSweepOfClosed;
  count_call(cause);
  context_.slack().call_soon(
      {address.installation, kChannelInfo}, channel_arguments(address.channel),
      [this, id, address, cause, start = context_of(context_, id.notice_key())](
          const ApiOutcome& outcome) { take_info(id, address, cause, start, outcome); });
}

void ChannelSweep::take_info(const ChannelId& id, const ChannelId& address, LookupCause cause,
                             const crdt::VersionVector& start, const ApiOutcome& outcome) {
  if (outcome.transient()) {
    quiet_.erase(id);
    if (cause == LookupCause::kSweepOfClosed) plan_check(id, context_.now().steady + kAllEvery);
  }
  shared_.visibility.learn(address, context_.now().steady, outcome);
  const std::uint64_t log_head = context_.log_head();
  record_channel_lookup(context_, id, outcome, cause);
  const nlohmann::json answer = outcome.json();
  const nlohmann::json& is_private = child(child(answer, "channel"), "is_private");
  if (is_private == false) record_public(context_, id, start);
  // One missed event suggests that there are more. A round that is under way will find them.
  if (context_.log_head() != log_head && !all_.last_key) plan_round_of_all();
  if (is_private != true) return;
  list_members(address.installation, std::make_shared<MemberListing>(context_, id, address.channel),
               cause);
}

void ChannelSweep::list_members(const std::string& installation,
                                const std::shared_ptr<MemberListing>& listing, LookupCause cause) {
  count_call(cause);
  context_.slack().call_soon({installation, kChannelMembers}, listing->arguments(),
                             [this, installation, listing, cause](const ApiOutcome& outcome) {
                               if (listing->take(context_, outcome))
                                 list_members(installation, listing, cause);
                             });
}

void ChannelSweep::count_call(LookupCause cause) {
  if (cause == LookupCause::kSweepOfClosed && !all_.last_key)
    closed_rests_until_ = std::max(closed_rests_until_, context_.now().steady) + kClosedCallEvery;
}

}  // namespace slack::chat
