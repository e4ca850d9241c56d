#include "slack/workspace/chat/notify/channel_sweep.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::chat {
namespace {

constexpr std::chrono::milliseconds kSweepSkipPause{20};  // After an incident that needs no call.

}  // namespace

// The first rounds wait for the directory, and for the work that a start brings.
ChannelSweep::ChannelSweep(FeatureContext& context, Shared& shared)
    : context_(context), shared_(shared), next_step_(context.now().steady + kOpenEvery / 2) {
  open_.next_start = next_step_;
  all_.next_start = next_step_ + kOpenEvery;
}

std::optional<crdt::Instant> ChannelSweep::tick() {
  const crdt::Instant now = context_.now().steady;
  if (now < next_step_) return next_step_;
  next_step_ = now + kSweepSkipPause;
  open_turn_ = !open_turn_;
  if (const auto id = advance(open_turn_ ? open_ : all_, open_turn_)) check(*id);
  if (!open_.last_key && !all_.last_key) {
    next_step_ = std::max(next_step_, std::min(open_.next_start, all_.next_start));
  }
  return next_step_;
}

std::optional<ChannelId> ChannelSweep::advance(Round& round, bool only_open) {
  const crdt::Instant now = context_.now().steady;
  if (!round.last_key) {
    if (now < round.next_start) return std::nullopt;
    round = {now + (only_open ? kOpenEvery : std::chrono::seconds(kAllEvery)), ""};
  }
  std::optional<std::string> key;
  if (only_open) {
    const auto& entries = shared_.directory.entries();
    const auto last = ChannelId::from_key(*round.last_key);
    const auto next = std::find_if(last ? entries.upper_bound(*last) : entries.begin(),
                                   entries.end(), [](const auto& one) { return one.second.open; });
    if (next != entries.end()) key = next->first.incident_key();
  } else {
    const auto keys = context_.document_keys(kChannelKeyPrefix, *round.last_key, 1);
    if (!keys.empty()) key = keys.front();
  }
  round.last_key = key;
  return key ? ChannelId::from_key(*key) : std::nullopt;
}

void ChannelSweep::check(const ChannelId& id) {
  const auto document = context_.copy_of(id.incident_key());
  if (!document) return;
  const Incident incident = read_incident(*document, id);
  if (!incident.declared || !incident.channel || !has_facts(incident)) return;
  const ChannelId address = *incident.channel;
  if (!context_.owns(std::string(kBoardKeyPrefix) + address.installation)) return;
  next_step_ = context_.now().steady + kCallEvery;
  const LookupCause cause = incident.open() ? LookupCause::kSweep : LookupCause::kSweepOfClosed;
  const auto on_info = [this, id, address, cause,
                        start = context_of(context_, id.notice_key())](const ApiOutcome& outcome) {
    shared_.visibility.learn(address, context_.now().steady, outcome);
    record_channel_lookup(context_, id, outcome, cause);
    const nlohmann::json answer = outcome.json();
    const nlohmann::json& is_private = child(child(answer, "channel"), "is_private");
    if (is_private == false) record_public(context_, id, start);
    if (is_private != true) return;
    list_members(address.installation,
                 std::make_shared<MemberListing>(context_, id, address.channel));
  };
  context_.slack().call_soon({address.installation, kChannelInfo},
                             json_text({{"channel", address.channel}}), on_info);
}

void ChannelSweep::list_members(const std::string& installation,
                                const std::shared_ptr<MemberListing>& listing) {
  context_.slack().call_soon({installation, kChannelMembers}, listing->arguments(),
                             [this, installation, listing](const ApiOutcome& outcome) {
                               if (listing->take(context_, outcome))
                                 list_members(installation, listing);
                             });
}

}  // namespace slack::chat
