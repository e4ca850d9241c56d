#include "slack/features/alerts/self/monitor.h"

#include <algorithm>
#include <utility>

#include "slack/domain/alert/incident_facts.h"
#include "slack/features/alerts/store/events.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::seconds kSelfReviewEvery{20};
constexpr std::chrono::seconds kIdleSelfReviewEvery{60};
constexpr std::chrono::milliseconds kSelfReviewAfterChange{200};
// Peers learn at different times that a lost one is back.
constexpr std::chrono::seconds kRaisedAgainAfter{20};
constexpr std::chrono::seconds kWitnessAwaited{15};  // Longer than a request to a provider takes.
constexpr std::chrono::seconds kSelfTurn{1};
constexpr std::size_t kSelfTurnsMax = 5;
constexpr std::chrono::seconds kSettlesAfterReturn{40};
constexpr std::chrono::minutes kFirstChecksAwaitedMax{10};
constexpr std::chrono::minutes kLastsUntilStep{10};  // Limits the writes for a busy sender.
constexpr std::size_t kAffectedAlertsMax = 5;
constexpr std::size_t kEpisodeMembersMax = 500;

std::string self_alert_key(std::string_view code, std::string_view about) {
  return crdt::concat(code, " ", about);
}

std::string self_record_key(const std::string& key) { return key_state_key(kSelfActor, "", key); }

AlertEvent event_of_trouble(const Trouble& trouble, bool is_urgent) {
  AlertEvent event{.key = self_alert_key(trouble.code, trouble.about),
                   .title = trouble.title,
                   .severity = is_urgent ? kUrgentSelfSeverity : kQuietSelfSeverity,
                   .description = trouble.advice,
                   .labels = {{"alertname", "MusterTrouble"}, {"finding", trouble.code}}};
  if (!trouble.error.empty()) event.description += " The error is: " + trouble.error;
  add_label(event.labels, "about", trouble.about);
  for (const std::string& id : trouble.alerts) {
    if (event.labels.count(kAffectedAlertLabel) < kAffectedAlertsMax)
      add_label(event.labels, kAffectedAlertLabel, id);
  }
  return event;
}

bool is_known_to_someone(FeatureContext& context, const Trouble& trouble) {
  const std::string key = self_record_key(self_alert_key(trouble.code, trouble.about));
  const auto record = view_record(context, key);
  const auto own = own_facts_of(context, Home::of_service(kSelfService));
  if (!record || !record->firing() || !own) return false;
  return record->latest_answer() != nullptr ||
         std::ranges::any_of(own->pages, [&](const incident::Page& page) {
           return !page.sent.empty() && page.start.at >= record->end.at &&
                  std::ranges::contains(page.alerts.first, alert_id(key),
                                        &incident::PagedAlert::id);
         });
}

bool is_closed_by_hand(const AlertRecord& record) {
  return !record.listings.empty() && record.state() == AlertState::kClosed;
}

}  // namespace

work::Prefixes SelfMonitor::follows() const {
  return {documents::kTrouble.prefix, documents::kSites.prefix};
}

bool SelfMonitor::changed(const work::Change& change) {
  if (change.key.starts_with(documents::kSites.prefix)) context_.recheck_health();
  review_soon();
  return true;
}

void SelfMonitor::review_soon() {
  review_at_ = std::min(review_at_, context_.now().steady + kSelfReviewAfterChange);
}

// The record can arrive without its episode, if the peer that raised it has died in between.
void SelfMonitor::record_changed(const AlertRecord& record) {
  if (!record.details || record.current().actor != kSelfActor) return;
  const Labels& labels = record.details->alert.labels;
  memories_.try_emplace(
      self_alert_key(label_value(labels, "finding"), label_value(labels, "about")));
  review_soon();
}

