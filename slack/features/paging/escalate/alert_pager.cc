#include "slack/features/paging/escalate/alert_pager.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/model/present_config.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/links/touches.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/seen_flags.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/paging/pages/page_history.h"
#include "slack/features/paging/pages/page_text.h"
#include "slack/features/paging/pages/steps.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {
namespace {

constexpr std::size_t kPageAlertsMax = 1000;  // Starting a page writes to each of their records.
constexpr std::chrono::milliseconds kServiceRest{50};  // Its alerts arrive one request at a time.
constexpr int kSummaryTurns = 20;  // It is not urgent, and a standby's view may lag.
constexpr std::chrono::seconds kReportsReplicateIn{10};  // After a partition has healed.
constexpr std::size_t kRecordsSavedAtOnce = 1000;  // Another service's page must not wait long.

// Returns who has acknowledged one of the page's alerts in some other way, or "".
std::string acknowledger_of(const Page& page, const PageUses& uses) {
  const auto found = uses.find(page.id);
  if (found == uses.end()) return "";
  for (const PageUse& use : found->second) {
    if (use.answer && !use.answer->mutes()) return use.answer->by;
  }
  return "";
}

// Returns the snooze that all of the page's alerts have, for the page to show.
std::optional<Answer> shared_mute(const Page& page, const PageUses& uses) {
  const auto found = uses.find(page.id);
  if (found == uses.end()) return std::nullopt;
  const std::optional<Answer>& first = found->second.front().answer;
  const bool is_shared =
      first && first->mutes() && std::ranges::all_of(found->second, [&](const PageUse& use) {
        return use.answer && use.answer->at == first->at &&
               use.alert->routing.value().policies.size() == 1;
      });
  return is_shared && page.alerts.count == found->second.size() ? first : std::nullopt;
}

// Whether a maintenance window that has not ended applies to the alert. It also routes the alert.
bool matches_window(WatchedAlert& alert, const alerts::Moment& moment) {
  const alerts::Surroundings& around = moment.around();
  const std::string& service = alert.route(around.config).service;
  return around.maintenance.covers_from(alert.record.details.value().window_labels(), service,
                                        alerts::alert_id(alert.record.key), around.now);
}

// Alerts whose needs have the same key can share a page.
std::string batch_key(const alerts::PageNeed& need) {
  const EarlierPages earlier = need.earlier.value_or(EarlierPages());
  std::string tried;
  for (const Tried& some : earlier.tried) tried += some.people;
  return pack(std::vector<std::string>{
             tried, earlier.step_people, need.target, need.policy, need.returns_to, need.also,
             need.skips, need.hold ? need.hold->window : "", join_names(need.ended_windows),
             std::to_string(need.step), std::to_string(need.next_step),
             need.wait_left ? std::to_string(need.wait_left->count()) : ""}) +
         pack(std::vector<bool>{need.earlier.has_value(), earlier.sends_step, need.is_fallback,
                                need.begins_again, need.is_doubtful, need.is_quiet,
                                need.is_handover, need.rerouted_at != crdt::WallTime()});
}

}  // namespace

AlertPager::AlertPager(PageStore& store, AlertWatch& watch, const Turns& turns)
    : store_(store),
      context_(store.context()),
      watch_(watch),
      turns_(turns),
      queue_(context_, {.items_per_pass = kPagedIncidentsPerPass, .rests = true}) {}

void AlertPager::schedule(const Home& id) {
  Memory& memory = queue_.add(id);
  memory.scheduled_at = context_.now().steady;
  queue_.wait_until(id, std::max(memory.scheduled_at, memory.rests_until));
}

work::Prefixes AlertPager::follows() const {
  return Rechecks::with_setup({documents::kIncident.prefix, documents::kServicePages.prefix,
                               documents::kKeyedAlert.prefix, documents::kGroupedAlert.prefix});
}

bool AlertPager::changed(const work::Change& change) {
  const std::string_view key = change.key;
  if (documents::kIncident.has(key) && incident::touches_only_tasks(change)) return true;
  if (documents::kIncident.has(key) || documents::kServicePages.has(key)) {
    if (const auto id = Home::from_key(key)) incident_changed(*id);
  } else if (alerts::is_record_key(key)) {
    record_changed(std::string(key));
  } else {
    setup_changed(key);
  }
  return true;
}

