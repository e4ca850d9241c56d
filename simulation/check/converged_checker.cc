#include "simulation/check/converged_checker.h"

#include <algorithm>

#include "simulation/check/requested_writes.h"
#include "simulation/check/task_paths.h"
#include "simulation/plan/commands.h"
#include "simulation/plan/incidents.h"
#include "slack/domain/incident/model/tasks.h"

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

void ConvergedChecker::check(const StoreView& converged, const VisibleValues& shown,
                             const std::vector<StoreView>& rest) {
  const auto details = converged.details();
  const History history(log_.plan, details);
  const TimelineCounts recorded = converged.timeline_counts();
  check_acknowledged(recorded, details, rest);
  check_records(recorded, history, details);
  check_tasks_kept(converged, rest);
  lost_.add_unreachable(converged, details, rest);
  lost_.add_repaired(converged, details);
  check_presses(details);
  check_model(converged, history, LateWrites(log_, converged, details));
  check_history(history);
  check_shown(converged, shown, history, details);
  check_labels(converged, rest);
}

void ConvergedChecker::check_tasks_kept(const StoreView& converged,
                                        const std::vector<StoreView>& rest) {
  for (const auto& [index, label] : log_.labels) {
    const Command& command = log_.plan.commands[index];
    const crdt::RequestId request = log_.request_of(index);
    const bool excuse = lost_.has_request(request) || log_.is_forgotten(index);
    if (!coverage_.runs_unless(excuse, Check::kAcknowledgedChangeIsKept)) continue;
    const std::string path = slack::incident::existence_path(slack::incident::task_id(request));
    const std::string key = log_.document_of(index);
    const auto holds = [&](const StoreView& view) {
      if (!view.corruption.empty()) return true;  // A corrupted store may have it.
      if (log_.reused_channels.contains(command.channel)) {
        return std::ranges::any_of(view.documents, [&](const auto& one) {
          return CommandLog::channel_in(one.first) == command.channel &&
                 one.second.leaves.contains(path);
        });
      }
      const auto found = view.documents.find(key);
      return found != view.documents.end() && found->second.leaves.contains(path);
    };
    if (holds(converged) || std::any_of(rest.begin(), rest.end(), holds)) continue;
    fail(Check::kAcknowledgedChangeIsKept, "there is no task of: " + description_of(command));
  }
}

// A task that was shown as "#7b" must have that number, and that suffix if one was shown, on the
// converged nodes or on a node that never recovered.
void ConvergedChecker::check_labels(const StoreView& converged,
                                    const std::vector<StoreView>& rest) {
  for (const auto& [index, label] : log_.labels) {
    const std::string key = log_.document_of(index);
    const bool excuse = log_.is_unmodelled(key) || lost_.has_part_of(key);
    if (!coverage_.runs_unless(excuse, Check::kLabelIsStable)) continue;
    const std::string id = slack::incident::task_id(log_.request_of(index));
    const auto means = [&, &shown = label](const StoreView& view) {
      const auto document = view.documents.find(key);
      return document != view.documents.end() && has_label(document->second, id, shown);
    };
    if (means(converged) || std::any_of(rest.begin(), rest.end(), means)) continue;
    fail(Check::kLabelIsStable, "#" + label + " does not name the task that was added by: " +
                                    description_of(log_.plan.commands[index]));
  }
}

// Checks that each acknowledged change has a timeline record and a request record.
void ConvergedChecker::check_acknowledged(const TimelineCounts& recorded,
                                          const History::Details& details,
                                          const std::vector<StoreView>& rest) {
  std::set<crdt::RequestId> behind;  // Requests that nodes have which never recovered.
  for (const StoreView& other : rest) {
    for (const auto& [request, count] : other.timeline_counts()) behind.insert(request);
  }
  for (const auto& [index, answer] : log_.acknowledged) {
    const Command& command = log_.plan.commands[index];
    const crdt::RequestId request = log_.request_of(index);
    const bool has_timeline = recorded.contains(request);
    const bool has_record = details.contains(request);
    const bool may_lack_both = lost_.has_request(request) || behind.contains(request);
    const bool may_lack_record =
        lost_.has_record(request) || log_.affected.forked.contains(log_.document_of(index));
    const bool explained =
        has_timeline ? !has_record && (may_lack_both || may_lack_record) : may_lack_both;
    if (!coverage_.runs_unless(explained || log_.is_forgotten(index),
                               Check::kAcknowledgedChangeIsKept))
      continue;
    if (!has_timeline) {
      fail(Check::kAcknowledgedChangeIsKept,
           description_of(command) + ", acknowledged by " + letter_of(answer.second) + " at " +
               to_text(answer.first) + ", has left no timeline record");
    } else if (!has_record) {
      fail(Check::kAcknowledgedChangeIsKept,
           description_of(command) + " has left no request record");
    }
  }
}