std::optional<crdt::Instant> SelfMonitor::tick() {
  const crdt::Instant now = context_.now().steady;
  started_at_ = started_at_.value_or(now);
  const bool is_returning = context_.isolation().is_returning;
  const std::size_t reachable = context_.cluster().reachable;
  // Links return one by one, and the first may not end the cut.
  const bool was_alone =
      view_.first == 1 && !facts_.others.empty() && causes_.is_lost(facts_.others.front().name);
  if (is_returning || (was_alone && reachable > 1)) returned_at_ = now;
  const std::pair view(reachable, is_returning);
  if (std::exchange(view_, view) == view && now < review_at_) return review_at_;
  const bool has_changes = std::exchange(log_head_, context_.log_head()) != context_.log_head();
  review();
  return has_changes ? review_at_ : std::min(due_at_, now + kIdleSelfReviewEvery);
}

bool SelfMonitor::reached(crdt::Instant time) {
  if (time <= context_.now().steady) return true;
  review_at_ = std::min(review_at_, time);
  due_at_ = std::min(due_at_, time);
  return false;
}

std::chrono::seconds SelfMonitor::turn() const {
  return kSelfTurn * std::min(context_.live_rank(documents::kTrouble.key()).index, kSelfTurnsMax);
}

void SelfMonitor::share_page(const std::string& key, Trouble& trouble) {
  const auto config = setup_.config();
  if (!config) return;
  const Labels labels = alert_of(event_of_trouble(trouble, true), kSelfService).labels;
  if (cut_off_page_.has_told(route_self_alert(**config, labels), **config))
    trouble.urgent_since.reset();
  trouble.advice.insert(0, cut_off_page_.join(self_record_key(key)));
}

std::map<std::string, Trouble> SelfMonitor::find_troubles() {
  PagingHealth health = paging_();
  why_withheld_ = health.is_blocked ? Withheld::kNoDelivery : Withheld::kNot;
  // The other side has probably delivered what this peer could not, so an alert that has woken
  // nobody yet ends before it does. One that somebody knows of ends only with its cause.
  if (!reached(returned_at_ + kSettlesAfterReturn)) {
    std::erase_if(health.troubles, [&](const Trouble& one) {
      return one.urgent_since && !is_known_to_someone(context_, one);
    });
  }
  causes_.add_to(health.troubles, facts_);
  std::map<std::string, Trouble> troubles;
  for (Trouble& trouble : health.troubles) {
    trouble.due = std::max(trouble.due, returned_at_ + kSettlesAfterReturn);
    const std::string key = self_alert_key(trouble.code, trouble.about);
    if (trouble.code == kLonePeerCode && trouble.due <= context_.now().steady)
      share_page(key, trouble);
    if (trouble.code == kNoAddressCode && trouble.due <= context_.now().steady)
      why_withheld_ = Withheld::kNoAddress;
    troubles.emplace(key, std::move(trouble));
  }
  return troubles;
}

void SelfMonitor::review() {
  review_at_ = context_.now().steady + kSelfReviewEvery;
  due_at_ = crdt::Instant::max();
  name_ = context_.peer_names().front();
  facts_ = context_.peer_facts();
  uptime_.note_running();
  const std::map<std::string, Trouble> troubles = find_troubles();
  const auto stored = decoded<&read_trouble_episodes>(context_, documents::kTrouble.key());
  if (!stored) return;
  std::map<std::string, TroubleEpisode> episodes = *stored;
  for (const auto& [key, trouble] : troubles) episodes.try_emplace(key);
  for (const auto& [key, memory] : memories_) episodes.try_emplace(key);
  for (const auto& [key, before] : episodes) {
    if (before.is_closed && key.starts_with(kRevokedTokenCode)) {
      memories_.erase(key);
      continue;
    }
    Memory& memory = memories_[key];
    const auto record = view_record(context_, self_record_key(key));
    if (!record) continue;
    TroubleEpisode episode = before;
    const Case one{key, *record, episode, memory};
    const auto trouble = troubles.find(key);
    if (!before.members.empty() && !before.is_closed && is_closed_by_hand(*record)) {
      episode.is_closed = true;
    } else if (trouble == troubles.end()) {
      withdraw(one);
    } else {
      uphold(one, trouble->second);
    }
    store_trouble_episode(context_, key, before, episode);
    if (episode == TroubleEpisode() && !record->firing()) memories_.erase(key);
  }
}