void AlertPager::setup_changed(std::string_view key) {
  const auto is_in = [&](std::string_view family) {
    return key.starts_with(users::config_key_of(family, ""));
  };
  const alerts::AlertConfig* config = watch_.config();
  if (config != nullptr &&
      (documents::kMaintenance.has(key) || is_in(kServiceKeys) || is_in(kPlaybookKeyPrefix))) {
    must_screen_ = true;
  } else if (config == nullptr || !alerts::is_apart_from_routes(key, *config)) {
    rechecks_.all_changed();
  }
  rechecks_.changed(key);
}

void AlertPager::screen(const Home& id, const alerts::Moment& moment) {
  const auto known = queue_.items().find(id);
  if (known == queue_.items().end()) return;
  const IncidentAlerts members = watch_.alerts_in(id);
  const auto may_differ = [&](WatchedAlert* alert) {
    return !alert->routing || matches_window(*alert, moment) || alert->is_rerouted;
  };
  if (known->second.state.is_in_window || !members.moved.empty() ||
      std::ranges::any_of(members.shown, may_differ))
    schedule(id);
}

void AlertPager::record_changed(const std::string& key) {
  for (const Home& id : watch_.changed(key)) schedule(id);
}

// An incident of alerts has no channel in its name, unless they were attached to it.
void AlertPager::incident_changed(const Home& incident) {
  if (!incident.is_placeholder() && !incident.is_service()) {
    const auto document = context_.document(incident.pages_key());
    if (!document || !has_had_alerts(**document)) return;
  }
  schedule(incident);
  queue_.at(incident).has_changed = true;
}

std::optional<crdt::Instant> AlertPager::tick() {
  if (!started_at_) {
    started_at_ = context_.now().steady;
    for (const std::string& key :
         context_.document_keys(documents::kServicePages.prefix, {}, SIZE_MAX)) {
      if (const auto id = Home::from_key(key)) schedule(*id);
    }
    for (const Home& id : watch_.active_incidents()) schedule(id);
  }
  for (const std::string& key : watch_.index().next_unindexed()) {
    if (alerts::is_record_key(key)) record_changed(key);
  }
  if (std::exchange(must_screen_, false)) {
    for (const auto& [id, item] : queue_.items()) unscreened_.wait_until(id, context_.now().steady);
  }
  std::optional<crdt::Instant> deadline;
  if (unscreened_.size() > 0 && watch_.config() != nullptr) {
    const alerts::Moment moment = watch_.moment();
    deadline = unscreened_.run([&](const Home& id) { screen(id, moment); });
  }
  keep_earliest(deadline, rechecks_.run(queue_, [this](const Home& id) { schedule(id); }));
  keep_earliest(deadline, queue_.run([this](const Home& id) { examine(id); }));
  keep_earliest(deadline, history_.tick());
  if (!watch_.index().is_complete())
    keep_earliest(deadline, context_.now().steady + work::kSlicePause);
  return deadline;
}

FiringAlerts AlertPager::totals() const {
  FiringAlerts totals;
  for (const auto& [id, item] : queue_.items()) {
    totals.count += item.state.firing.count;
    totals.unattended += item.state.firing.unattended;
  }
  return totals;
}

bool AlertPager::may_have_unattended(const Home& home) const {
  const auto found = queue_.items().find(home);
  return found == queue_.items().end() || found->second.state.has_unattended;
}

std::vector<Home> AlertPager::homes_paging(const std::set<std::string>& ids) const {
  std::vector<Home> homes;
  for (const auto& [home, item] : queue_.items()) {
    if (std::ranges::find_first_of(ids, item.state.paged) != ids.end()) homes.push_back(home);
  }
  return homes;
}