// Compares the request records of each acknowledged change with its command and its answers.
void ConvergedChecker::check_records(const TimelineCounts& recorded, const History& history,
                                     const History::Details& details) {
  for (const auto& [index, answer] : log_.acknowledged) {
    const auto found = details.find(log_.request_of(index));
    // check_acknowledged() covers a request that lacks one of its records.
    if (found == details.end() || !recorded.contains(found->first)) continue;
    const bool forgotten = log_.is_forgotten(index);
    const bool handled_twice = found->second.size() > 1;
    if (handled_twice && !forgotten) coverage_.reach(CoveragePoint::kHandledTwice);
    const bool unpredictable = !is_predictable(log_.plan.commands[index]);
    if (coverage_.runs_unless(forgotten || unpredictable, Check::kCommandWritesOnlyItsFields)) {
      check_effect(index, found->second);
    }
    const auto repeated = log_.repeated_answers.find(index);
    const bool may_differ = forgotten || handled_twice;
    if (repeated != log_.repeated_answers.end() &&
        coverage_.runs_unless(may_differ, Check::kRetryGetsSameReply) &&
        !repeated->second.empty()) {
      fail(Check::kRetryGetsSameReply,
           description_of(log_.plan.commands[index]) + repeated->second);
    }
    const std::string key = log_.document_of(index);
    const bool excuse = log_.is_unmodelled(key) || lost_.has_part_of(key);
    if (coverage_.runs_unless(excuse || unpredictable, Check::kCommandWritesAllItsFields)) {
      check_all_done(index, found->second, history);
    }
  }
}

// Checks that the request records list only writes that the command requested.
void ConvergedChecker::check_effect(std::size_t index, const std::vector<Detail>& details) {
  const Command& command = log_.plan.commands[index];
  const std::vector<RequestedWrite> asked = requested_writes(command);
  for (const Detail& detail : details) {
    for (const slack::incident::FieldChange& change : detail.changes) {
      const bool wanted = std::any_of(asked.begin(), asked.end(), [&](const RequestedWrite& field) {
        return change.path.ends_with(field.path_end) &&
               (field.value.empty() || field.value == change.value);
      });
      if (wanted) continue;
      fail(Check::kCommandWritesOnlyItsFields,
           description_of(command) + " wrote " + change.path + " = " + change.value);
    }
  }
}

// Checks that the command wrote every requested field of each task that it changed. It may omit a
// value that is the default or that some request has written.
void ConvergedChecker::check_all_done(std::size_t index, const std::vector<Detail>& details,
                                      const History& history) {
  const Command& command = log_.plan.commands[index];
  const std::string key = log_.document_of(index);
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
      fail(Check::kCommandWritesAllItsFields,
           description_of(command) + " did not write " + path + " = " + field.value);
    }
  }
}

// A press must change the task that the button belonged to. It must not replace a status that was
// set after the board was shown.
void ConvergedChecker::check_presses(const History::Details& details) {
  for (const auto& [index, seen] : log_.pressed) {
    const Command& command = log_.plan.commands[index];
    const auto found = details.find(log_.request_of(index));
    if (found == details.end()) continue;
    const bool excuse = log_.is_unmodelled(log_.document_of(index));
    const auto was_shown = [&known = seen.status](const slack::incident::OldValue& old_value) {
      return std::find(known.begin(), known.end(), old_value.dot) != known.end();
    };
    for (const Detail& detail : found->second) {
      for (const slack::incident::FieldChange& change : detail.changes) {
        if (coverage_.runs_unless(excuse, Check::kButtonChangesItsOwnTask) &&
            task_in(change.path) != seen.task) {
          fail(Check::kButtonChangesItsOwnTask, description_of(command) + " wrote " + change.path);
        }
        const bool status = change.path == slack::incident::status_path(seen.task);
        if (!status || !coverage_.runs_unless(excuse, Check::kButtonKeepsNewerStatus)) continue;
        if (std::ranges::all_of(change.old_values, was_shown)) continue;
        fail(Check::kButtonKeepsNewerStatus,
             description_of(command) + " wrote " + change.path + " = " + change.value);
      }
    }
  }
}

