#include "slack/domain/changes/impact.h"

#include <algorithm>
#include <array>
#include <utility>

#include "crdt/base/duration.h"
#include "crdt/base/injected_bugs.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/changes/affected_alerts.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::changes {
namespace {

constexpr std::size_t kAlertsPerStep = 5;
// A shorter delay filters blips. A longer one keeps an outage silent.
constexpr std::chrono::minutes kHarmlessDelayMax{15};

std::string targets_text(const Forecast& forecast) {
  return (forecast.is_fallback ? "the fallback " : "") +
         incident::listed({forecast.targets.begin(), forecast.targets.end()});
}

// For an alert that the change makes ring.
bool pages_at_once(const alerts::AlertRecord& record) {
  return record.state() == alerts::AlertState::kFiring && !record.pattern().was_muted &&
         !record.omission && record.latest_answer() == nullptr;
}

std::vector<Effect> effects_between(const Forecast& was, const Forecast& is, bool is_at_once) {
  using enum Effect::Kind;
  std::vector<Effect> effects;
  const auto add = [&](Effect::Kind kind, const std::string& result) {
    effects.push_back({kind, was.is_urgent, was.service.empty() ? is.service : was.service,
                       was.targets, is.targets, "would " + result});
  };
  if (was.is_private && !is.is_private && !is.is_dropped) add(kPublished, "no longer be private");
  if (is.targets.empty()) {
    if (!was.targets.empty())
      add(was.is_urgent ? kSilenced : kDropped, was.is_urgent ? "page nobody" : "notify nobody");
  } else if (was.wakes() && !is.wakes()) {
    add(kQuieted, "no longer be urgent, and wake nobody");
  } else if (was.targets.empty() || is.wakes() != was.wakes()) {
    add(kWoken, (is.is_urgent ? "now wake " : "now notify ") + targets_text(is) +
                    (is.is_urgent && is_at_once && is.waits_for.empty() ? " at once" : ""));
  } else if (was.targets != is.targets) {
    add(kRerouted, (is.is_urgent ? "page " : "notify ") + targets_text(is) + " instead of " +
                       targets_text(was));
  }
  if (!was.wakes() || !is.wakes()) return effects;
  if (is.ring.lacks_provider && !was.ring.lacks_provider) {
    add(kSilenced, "go only to contacts whose provider is not set up");
  } else if (was.waits_for.empty() && !is.waits_for.empty()) {
    add(kHeld, "wait for " + is.waits_for);
  } else if (is.ring.delay > was.ring.delay) {
    add(is.ring.delay > kHarmlessDelayMax ? kHeld : kDelayed,
        "page nobody for the first " + crdt::compact_duration(is.ring.delay));
  }
  return effects;
}

// People, teams, rooms, schedules and policies count only through the targets.
bool decides_routes(const EntryId& entry) {
  if (crdt::injected(crdt::Bug::kPreviewMissesEdits)) return false;
  return entry.family == oncall::kServiceKeys ||
         (entry.family != oncall::kPeopleKeys &&
          !std::ranges::contains(oncall::kRenamableKeys, entry.family));
}

// Returns the entry without the keys on which no forecast depends.
nlohmann::json routing_part(users::SharedReader& reader, const EntryId& entry) {
  nlohmann::json value = reader.json(entry.family, entry.name);
  if (!value.is_object()) return value;
  if (entry.family == oncall::kServiceKeys) {
    for (const char* key : {"channel", "name", "rooms", "team"}) value.erase(key);
  } else if (entry.family == kPlaybookKeyPrefix && child(value, "page").is_null()) {
    return nullptr;
  }
  return value;
}

}  // namespace

std::string_view Effect::kind_name() const {
  constexpr std::array<std::string_view, 8> kNames{"silenced", "quieted", "held",    "published",
                                                   "rerouted", "delayed", "dropped", "woken"};
  return kNames.at(static_cast<std::size_t>(kind));
}

std::string Effect::message() const {
  std::string text = incident::count_of(count, is_urgent ? "urgent alert" : "alert");
  if (!service.empty()) text += " of " + service;
  if (!example.empty()) text += (count == 1 ? ", " : ", such as ") + quote_typed(example) + ',';
  return text + ' ' + result;
}

ImpactScan::ImpactScan(Proposal& proposal, bool counts_private)
    : proposal_(proposal),
      before_(proposal.before),
      after_(proposal.after),
      counts_private_(counts_private) {}

void ImpactScan::add_steps(work::Steps& steps) {
  std::vector<EntryId> changed(std::from_range, proposal_.created);
  changed.append_range(proposal_.updated);
  if (changed.empty() && proposal_.deleted.empty()) return;
  steps.for_each([changed] { return changed; },
                 [this](const EntryId& entry) {
                   if (decides_routes(entry) && routing_part(proposal_.before.reader(), entry) !=
                                                    routing_part(proposal_.after.reader(), entry))
                     changed_routes_.insert(entry);
                 });
  const auto may_differ = [this] {
    std::vector<std::string> names{oncall::kOperatorsTarget};
    for (const std::string_view family : oncall::kTargetKeys)
      names.append_range(proposal_.after.reader().concerned_names(family));
    return names;
  };
  steps.for_each(may_differ, [this](const std::string& name) {
    if (!before_.has_same_target(after_, name)) changed_targets_.insert(name);
  });
  steps.nest([this](work::Steps& inner) {
    if (!proposal_.deleted.empty() || !changed_routes_.empty() || !changed_targets_.empty())
      try_affected_alerts(inner);
  });
}