void AlertPager::examine(const Home& id) {
  const crdt::Instant now = context_.now().steady;
  if (watch_.config() == nullptr || !context_.document(id.pages_key()))
    return queue_.wait_until(id, now + work::kRepairWait);
  alerts::Moment moment = watch_.moment();
  const alerts::IncidentFacts& incident = moment.incident(id.name());
  if (incident.id != id) {
    queue_.at(id).firing = {};
    queue_.at(id).paged.clear();
    if (on_survey) on_survey(id, {});
    watch_.set_active(id, false);
    watch_.set_active(incident.id, true);
    return schedule(incident.id);
  }
  const Survey found = survey(id, moment);
  Memory& memory = queue_.at(id);
  memory.firing = found.firing;
  memory.has_unattended = found.has_unattended;
  memory.is_in_window = found.is_in_window;
  memory.paged.clear();
  for (const AssessedAlert& one : found.assessed) memory.paged.merge(people_paged(one.assessment));
  memory.rests_until = now + kRestPerAlert * found.firing.count;
  if (id.is_service()) memory.rests_until += kServiceRest;
  if (found.is_complete && watch_.index().is_complete()) {
    settle_pages(incident, found);
    tidy_up(incident, found, moment);
  } else {
    queue_.wait_until(id, now + work::kPollEvery);
  }
  history_.surveyed(incident, found.assessed, found.closed);
  start_pages(incident, found, moment.setup());
  ring_newcomers(incident, found, moment.setup());
  if (on_survey) on_survey(id, found.assessed);
  const bool is_paging = found.firing.count > 0 || !found.kept.empty();
  for (const std::string& service : found.services) {
    if (!service.empty())
      moment.setup().reader().note_read(users::config_key_of(kServiceKeys, service));
  }
  memory.keys_read = KeysRead(moment.setup());
  if (is_paging) plan_recheck(id, found, moment.setup());
  watch_.set_active(id, is_paging || !found.is_complete || memory.has_needless_page_since ||
                            memory.has_stale_summary_since || memory.has_unsaved_alert_since);
  // An answer or a closure in one incident also counts in the others.
  if (!std::exchange(memory.has_changed, false)) return;
  for (const std::string& name : found.related) {
    if (const auto other = Home::from_name(name)) schedule(*other);
  }
}

void AlertPager::plan_recheck(const Home& id, const Survey& survey, OnCallSetup& setup) {
  Memory& memory = queue_.at(id);
  const crdt::Instant now = context_.now().steady;
  // The notices about such alerts read teams and rooms themselves.
  if (survey.has_unattended || std::ranges::any_of(survey.assessed, is_stale_alert))
    memory.keys_read = {};
  queue_.wait_until(id, now + setup.valid_for());
  // No log row announces that a proxy or a sender reaches this peer again.
  const bool is_slowed = survey.has_unattended && context_.isolation().deserted_since;
  if (is_slowed || survey.has_moved || setup.incomplete() ||
      now < memory.scheduled_at + kPageRecheckEvery)
    queue_.wait_until(id, now + kPageRecheckEvery);
}

// A page goes on while any of its alerts is outside maintenance.
void AlertPager::Survey::keep(const alerts::KeptPage& page) {
  is_in_window |= page.hold.has_value();
  alerts::KeptPage& all = kept.try_emplace(page.id, page).first->second;
  all.use = std::max(all.use, page.use);
  std::optional<PageHold>& hold = all.hold;
  if (hold && (!page.hold || page.hold->until < hold->until)) hold = page.hold;
}

void AlertPager::Survey::look_again_at(crdt::WallTime time) {
  changes_at = std::min(changes_at.value_or(time), time);
}

