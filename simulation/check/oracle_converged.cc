// The Oracle's checks of the converged state.
#include <algorithm>

#include "simulation/check/oracle.h"
#include "simulation/check/requested_writes.h"
#include "simulation/check/task_paths.h"
#include "simulation/plan/incidents.h"
#include "slack/incident/model/tasks.h"

namespace simulation {

using slack::incident::Detail;

namespace {

bool has_label(const DocumentView& document, std::string_view id, const std::string& label) {
  const auto leaves = document.leaves.find(slack::incident::existence_path(id));
  if (leaves == document.leaves.end()) return false;
  return std::any_of(leaves->second.begin(), leaves->second.end(), [&](const crdt::Leaf& leaf) {
    const auto header = slack::incident::decode_task_header(leaf.value);
    if (!header || label_number(label) != header->number) return false;
    return label.back() < 'a' || label.back() == header->suffix;
  });
}

}  // namespace

void Oracle::check_converged(Time at, const StoreView& converged, const VisibleValues& shown,
                             const std::vector<StoreView>& rest) {
  const auto details = converged.details();
  const History history(plan_, details);
  const TimelineCounts recorded = converged.timeline_counts();
  check_acknowledged(at, recorded, details, rest);
  check_records(at, recorded, history, details);
  check_tasks_kept(at, converged, rest);
  lost_.add_unreachable(converged, details, rest);
  lost_.add_repaired(converged, details);
  check_presses(at, details);
  check_model(at, converged, history);
  check_history(at, history);
  check_shown(at, converged, shown, history, details);
  check_labels(at, converged, rest);
}

void Oracle::check_tasks_kept(Time at, const StoreView& converged,
                              const std::vector<StoreView>& rest) {
  for (const auto& [index, label] : labels_) {
    const Command& command = plan_.commands[index];
    const crdt::RequestId request = request_of(index);
    const bool excuse = lost_.has_request(request) || is_forgotten(index);
    if (!coverage_.runs_unless(excuse, Check::kAcknowledgedChangeIsKept)) continue;
    const std::string path = slack::incident::existence_path(slack::incident::task_id(request));
    const std::string key = document_of(index);
    const auto holds = [&](const StoreView& view) {
      if (!view.corruption.empty()) return true;  // A corrupted store may have it.
      const auto found = view.documents.find(key);
      return found != view.documents.end() && found->second.leaves.contains(path);
    };
    if (holds(converged) || std::any_of(rest.begin(), rest.end(), holds)) continue;
    fail(at, Check::kAcknowledgedChangeIsKept, "there is no task of: " + description_of(command));
  }
}

// A task that was shown as "#7b" must have that number, and that suffix if one was shown, on the
// converged nodes or on a node that never recovered.
void Oracle::check_labels(Time at, const StoreView& converged, const std::vector<StoreView>& rest) {
  for (const auto& [index, label] : labels_) {
    const std::string key = document_of(index);
    const bool excuse = is_unmodelled(key) || lost_.has_part_of(key);
    if (!coverage_.runs_unless(excuse, Check::kLabelIsStable)) continue;
    const std::string id = slack::incident::task_id(request_of(index));
    const auto means = [&, &shown = label](const StoreView& view) {
      const auto document = view.documents.find(key);
      return document != view.documents.end() && has_label(document->second, id, shown);
    };
    if (means(converged) || std::any_of(rest.begin(), rest.end(), means)) continue;
    fail(
        at, Check::kLabelIsStable,
        "#" + label + " is no name of what was added by: " + description_of(plan_.commands[index]));
  }
}

// Checks that each acknowledged change has a timeline record and a request record.
void Oracle::check_acknowledged(Time at, const TimelineCounts& recorded,
                                const History::Details& details,
                                const std::vector<StoreView>& rest) {
  std::set<crdt::RequestId> behind;  // Requests that nodes have which never recovered.
  for (const StoreView& other : rest) {
    for (const auto& [request, count] : other.timeline_counts()) behind.insert(request);
  }
  for (const auto& [index, answer] : acknowledged_) {
    const Command& command = plan_.commands[index];
    const crdt::RequestId request = request_of(index);
    const bool has_timeline = recorded.contains(request);
    const bool has_record = details.contains(request);
    const bool may_lack_both = lost_.has_request(request) || behind.contains(request);
    const bool may_lack_record =
        lost_.has_record(request) || affected_.forked.contains(document_of(index));
    const bool explained =
        has_timeline ? !has_record && (may_lack_both || may_lack_record) : may_lack_both;
    if (!coverage_.runs_unless(explained || is_forgotten(index), Check::kAcknowledgedChangeIsKept))
      continue;
    if (!has_timeline) {
      fail(at, Check::kAcknowledgedChangeIsKept,
           description_of(command) + ", acknowledged by " + letter_of(answer.second) + " at " +
               to_text(answer.first) + ", has left no timeline record");
    } else if (!has_record) {
      fail(at, Check::kAcknowledgedChangeIsKept,
           description_of(command) + " has left no request record");
    }
  }
}

// Compares the request records of each acknowledged change with its command and its answers.
void Oracle::check_records(Time at, const TimelineCounts& recorded, const History& history,
                           const History::Details& details) {
  for (const auto& [index, answer] : acknowledged_) {
    const auto found = details.find(request_of(index));
    // check_acknowledged() covers a request that lacks one of its records.
    if (found == details.end() || !recorded.contains(found->first)) continue;
    const bool forgotten = is_forgotten(index);
    const bool handled_twice = found->second.size() > 1;
    if (handled_twice && !forgotten) coverage_.reach(Mark::kHandledTwice);
    if (coverage_.runs_unless(forgotten, Check::kCommandWritesOnlyItsFields)) {
      check_effect(at, index, found->second);
    }
    const auto repeated = repeated_answers_.find(index);
    const bool may_differ = forgotten || handled_twice;
    if (repeated != repeated_answers_.end() &&
        coverage_.runs_unless(may_differ, Check::kRetryGetsSameReply) &&
        !repeated->second.empty()) {
      fail(at, Check::kRetryGetsSameReply,
           description_of(plan_.commands[index]) + repeated->second);
    }
    const std::string key = document_of(index);
    const bool excuse = is_unmodelled(key) || lost_.has_part_of(key);
    if (coverage_.runs_unless(excuse, Check::kCommandWritesAllItsFields)) {
      check_all_done(at, index, found->second, history);
    }
  }
}

// Checks that the request records list only writes that the command requested.
void Oracle::check_effect(Time at, std::size_t index, const std::vector<Detail>& details) {
  const Command& command = plan_.commands[index];
  const std::vector<RequestedWrite> asked = requested_writes(command);
  for (const Detail& detail : details) {
    for (const slack::incident::FieldChange& change : detail.changes) {
      const bool wanted = std::any_of(asked.begin(), asked.end(), [&](const RequestedWrite& field) {
        return change.path.ends_with(field.path_end) &&
               (field.value.empty() || field.value == change.value);
      });
      if (wanted) continue;
      fail(at, Check::kCommandWritesOnlyItsFields,
           description_of(command) + " wrote " + change.path + " = " + change.value);
    }
  }
}

// Checks that the command wrote every requested field of each task that it changed. It may omit a
// value that is the default or that some request has written.
void Oracle::check_all_done(Time at, std::size_t index, const std::vector<Detail>& details,
                            const History& history) {
  const Command& command = plan_.commands[index];
  const std::string key = document_of(index);
  std::set<std::string, std::less<>> written;
  std::set<std::string> tasks;
  for (const Detail& detail : details) {
    for (const slack::incident::FieldChange& change : detail.changes) {
      written.insert(change.path);
      tasks.insert(std::string(kTaskPaths) + std::string(task_in(change.path)));
    }
  }
  const std::vector<RequestedWrite> asked = requested_writes(command);
  for (const std::string& task : tasks) {
    for (const RequestedWrite& field : asked) {
      const bool whole = field.path_end.starts_with(kTaskPaths);
      const std::string path = whole ? field.path_end : task + field.path_end;
      if (written.contains(path) || field.is_default || history.written(key, path, field.value)) {
        continue;
      }
      fail(at, Check::kCommandWritesAllItsFields,
           description_of(command) + " did not write " + path + " = " + field.value);
    }
  }
}

// A press must change the task that the button belonged to. It must not replace a status that was
// set after the board was shown.
void Oracle::check_presses(Time at, const History::Details& details) {
  for (const auto& [index, seen] : pressed_) {
    const Command& command = plan_.commands[index];
    const auto found = details.find(request_of(index));
    if (found == details.end()) continue;
    const bool excuse = is_unmodelled(document_of(index));
    const auto was_shown = [&known = seen.status](const slack::incident::OldValue& old_value) {
      return std::find(known.begin(), known.end(), old_value.dot) != known.end();
    };
    for (const Detail& detail : found->second) {
      for (const slack::incident::FieldChange& change : detail.changes) {
        if (coverage_.runs_unless(excuse, Check::kButtonChangesItsOwnTask) &&
            task_in(change.path) != seen.task) {
          fail(at, Check::kButtonChangesItsOwnTask,
               description_of(command) + " wrote " + change.path);
        }
        const bool status = change.path == slack::incident::status_path(seen.task);
        if (!status || !coverage_.runs_unless(excuse, Check::kButtonKeepsNewerStatus)) continue;
        if (std::ranges::all_of(change.old_values, was_shown)) continue;
        fail(at, Check::kButtonKeepsNewerStatus,
             description_of(command) + " wrote " + change.path + " = " + change.value);
      }
    }
  }
}

// Checks that a request wrote the stored value, and that none has replaced it.
void Oracle::check_value(Time at, const std::string& key, const crdt::Leaf& leaf,
                         const History& history) {
  const bool unmodelled = is_unmodelled(key);
  const auto& later = history.replacements_of(key, leaf.dot);
  // A replacement that was lost with its writer's disk does not count.
  const auto is_lost = [&](const crdt::Dot& dot) { return lost_.has_value(key, dot); };
  const bool replacements_lost = !later.empty() && std::ranges::all_of(later, is_lost);
  if (coverage_.runs_unless(unmodelled || replacements_lost, Check::kReplacedValueStaysReplaced) &&
      !later.empty()) {
    fail(at, Check::kReplacedValueStaysReplaced, describe_value(leaf.path, leaf.value, key));
  }
  const bool written = history.written(key, leaf.dot);
  const bool record_lost = !written && lost_.has_record_of(key, leaf.dot);
  if (coverage_.runs_unless(unmodelled || record_lost, Check::kValueWasRequested) && !written) {
    fail(at, Check::kValueWasRequested, describe_value(leaf.path, leaf.value, key));
  }
}

void Oracle::check_model(Time at, const StoreView& converged, const History& history) {
  for (const auto& [key, document] : converged.documents) {
    if (is_of_incident_workload(key)) continue;
    std::set<crdt::Dot> live;
    for (const auto& [path, siblings] : document.leaves) {
      if (!path.starts_with(kTaskPaths)) continue;
      for (const crdt::Leaf& leaf : siblings) {
        live.insert(leaf.dot);
        check_value(at, key, leaf, history);
      }
    }
    for (const crdt::Dot& dot : history.live_dots(key)) {
      const bool kept = live.contains(dot);
      const bool excuse = is_unmodelled(key) || (!kept && lost_.has_value(key, dot));
      if (!coverage_.runs_unless(excuse, Check::kValueIsKeptUntilReplaced) || kept) continue;
      fail(
          at, Check::kValueIsKeptUntilReplaced,
          "what " + description_of(plan_.commands[*history.writer(key, dot)]) + " wrote in " + key);
    }
  }
}

// A second handling of a request on another peer must not hide a change that saw the first.
void Oracle::check_shown(Time at, const StoreView& converged, const VisibleValues& shown,
                         const History& history, const History::Details& details) {
  for (const auto& [place, dot] : shown) {
    const auto& [key, path] = place;
    const auto author = history.writer(key, dot);
    if (!author) continue;
    const std::vector<crdt::Leaf>& leaves = converged.documents.at(key).leaves.at(path);
    const auto seen = std::find_if(leaves.begin(), leaves.end(),
                                   [&at = dot](const crdt::Leaf& leaf) { return leaf.dot == at; });
    for (const crdt::Leaf& rival : leaves) {
      // Equal values hide nothing.
      if (seen != leaves.end() && rival.value == seen->value) continue;
      const auto found = details.find(rival.origin.request);
      const bool once = found != details.end() && found->second.size() == 1;
      if (!once || !coverage_.runs_unless(is_unmodelled(key), Check::kRetryHidesNoLaterChange))
        continue;
      if (!history.saw(key, rival.dot, *author)) continue;
      fail(at, Check::kRetryHidesNoLaterChange,
           description_of(plan_.commands[*author]) + " is shown, not " + rival.value);
    }
  }
}

// A request must not replace its own earlier write, or the write of a request that was signed
// later.
void Oracle::check_history(Time at, const History& history) {
  for (const auto& [command, twice] : history.applied_twice()) {
    const bool excuse = is_unmodelled(document_of(command));
    if (!coverage_.runs_unless(excuse, Check::kRequestIsAppliedOnce) || !twice) continue;
    fail(at, Check::kRequestIsAppliedOnce,
         description_of(plan_.commands[command]) + " has seen itself");
  }
  const auto signed_at = [&](std::size_t command) -> const std::set<std::int64_t>& {
    return signed_at_[request_of(command)];
  };
  for (const auto& [late, early] : history.replacements()) {
    if (plan_.commands[early].text.starts_with("add ")) continue;  // Any edit beats a create.
    const auto& own = signed_at(late);
    const auto& others = signed_at(early);
    if (own.empty() || others.empty()) continue;
    if (!coverage_.runs_unless(is_unmodelled(document_of(late)), Check::kLaterRequestWins))
      continue;
    if (*own.rbegin() >= *others.begin()) continue;
    fail(at, Check::kLaterRequestWins,
         description_of(plan_.commands[late]) +
             " replaced: " + description_of(plan_.commands[early]));
  }
}

}  // namespace simulation