bool SelfMonitor::has_witness(const TroubleEpisode& episode) const {
  return episode.witnesses.contains(name_) ||
         std::ranges::any_of(facts_.others, [&](const OtherPeer& peer) {
           return episode.witnesses.contains(peer.name) && !causes_.is_lost(peer.name);
         });
}

void SelfMonitor::uphold(const Case& one, const Trouble& trouble) {
  TroubleEpisode& episode = one.episode;
  one.memory.unwitnessed_since.reset();
  const bool is_firing = one.record.details && one.record.state() == AlertState::kFiring;
  if (is_firing) episode.is_closed = false;
  if ((is_firing || episode.is_closed) && !has_witness(episode)) episode.witnesses.insert(name_);
  one.memory.has_seen_cause = true;
  if (trouble.due == crdt::Instant::max() || !reached(trouble.due + turn())) return;
  if (!is_firing &&
      std::chrono::abs(context_.cluster_time() - one.record.end.at) < kRaisedAgainAfter)
    return;

  std::set<std::string> members = episode.members;
  members.insert("0");  // No member is new to an alert that had none.
  for (const std::string& member : trouble.members) {
    if (members.size() < kEpisodeMembersMax)
      members.insert(std::to_string(crdt::request_id_of({member}).high));
  }
  const bool was_urgent =
      is_firing && label_value(one.record.details->alert.labels, "severity") == kUrgentSelfSeverity;
  const bool is_urgent = was_urgent || trouble.urgent_since >= uptime_.upgraded_at();
  AlertEvent event = event_of_trouble(trouble, is_urgent);
  event.source = SourceKind::kOnce;
  // The messages of findings have ages and counts, which are not worth a write.
  const std::string gist = trouble.urgent_since
                               ? trouble.title + trouble.advice
                               : pack(std::vector(trouble.members.begin(), trouble.members.end())) +
                                     pack(episode.witnesses.size());
  if (members != episode.members || (is_firing ? is_urgent != was_urgent : !episode.is_closed)) {
    event.members = {members.begin(), members.end()};
    if (!report(event)) return;
    episode.members = std::move(members);
    episode.is_closed = false;
    episode.witnesses.insert(name_);
    one.memory.reported = gist;
  } else if (is_firing && std::exchange(one.memory.reported, gist) != gist &&
             episode.witnesses == std::set{name_}) {
    event.action = EventAction::kAmend;
    report(event);
  }
  if (trouble.lasts_until > episode.lasts_until + kLastsUntilStep)
    episode.lasts_until = trouble.lasts_until;
}

void SelfMonitor::withdraw(const Case& one) {
  const crdt::Instant now = context_.now().steady;
  // A peer that has just started may not have found the cause again yet.
  if (!one.memory.has_seen_cause && context_.own_findings() == nullptr &&
      now < started_at_.value() + kFirstChecksAwaitedMax)
    return;
  const bool was_witness = one.episode.witnesses.erase(name_) > 0;
  if (has_witness(one.episode) || context_.cluster_time() < one.episode.lasts_until)
    return one.memory.unwitnessed_since.reset();
  const crdt::Instant since = one.memory.unwitnessed_since.value_or(now);
  one.memory.unwitnessed_since = since;
  // A returning peer is about to send the pages that it could not send while it was cut off.
  if ((was_witness && returned_at_ == now) || reached(since + kWitnessAwaited + turn())) end(one);
}

void SelfMonitor::end(const Case& one) {
  if (!one.record.firing() || report({EventAction::kResolve, one.key})) one.episode = {};
}

bool SelfMonitor::report(const AlertEvent& event) {
  const auto config = setup_.config();
  if (!config) return false;
  const auto receipt = receive_event(
      {{context_, (*config)->settings, kSelfActor}, **config, "", kSelfService}, event);
  if (!receipt) context_.warn("the self-alert " + event.key + ": " + receipt.error().message);
  return receipt.has_value();
}

}  // namespace slack::alerts