AlertPager::Survey AlertPager::survey(const Home& id, const alerts::Moment& moment) {
  Survey found;
  const IncidentAlerts members = watch_.alerts_in(id);
  found.is_complete = members.is_complete;
  found.has_moved = !members.moved.empty();
  for (WatchedAlert* alert : members.shown) {
    alerts::Assessment assessment = alert->assess(moment);
    alert->is_rerouted = false;
    found.is_in_window = found.is_in_window || matches_window(*alert, moment);
    found.services.insert(alert->routing.value().service);
    found.services.insert(alert->routing.value().passed_on_by);
    if (alert->is_unsaved) found.unsaved.push_back(alert);
    for (const alerts::PageEntry& entry : alert->record.pages) {
      found.uses[entry.page].push_back({alert, assessment.answer});
    }
    found.related.merge(former_incidents(alert->record));
    for (const alerts::KeptPage& page : assessment.kept) found.keep(page);
    add_needs(found, *alert, assessment);
    if (assessment.changes_at) found.look_again_at(*assessment.changes_at);
    if (assessment.state == alerts::AlertState::kClosed) found.closed.push_back(alert);
    if (assessment.state != alerts::AlertState::kFiring) continue;
    if (const auto closes = closes_at(*alert, assessment)) {
      if (*closes <= moment.around().now) {
        found.silent.push_back(alert);
      } else {
        found.look_again_at(*closes);
      }
    }
    ++found.firing.count;
    found.has_unattended |= assessment.attention == alerts::Attention::kUnattended;
    const bool is_urgent =
        alert->routing.value().is_urgent || crdt::injected(crdt::Bug::kQuietAlertRaisesAlarm);
    if (is_urgent && assessment.attention == alerts::Attention::kUnattended)
      ++found.firing.unattended;
    if (found.firing.names.size() < kFiringNamesMax)
      found.firing.names.push_back(public_name_of(*alert));
    found.assessed.push_back({alert, std::move(assessment)});
  }
  for (WatchedAlert* alert : members.moved) add_moved(found, id, *alert, moment);
  if (found.changes_at) queue_.wait_until(id, turns_.steady_time_of(*found.changes_at));
  return found;
}

// The pages that an alert has left behind can be answered, and may have messages to send.
void AlertPager::add_moved(Survey& survey, const Home& id, WatchedAlert& alert,
                           const alerts::Moment& moment) {
  const alerts::Assessment assessment = alert.assess(moment);
  if (alert.is_unsaved) survey.unsaved.push_back(&alert);
  for (const alerts::PageEntry& entry : alert.record.pages) {
    survey.uses[entry.page].push_back({&alert, assessment.answer});
  }
  survey.related.insert(alert.record.current().incident);
  for (const alerts::KeptPage& page : assessment.kept) {
    if (moment.incident(id.name()).find_page(page.id) == nullptr) continue;
    survey.keep(page);
    if (assessment.changes_at) survey.look_again_at(*assessment.changes_at);
  }
}

void AlertPager::add_needs(Survey& survey, WatchedAlert& alert,
                           const alerts::Assessment& assessment) const {
  if (assessment.needs.empty()) return alert.needs_page_since.reset();
  const crdt::Instant since = alert.needs_page_since.value_or(context_.now().steady);
  alert.needs_page_since = since;
  const Service* service = watch_.config()->service(alert.routing.value().service);
  for (const alerts::PageNeed& need : assessment.needs) {
    const bool tells_rooms = service != nullptr && service->policies().contains(need.policy);
    const std::string rooms = tells_rooms ? join_names(service->rooms) : "";
    Batch& batch =
        survey.batches.try_emplace(batch_key(need) + rooms, Batch{need, rooms}).first->second;
    if (batch.alerts.size() == kPageAlertsMax) continue;
    batch.alerts.push_back(&alert);
    batch.follows.push_back(need.follows);
    batch.since = std::min(batch.since, std::max(since, turns_.trusts_at(alert.record.reported())));
  }
}

bool AlertPager::has_been_due(const Home& id, bool is_due, std::optional<crdt::Instant>& since,
                              Turns::Wait wait) {
  if (!is_due) {
    since.reset();
    return false;
  }
  const crdt::Instant now = context_.now().steady;
  const crdt::Instant first = since.value_or(now);
  since = first;
  if (!queue_.reached(id, first + wait)) return false;
  // If the change is stored, the log reports the document before then.
  queue_.wait_until(id, now + work::kPollEvery);
  return true;
}