// Checks that a request wrote the stored value, and that none has replaced it.
void ConvergedChecker::check_value(const std::string& key, const crdt::Leaf& leaf,
                                   const History& history, const LateWrites& late) {
  const bool unmodelled = log_.is_unmodelled(key);
  const auto& later = history.replacements_of(key, leaf.dot);
  // A replacement that was lost with its writer's disk does not count.
  const auto is_lost = [&](const crdt::Dot& dot) { return lost_.has_value(key, dot); };
  const bool replacements_lost = !later.empty() && std::ranges::all_of(later, is_lost);
  if (coverage_.runs_unless(unmodelled || replacements_lost, Check::kReplacedValueStaysReplaced) &&
      !later.empty()) {
    fail(Check::kReplacedValueStaysReplaced, describe_value(leaf.path, leaf.value, key));
  }
  const bool written = history.written(key, leaf.dot) || late.explains(key, leaf);
  const bool record_lost = !written && lost_.has_record_of(key, leaf.dot);
  if (coverage_.runs_unless(unmodelled || record_lost, Check::kValueWasRequested) && !written) {
    fail(Check::kValueWasRequested, describe_value(leaf.path, leaf.value, key));
  }
}

void ConvergedChecker::check_model(const StoreView& converged, const History& history,
                                   const LateWrites& late) {
  for (const auto& [key, document] : converged.documents) {
    if (!can_have_tasks(key) || is_of_incident_workload(key)) continue;
    std::set<crdt::Dot> live;
    for (const auto& [path, siblings] : document.leaves) {
      if (!path.starts_with(kTaskPaths)) continue;
      for (const crdt::Leaf& leaf : siblings) {
        live.insert(leaf.dot);
        check_value(key, leaf, history, late);
      }
    }
    for (const crdt::Dot& dot : history.live_dots(key)) {
      const bool kept = live.contains(dot) || late.may_replace(key, dot);
      const bool excuse = log_.is_unmodelled(key) || (!kept && lost_.has_value(key, dot));
      if (!coverage_.runs_unless(excuse, Check::kValueIsKeptUntilReplaced) || kept) continue;
      fail(Check::kValueIsKeptUntilReplaced,
           "what " + description_of(log_.plan.commands[*history.writer(key, dot)]) + " wrote in " +
               key);
    }
  }
}

// A second handling of a request on another peer must not hide a change that saw the first.
void ConvergedChecker::check_shown(const StoreView& converged, const VisibleValues& shown,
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
      if (!once || !coverage_.runs_unless(log_.is_unmodelled(key), Check::kRetryHidesNoLaterChange))
        continue;
      if (!history.saw(key, rival.dot, *author)) continue;
      fail(Check::kRetryHidesNoLaterChange,
           description_of(log_.plan.commands[*author]) + " is shown, not " + rival.value);
    }
  }
}

// A request must not replace its own earlier write, or the write of a request that was signed
// later.
void ConvergedChecker::check_history(const History& history) {
  for (const auto& [command, twice] : history.applied_twice()) {
    const bool excuse = log_.is_unmodelled(log_.document_of(command));
    if (!coverage_.runs_unless(excuse, Check::kRequestIsAppliedOnce) || !twice) continue;
    fail(Check::kRequestIsAppliedOnce,
         description_of(log_.plan.commands[command]) + " has seen itself");
  }
  for (const auto& [late, early] : history.replacements()) {
    if (log_.plan.commands[early].text.starts_with("add ")) continue;  // Any edit beats a create.
    const auto own = log_.signed_at.find(log_.request_of(late));
    const auto others = log_.signed_at.find(log_.request_of(early));
    if (own == log_.signed_at.end() || others == log_.signed_at.end()) continue;
    const bool predictable =
        is_predictable(log_.plan.commands[late]) && is_predictable(log_.plan.commands[early]);
    if (!coverage_.runs_unless(!predictable || log_.is_unmodelled(log_.document_of(late)),
                               Check::kLaterRequestWins))
      continue;
    if (*own->second.rbegin() >= *others->second.begin()) continue;
    fail(Check::kLaterRequestWins, description_of(log_.plan.commands[late]) +
                                       " replaced: " + description_of(log_.plan.commands[early]));
  }
}

}  // namespace simulation
