#include "slack/features/paging/escalate/history_keeper.h"

#include <algorithm>

#include "crdt/base/hash64.h"
#include "slack/domain/alert/history_events.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

using alerts::HistoryEvent;

constexpr int kHistoriesPerPass = 32;
// A standby should find the event already there, even behind the writes of a storm.
constexpr std::chrono::seconds kHistoryTurn{2};

// Returns nothing while the alert escalates, which its pages show.
std::optional<HistoryEvent> event_of_state(const alerts::Assessment& assessment) {
  if (assessment.silence) return event_of_silence(*assessment.silence);
  if (assessment.attention != alerts::Attention::kUnattended) return std::nullopt;
  return HistoryEvent{.type = HistoryType::kUnattended};
}

// Work on an incident keeps extending an acknowledgement, which stays the same silence.
std::string identity_of_state(const HistoryEvent& event) {
  const bool is_extensible = event.value == name_of(alerts::Silence::Reason::kAcknowledged);
  return crdt::concat(event.value, " ", event.actor, " ", event.subject,
                      is_extensible ? "" : pack(event.time));
}

alerts::HistoryEvents answers_in(const Page& page) {
  alerts::HistoryEvents events;
  for (const Acknowledgement& one : page.acknowledgements) {
    if (!one.is_indirect) events.push_back(alerts::event_of_answer({.at = one.at, .by = one.by}));
  }
  if (page.other_answer) events.push_back(alerts::event_of_answer(*page.other_answer));
  for (const auto& [person, at] : page.renewals)
    events.push_back(alerts::event_of_renewal(person, at));
  for (HistoryEvent& event : events) event.page = page.id;
  return events;
}

// Whether another peer has recorded the state, and nothing has ended it since.
bool has_state(const alerts::HistoryEvents& stored, const HistoryEvent& state) {
  for (auto one = stored.rbegin(); one != stored.rend(); ++one) {
    const bool is_state =
        one->type == HistoryType::kSilenced || one->type == HistoryType::kUnattended;
    if (is_state && identity_of_state(*one) == identity_of_state(state)) return true;
    const bool ends_states =
        is_state || one->type == HistoryType::kFired || one->type == HistoryType::kPageStarted;
    if (ends_states && one->at + kHistoryTurn < state.at) return false;
    if (one->type == HistoryType::kFired && one->at <= state.at) return false;
  }
  return false;
}

}  // namespace

HistoryKeeper::HistoryKeeper(FeatureContext& context, const Turns& turns)
    : context_(context),
      turns_(turns),
      queue_(context, {.items_per_pass = kHistoriesPerPass, .rests = true}) {}

HistoryKeeper::Unwritten& HistoryKeeper::schedule(const std::string& alert) {
  queue_.cancel(alert);
  queue_.wait_until(alert, context_.now().steady + turns_.wait(kHistoryTurn));
  return queue_.at(alert);
}

void HistoryKeeper::surveyed(const alerts::IncidentFacts& home,
                             const std::vector<AssessedAlert>& firing,
                             const std::vector<const WatchedAlert*>& closed) {
  if (home.is_purged) return;
  std::set<std::uint64_t>& seen = seen_[home.id];
  const std::set<std::uint64_t> before = std::exchange(seen, {});
  const auto is_new = [&](std::string_view what) {
    return !before.contains(*seen.insert(crdt::hash64(what)).first);
  };
  for (const Page& page : home.pages) {
    for (HistoryEvent& answer : answers_in(page)) {
      if (!page.alerts.first.empty() && is_new(page.id + pack(answer.id)))
        schedule(page.alerts.first.front().id).events.push_back(std::move(answer));
    }
  }
  for (const auto& [alert, assessment] : firing) {
    const alerts::AlertRecord& record = alert->record;
    std::optional<HistoryEvent> state = event_of_state(assessment);
    if (!state) {
      // What this peer saw a moment ago was due to data that had not arrived.
      if (queue_.items().contains(alerts::alert_id(record.key)))
        queue_.at(alerts::alert_id(record.key)).state.reset();
    } else if (is_new(crdt::concat(record.key, pack(record.end.at), identity_of_state(*state)))) {
      state->at = context_.cluster_time();
      state->id = context_.unique_id().high;
      schedule(alerts::alert_id(record.key)).state = std::move(state);
    }
  }
  for (const WatchedAlert* alert : closed) {
    HistoryEvent end = end_event(alert->record);
    end.heading.title = alert->caption.name;
    if (is_new(alert->record.key + pack(end.id)))
      schedule(alerts::alert_id(alert->record.key)).events.push_back(std::move(end));
  }
  if (firing.empty() && !home.id.is_service()) seen_.erase(home.id);
}

void HistoryKeeper::write(const std::string& alert) {
  const auto document = context_.copy_of(alerts::history_key(alert));
  if (!document) return queue_.wait_until(alert, context_.now().steady + work::kRepairWait);
  const alerts::HistoryEvents stored = alerts::read_history(*document);
  Unwritten& unwritten = queue_.at(alert);
  // A page can outlast its events, which must not return once they have been removed.
  std::erase_if(unwritten.events, [&](const HistoryEvent& one) {
    return std::ranges::contains(stored, one.id, &HistoryEvent::id) ||
           !std::ranges::contains(stored, one.page, &HistoryEvent::page);
  });
  if (unwritten.state && !has_state(stored, *unwritten.state))
    unwritten.events.push_back(*unwritten.state);
  if (!unwritten.events.empty()) append_history(context_, alert, std::move(unwritten.events));
}

std::optional<crdt::Instant> HistoryKeeper::tick() {
  return queue_.run([this](const std::string& alert) { write(alert); });
}

}  // namespace slack::paging
