#include "simulation/incident/event_checks.h"

#include <algorithm>

#include "simulation/check/task_paths.h"
#include "simulation/plan/incidents.h"
#include "slack/domain/incident/model/pages.h"

namespace simulation {
namespace {

using slack::incident::Activity;
using slack::incident::EventType;

// Returns the value that the events leave in each field, by path.
std::map<std::string, std::string> replay_events(const std::vector<Activity>& activities) {
  std::map<std::string, std::string> values;
  for (const Activity& activity : activities) {
    for (const slack::incident::Event& event : activity.events) {
      if (const auto field = event.field()) values[field->path()] = event.after;
      if (event.type == EventType::kTaskAdded) values["t/" + event.task + "/text"] = event.after;
      if (event.type == EventType::kConflictSettled) values[event.subject] = event.after;
    }
  }
  return values;
}

class EventChecker {
 public:
  EventChecker(const IncidentEvidence& evidence, Coverage& coverage)
      : evidence_(evidence), coverage_(coverage) {}

  std::optional<Failure> run() {
    for (const StoredIncident& incident : evidence_.incidents) {
      for (const Activity& activity : incident.handlings) check_handling(incident, activity);
      if (verdict_.failure()) return verdict_.failure();
      check_history(incident);
      check_creations(incident);
      if (!evidence_.is_whole(incident)) {
        coverage_.excused(Check::kHistoryIsCausal, incident.history.size());
        coverage_.excused(Check::kEventsReplayToFields, replay_events(incident.handlings).size());
      }
      if (evidence_.lost_documents.contains(incident.key)) {
        coverage_.reach(CoveragePoint::kIncidentDataLost);
      } else if (incident.merged) {
        coverage_.reach(CoveragePoint::kIncidentMerged);
      } else {
        check_order(incident);
        check_replay(incident);
      }
    }
    for (const auto& [id, request] : evidence_.requests) {
      check_request(id, request);
      check_channel(id, request);
    }
    return verdict_.failure();
  }

 private:
  void fail(Check check, std::string detail) { verdict_.fail({check, std::move(detail)}); }

  [[nodiscard]] std::string words(const crdt::RequestId& id) const {
    if (!evidence_.requests.contains(id)) return "a step of a page";
    const Command& step = evidence_.requests.at(id).step;
    return to_text(step.at) + ' ' + description_of_incident_step(step);
  }

  void check_handling(const StoredIncident& incident, const Activity& activity) {
    const bool by_pager = evidence_.handwritten && activity.actor == slack::incident::kPagerActor;
    if (!coverage_.runs_unless(by_pager, Check::kEventWasRequested)) return;
    // A command that is applied after healing keeps the low half of its id.
    const auto request = std::ranges::find(evidence_.requests, activity.request.low,
                                           [](const auto& one) { return one.first.low; });
    if (request == evidence_.requests.end() || request->second.step.user != activity.actor) {
      return fail(Check::kEventWasRequested, "by " + activity.actor + " in " + incident.key);
    }
    handlings_[activity.request].push_back(&activity);
    const std::string_view allowed = verb_of_step(request->second.step).events;
    for (const slack::incident::Event& event : activity.events) {
      if (event.type == EventType::kPlaybookApplied) coverage_.reach(CoveragePoint::kPlaybookRun);
      if (event.type == EventType::kMessagePinned) coverage_.reach(CoveragePoint::kMessagePinned);
      // Any change can settle a conflict, and a change to the incident declares it.
      if (event.type == EventType::kConflictSettled || event.type == EventType::kDeclared) continue;
      if (evidence_.handwritten &&
          (is_handwritten(request->second.step) || name_of(event.type).starts_with("page."))) {
        coverage_.excused(Check::kEventsFitTheVerb);
        continue;
      }
      if (allowed.empty()) continue;
      coverage_.ran(Check::kEventsFitTheVerb);
      if (allowed.contains(name_of(event.type))) continue;
      fail(Check::kEventsFitTheVerb,
           words(request->first) + " caused " + std::string(name_of(event.type)));
    }
  }

  void check_history(const StoredIncident& incident) {
    std::map<crdt::RequestId, std::size_t> counts;
    for (const Activity& activity : incident.history) ++counts[activity.request];
    for (const Activity& activity : incident.handlings) {
      coverage_.ran(Check::kHistoryHasRequestOnce);
      if (counts[activity.request] == 1) continue;
      fail(Check::kHistoryHasRequestOnce, words(activity.request) + " appears " +
                                              std::to_string(counts[activity.request]) + " times");
    }
  }

  // The text of a generated task or note is unique to one request, or to one playbook. People
  // may repeat a text in another request.
  void check_creations(const StoredIncident& incident) {
    std::map<std::pair<crdt::RequestId, std::string>, std::string> ids;
    for (const Activity& activity : incident.handlings) {
      const auto request = evidence_.requests.find(activity.request);
      const bool unique =
          request != evidence_.requests.end() && !is_handwritten(request->second.step);
      const crdt::RequestId scope = unique ? crdt::RequestId{} : activity.request;
      for (const slack::incident::Event& event : activity.events) {
        const bool is_task = event.type == EventType::kTaskAdded;
        if (!is_task && event.type != EventType::kNoteAdded) continue;
        const std::string& id = is_task ? event.task : event.subject;
        coverage_.ran(Check::kRequestCreatesOneItem);
        if (ids.try_emplace({scope, event.after}, id).first->second == id) continue;
        fail(Check::kRequestCreatesOneItem, '"' + event.after + "\" in " + incident.key);
      }
    }
  }