std::optional<std::set<std::string>> ImpactScan::affected_words() {
  if (!proposal_.deleted.empty() || !proposal_.renames.empty() ||
      crdt::injected(crdt::Bug::kSettingsAreNotIndexed))
    return std::nullopt;
  std::set<std::string> names = changed_targets_;
  for (const EntryId& entry : changed_routes_) {
    if (entry.family != oncall::kServiceKeys) return std::nullopt;
    names.insert(entry.name);
  }
  return words_leading_to(std::move(names), before_.config(), after_.config());
}

void ImpactScan::try_affected_alerts(work::Steps& steps) {
  before_.read_routes(proposal_.old_values);
  after_.read_routes(proposal_.new_values);
  unseen_heartbeats_ = before_.heartbeats();
  DocumentReader& store = *proposal_.before.peer().documents;
  if (const auto words = affected_words()) {
    auto& index = store.decoded_values().lasting<AlertWords>();
    steps.repeat([&] { return derive_some(store, index, kAlertsPerStep); });
    steps.for_each([&index, words] { return index.keys_with(*words); },
                   [this](const std::string& key) { add(key); });
  } else {
    steps.repeat([this, &store, last = std::string()]() mutable {
      const auto keys = store.document_keys(documents::kAlertPrefix, last, kAlertsPerStep);
      for (const std::string& key : keys) add(last = key);
      return keys.empty();
    });
  }
  steps.then([this] { finish(); });
}

void ImpactScan::finish() {
  if (unseen_heartbeats_.empty()) return;
  const std::map<std::string, Forecast> planned = after_.heartbeats();
  for (const auto& unseen : std::exchange(unseen_heartbeats_, {})) {
    if (const auto is = planned.find(unseen.first); is != planned.end())
      tally(unseen.second, is->second, false, [&] { return "The heartbeat " + unseen.first; });
  }
}

void ImpactScan::add(const std::string& record_key) {
  if (!alerts::is_record_key(record_key)) return;
  const auto document = proposal_.before.peer().document(record_key);
  if (!document) return;
  const alerts::AlertRecord record = alerts::read_record(record_key, *document);
  if (!record.details) return;
  if (!proposal_.deleted.empty() && record.state() == alerts::AlertState::kFiring)
    note_uses(record);
  if (record.is_heartbeat())
    unseen_heartbeats_.erase(std::string(label_value(record.details->alert.labels, "heartbeat")));
  tally(before_(record), after_(record), pages_at_once(record), [&] {
    return is_public(record) ? plain_text(alert_name(record.details.value().alert)) : "";
  });
}

void ImpactScan::tally(Forecast was, const Forecast& is, bool is_at_once,
                       const std::function<std::string()>& public_name) {
  const oncall::Renames& renames = after_.config().renames;
  was.service = renames.present_service(was.service);
  for (const std::string& target : std::exchange(was.targets, {}))
    was.targets.insert(renames.present_target(target));
  for (const Effect& effect : effects_between(was, is, is_at_once)) {
    const auto name = [&] { return was.is_private || is.is_private ? "" : public_name(); };
    if (!counts_private_ && name().empty()) {
      if (effect.silences()) ++silenced_in_private_;
      continue;
    }
    Tally& found = tallies_[effect];
    ++found.count;
    if (found.example.empty()) found.example = name();
  }
}

// The configuration names the other policies of an alert.
void ImpactScan::note_uses(const alerts::AlertRecord& record) {
  const auto note = [&](const EntryId& entry) {
    if (!proposal_.deleted.contains(entry)) return;
    uses_.push_back({entry, "firing alert"});
    if (is_public(record)) public_uses_.push_back(uses_.back());
  };
  const alerts::AlertConfig& config = before_.config();
  note({oncall::kServiceKeys, routing_of(record, config).service});
  std::vector<std::string> targets = record.details.value().fixed_policies;
  if (!record.pages.empty() && record.is_this_firing(record.pages.back().version))
    targets.push_back(record.pages.back().handed_to);
  for (const std::string& target : targets) {
    for (const std::string_view family : {oncall::kPolicyKeys, oncall::kScheduleKeys})
      note({family, config.renames.present_target(target)});
  }
}

bool ImpactScan::is_public(const alerts::AlertRecord& record) {
  const ReadDocument& read = proposal_.before.peer().document;
  const alerts::Listing& listing = record.current();
  if (record.details.value().is_private || listing.is_private) return false;
  const auto [known, added] = public_incidents_.try_emplace(listing.incident);
  if (added)
    known->second = listing.home().is_service() ||
                    privacy_of(read, listing.home().as_incident()) == incident::Privacy::kPublic;
  return known->second;
}

std::vector<Effect> ImpactScan::effects() const {
  std::vector<Effect> all;
  for (const auto& [effect, tally] : tallies_) {
    all.push_back(effect);
    all.back().count = tally.count;
    all.back().example = tally.example;
  }
  std::ranges::stable_sort(
      all, {}, [](const Effect& one) { return std::tuple(one.kind, !one.is_urgent, ~one.count); });
  return all;
}

}  // namespace slack::changes