bool AlertPager::save_records(const Home& id, const Survey& survey, const alerts::Moment& moment) {
  auto& since = queue_.at(id).has_unsaved_alert_since;
  const Turns::Wait turn = turns_.wait(2 * kRestPerAlert * survey.unsaved.size());
  if (has_been_due(id, !survey.unsaved.empty(), since, turn)) {
    for (std::size_t i = 0; i < std::min(survey.unsaved.size(), kRecordsSavedAtOnce); ++i) {
      WatchedAlert& alert = *survey.unsaved[i];
      alert.is_unsaved =
          !store_collected(context_, alert.record.key, moment.incidents(), moment.around().config);
    }
  }
  return std::ranges::none_of(survey.unsaved, &WatchedAlert::is_unsaved);
}

void AlertPager::settle_pages(const alerts::IncidentFacts& incident, const Survey& survey) {
  std::vector<const Page*> needless;
  for (const Page& page : incident.pages) {
    if (!page.has_alerts || !page.waiting()) continue;
    const auto kept = survey.kept.find(page.id);
    if (kept == survey.kept.end()
            ? unknown_alerts(context_, incident.id, page).empty()
            : (kept->second.hold && !page.hold) ||
                  (kept->second.use == alerts::KeptPage::Use::kAnswers && page.escalating())) {
      needless.push_back(&page);
    }
  }
  auto& since = queue_.at(incident.id).has_needless_page_since;
  if (!has_been_due(incident.id, !needless.empty(), since, turns_.wait())) return;
  for (const Page* page : needless) {
    if (const auto kept = survey.kept.find(page->id); kept != survey.kept.end()) {
      const std::optional<PageHold>& hold = kept->second.hold;
      const std::string path = page_path(page->id, hold ? "held" : "moved");
      store_.change(incident.id, path, kPagerActor, [&](Draft& draft) {
        hold ? hold_page(draft, *page, *hold) : draft.edit().write(path, "");
      });
      continue;
    }
    const std::string by = acknowledger_of(*page, survey.uses);
    store_.change(incident.id, page_path(page->id, "stopped"),
                  is_alert_source(by) ? std::string_view(by) : kPagerActor,
                  [&, mute = shared_mute(*page, survey.uses)](Draft& draft) {
                    stop_page(draft, *page, by);
                    if (mute) draft.edit().write(page_path(page->id, "answer"), pack(*mute));
                  });
  }
}

void AlertPager::tidy_up(const alerts::IncidentFacts& home, const Survey& survey,
                         const alerts::Moment& moment) {
  const bool is_saved = save_records(home.id, survey, moment);
  const std::chrono::seconds keep = moment.around().config.safeguards.keep_ended;
  auto& since = queue_.at(home.id).has_silent_alert_since;
  // The other side is probably getting the reports.
  const bool is_informed = !context_.isolation().is_cut_off;
  if (!is_informed && !survey.silent.empty())
    queue_.wait_until(home.id, context_.now().steady + kReportsReplicateIn);
  if (!is_informed) cut_off_at_ = context_.now().steady;
  const bool closes =
      !survey.silent.empty() && queue_.reached(home.id, cut_off_at_ + 2 * kReportsReplicateIn);
  if (has_been_due(home.id, closes, since, kSummaryTurns * turns_.wait()))
    close_silent_alerts(context_, survey.silent, context_.now().steady - started_at_.value());
  if (const auto next =
          is_saved ? remove_old_pages(context_, home, survey.uses, keep) : std::nullopt)
    queue_.wait_until(home.id, turns_.steady_time_of(*next));
  if (!home.id.is_service() && home.is_readable && !home.is_purged)
    store_summary(home.id, survey.firing);
}

void AlertPager::store_summary(const Home& id, const FiringAlerts& firing) {
  const auto document = context_.document(id.pages_key());
  const bool is_stale = document && read_firing_alerts(**document) != firing;
  auto& since = queue_.at(id).has_stale_summary_since;
  if (!has_been_due(id, is_stale, since, kSummaryTurns * turns_.wait())) return;
  context_.update(id.pages_key(), context_.slack_time(), [&](crdt::Edit& edit) {
    firing.count == 0 ? edit.remove(kFiringAlertsPath)
                      : edit.write(kFiringAlertsPath, pack(firing));
  });
}

}  // namespace slack::paging
