#include "simulation/incident/record_checks.h"

#include <algorithm>

#include "simulation/incident/notice_tally.h"
#include "simulation/plan/incidents.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/render/moments.h"

namespace simulation {
namespace {

using slack::incident::Activity;
using slack::incident::Event;
using slack::incident::EventType;

const Event* find_event(const Activity& activity, EventType type) {
  const auto found = std::ranges::find(activity.events, type, &Event::type);
  return found == activity.events.end() ? nullptr : &*found;
}

bool has_event(const StoredIncident& incident, EventType type) {
  return std::ranges::any_of(incident.handlings,
                             [&](const Activity& one) { return find_event(one, type) != nullptr; });
}

class RecordChecker {
 public:
  RecordChecker(const IncidentEvidence& evidence, Coverage& coverage)
      : evidence_(evidence), coverage_(coverage) {}

  std::optional<Failure> run() {
    for (const Series& series : evidence_.series()) {
      for (std::size_t i = 0; i < series.size(); ++i) {
        check_undone_reopenings(*series[i]);
        check_notes(*series[i]);
        if (i > 0) check_succession(*series[i - 1], *series[i]);
      }
    }
    return verdict_.failure();
  }

 private:
  void fail(Check check, std::string detail) { verdict_.fail({check, std::move(detail)}); }

  void check_succession(const StoredIncident& earlier, const StoredIncident& later) {
    if (later.history.empty() || later.id().number() != earlier.id().number() + 1) return;
    const bool whole = evidence_.is_whole(earlier) && evidence_.is_whole(later);
    if (!coverage_.runs_unless(!whole, Check::kIncidentFollowsResolvedOne)) {
      return coverage_.excused(Check::kCommandChangesCurrentIncident);
    }
    coverage_.reach(CoveragePoint::kNextIncidentDeclared);
    if (!has_event(earlier, EventType::kResolved) || later.channel != earlier.channel) {
      fail(Check::kIncidentFollowsResolvedOne, later.key);
    }
    if (has_event(later, EventType::kWithdrawn)) return;
    for (const StoredIncident* changed : {&earlier, &later}) {
      for (const Activity& activity : changed->history) {
        const auto request = evidence_.requests.find(activity.request);
        if (request == evidence_.requests.end()) continue;  // A step of a page.
        const std::string& text = request->second.step.text;
        const bool typed = text.starts_with("/ir ") || text.starts_with("@app ");
        const bool may_reach_back = has_text(text, " previous ") || text.ends_with(" undo");
        if (!typed || may_reach_back || !follows_declaration(activity, later)) continue;
        if (!coverage_.runs_unless(is_handwritten(request->second.step),
                                   Check::kCommandChangesCurrentIncident))
          continue;
        if (changed == &earlier)
          fail(Check::kCommandChangesCurrentIncident, text + " in " + earlier.key);
      }
    }
  }

  // Whether the request was made after the declaration, and every peer that handled it knew that.
  [[nodiscard]] bool follows_declaration(const Activity& activity,
                                         const StoredIncident& incident) const {
    const SentRequest& request = evidence_.requests.at(activity.request);
    const bool knew = std::ranges::any_of(incident.handlings, [&](const Activity& one) {
      return request.predecessors.contains({one.request, incident.key});
    });
    return knew && std::ranges::all_of(incident.handlings, [&](const Activity& one) {
             return find_event(one, EventType::kDeclared) == nullptr ||
                    one.time < kRunBegins + request.step.at - 1s;
           });
  }

  void check_undone_reopenings(const StoredIncident& incident) {
    for (const Activity& undo : incident.handlings) {
      if (undo.undoes == crdt::RequestId{} || find_event(undo, EventType::kResolved) == nullptr)
        continue;
      if (!coverage_.runs_unless(!evidence_.is_whole(incident), Check::kUndoRestoresResolutionTime))
        continue;
      const Event* corrected = find_event(undo, EventType::kResolutionCorrected);
      const std::string restored =
          corrected != nullptr ? corrected->after : slack::timestamp_text(undo.time);
      coverage_.reach(CoveragePoint::kReopeningUndone);
      // A reopening that two peers handled may have ended a different resolution on each.
      const bool fits = std::ranges::any_of(incident.handlings, [&](const Activity& undone) {
        const Event* reopened = find_event(undone, EventType::kReopened);
        return undone.request == undo.undoes && reopened != nullptr && reopened->at == restored;
      });
      if (!fits || !was_resolved_at(incident, restored, undo.request)) {
        fail(Check::kUndoRestoresResolutionTime, incident.key + " is resolved at " + restored);
      }
    }
  }

  static bool was_resolved_at(const StoredIncident& incident, const std::string& time,
                              const crdt::RequestId& except) {
    return std::ranges::any_of(incident.handlings, [&](const Activity& activity) {
      if (activity.request == except) return false;
      const Event* corrected = find_event(activity, EventType::kResolutionCorrected);
      const bool resolves = std::ranges::any_of(activity.events, [](const Event& event) {
        return event.after == slack::incident::kResolved;
      });
      return (corrected != nullptr && corrected->after == time) ||
             (resolves && slack::timestamp_text(activity.time) == time);
    });
  }

  void check_notes(const StoredIncident& incident) {
    if (!evidence_.is_whole(incident)) {
      if (has_event(incident, EventType::kNoteAdded))
        coverage_.excused(Check::kTimelineShowsNotesOnce);
      return;
    }
    std::map<std::string, std::string> texts;
    std::set<std::string> removed;
    for (const Activity& activity : incident.history) {
      for (const Event& event : activity.events) {
        if (event.type == EventType::kNoteAdded) {
          texts.try_emplace(event.subject, event.after);
          removed.erase(event.subject);
        }
        if (event.type != EventType::kNoteEdited && event.type != EventType::kNoteRemoved) continue;
        coverage_.reach(CoveragePoint::kNoteCorrected);
        if (event.type == EventType::kNoteRemoved) removed.insert(event.subject);
        if (event.type == EventType::kNoteEdited && texts.contains(event.subject))
          texts[event.subject] = event.after;
      }
    }
    if (!texts.empty()) coverage_.ran(Check::kTimelineShowsNotesOnce);
    std::erase_if(texts, [&](const auto& note) { return removed.contains(note.first); });
    std::multimap<std::string, std::string> shown;
    const auto state = incident.state();
    for (const auto& moment :
         slack::incident::moments_of({incident.document, state, incident.history},
                                     {slack::incident::Settings::standard()})) {
      if (!moment.note_id.empty()) shown.emplace(moment.note_id, moment.note_text);
    }
    if (!std::ranges::equal(shown, texts)) fail(Check::kTimelineShowsNotesOnce, incident.key);
  }

  const IncidentEvidence& evidence_;
  Coverage& coverage_;
  Verdict verdict_;
};

}  // namespace

std::optional<Failure> check_incident_records(const IncidentEvidence& evidence,
                                              Coverage& coverage) {
  return RecordChecker(evidence, coverage).run();
}

}  // namespace simulation