  void check_order(const StoredIncident& incident) {
    std::set<crdt::RequestId> later;
    for (const Activity& activity : incident.history) later.insert(activity.request);
    for (const Activity& activity : incident.history) {
      later.erase(activity.request);
      const auto request = evidence_.requests.find(activity.request);
      if (request == evidence_.requests.end()) continue;
      const auto is_here = [&](const auto& predecessor) {
        return predecessor.second == incident.key;
      };
      if (std::ranges::any_of(request->second.predecessors, is_here))
        coverage_.ran(Check::kHistoryIsCausal);
      for (const auto& [predecessor, key] : request->second.predecessors) {
        if (key != incident.key || !later.contains(predecessor)) continue;
        fail(Check::kHistoryIsCausal,
             words(activity.request) + " is listed before " + words(predecessor));
      }
    }
  }

  // A field in conflict has several values. The replay must end with one of them.
  void check_replay(const StoredIncident& incident) {
    const auto shown = replay_events(incident.history);
    auto expected = replay_events(incident.handlings);
    for (const crdt::Leaf& leaf : incident.document.leaves()) {
      if (!slack::incident::FieldId::from_path(leaf.path) || expected.contains(leaf.path)) continue;
      fail(Check::kEventsReplayToFields,
           "no event sets " + describe_value(leaf.path, leaf.value, incident.key));
    }
    for (const auto& [path, value] : expected) {
      const auto is_stored = [&, &at = path](const std::string& wanted) {
        return std::ranges::contains(incident.document.at(at), wanted, &crdt::Leaf::value);
      };
      if (shown.contains(path) && is_stored(shown.at(path))) {
        coverage_.ran(Check::kEventsReplayToFields);
        continue;
      }
      // The history shows only the first of a request's concurrent handlings.
      if (is_stored(value) && incident.handlings.size() > incident.history.size()) {
        coverage_.reach(CoveragePoint::kReplayNeededSecondHandling);
        coverage_.excused(Check::kEventsReplayToFields);
        continue;
      }
      fail(Check::kEventsReplayToFields,
           "the store lacks " + describe_value(path, value, incident.key));
    }
  }

  void check_request(const crdt::RequestId& id, const SentRequest& request) {
    const std::vector<const Activity*>& handlings = handlings_[id];
    const bool lost = handlings.empty() && evidence_.lost_requests.contains(id);
    if (request.acknowledged && coverage_.runs_unless(lost, Check::kAcknowledgedRequestHasEvents) &&
        handlings.empty()) {
      fail(Check::kAcknowledgedRequestHasEvents, words(id));
    }
    if (request.deliveries > request.fresh_deliveries)
      coverage_.ran(Check::kKnownRequestIsNotReapplied);
    if (handlings.size() > request.fresh_deliveries) {
      fail(Check::kKnownRequestIsNotReapplied, words(id));
    }
    if (handlings.empty()) return;
    coverage_.reach(CoveragePoint::kIncidentChanged);
    if (request.step.text.starts_with("@app ")) coverage_.reach(CoveragePoint::kChangedByMention);
    if (request.step.text.starts_with("press")) coverage_.reach(CoveragePoint::kChangedByButton);
    if (handlings.size() > 1) coverage_.reach(CoveragePoint::kIncidentHandledTwice);
    std::set<crdt::RequestId> undone;
    for (const Activity* activity : handlings) undone.insert(activity->undoes);
    if (undone.size() > 1) coverage_.reach(CoveragePoint::kUndoRevertedTwo);
    if (!undone.contains({})) coverage_.reach(CoveragePoint::kChangeUndone);
  }

  void check_channel(const crdt::RequestId& id, const SentRequest& request) {
    if (!request.step.text.contains("declare --")) return;
    // The channel's name contains the title, and the title contains the step's key.
    const std::string word = 'k' + std::to_string(request.step.trigger) + 'x';
    if (!request.step.text.contains(word))
      return coverage_.excused(Check::kDeclarationCreatesOneChannel);
    const std::string key = '-' + word + '-';
    const auto count = std::ranges::count_if(evidence_.created, [&](const CreatedChannel& channel) {
      return channel.name.contains(key);
    });
    if (count > 0) coverage_.ran(Check::kDeclarationCreatesOneChannel);
    if (count == 1) return coverage_.reach(CoveragePoint::kChannelCreated);
    if (count > 1)
      return fail(Check::kDeclarationCreatesOneChannel, words(id) + " created several");
    const std::string document = slack::incident::ChannelId::placeholder("T1", id).incident_key();
    if (handlings_[id].empty()) return;
    if (evidence_.lost_documents.contains(document)) {
      return coverage_.excused(Check::kDeclarationCreatesOneChannel);
    }
    if (evidence_.was_refused("conversations.create", "")) {
      coverage_.excused(Check::kDeclarationCreatesOneChannel);
      return coverage_.reach(CoveragePoint::kChannelRefused);
    }
    fail(Check::kDeclarationCreatesOneChannel, words(id) + " created none");
  }

  const IncidentEvidence& evidence_;
  Coverage& coverage_;
  Verdict verdict_;
  std::map<crdt::RequestId, std::vector<const Activity*>> handlings_;
};

}  // namespace

std::optional<Failure> check_incident_events(const IncidentEvidence& evidence, Coverage& coverage) {
  return EventChecker(evidence, coverage).run();
}

}  // namespace simulation
