// The Oracle's checks of the converged state.
#include <algorithm>

#include "simulation/check/oracle.h"
#include "simulation/check/requested_writes.h"
#include "simulation/check/task_paths.h"
#include "simulation/plan/incidents.h"
#include "slack/fake/workspace.h"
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
  check_acknowledged(at, converged, details, rest);
  check_tasks_kept(at, converged, rest);
  if (dots_reused_) return;
  excuse_unreachable(converged, details, rest);
  excuse_repaired(converged, details);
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
    const crdt::RequestId request = slack::fake::SlackWorkspace::request_id(command.trigger);
    if (excused_.contains(request) || is_forgotten(index)) continue;
    const std::string path = slack::incident::existence_path(slack::incident::task_id(request));
    const auto holds = [&](const StoreView& view) {
      if (!view.corruption.empty()) return true;  // A corrupted store may have it.
      const auto found =
          view.documents.find(slack::fake::SlackWorkspace::document_key(command.channel));
      return found != view.documents.end() && found->second.leaves.contains(path);
    };
    if (holds(converged) || std::any_of(rest.begin(), rest.end(), holds)) continue;
    fail(at, "no acknowledged change is lost", "there is no task of: " + description_of(command));
  }
}

// A task that was shown as "#7b" must have that number, and that suffix if one was shown, on the
// converged nodes or on a node that never recovered.
void Oracle::check_labels(Time at, const StoreView& converged, const std::vector<StoreView>& rest) {
  if (any_loss_) return;
  for (const auto& [index, label] : labels_) {
    if (is_forgotten(index)) continue;
    const std::string id = slack::incident::task_id(
        slack::fake::SlackWorkspace::request_id(plan_.commands[index].trigger));
    const std::string key =
        slack::fake::SlackWorkspace::document_key(plan_.commands[index].channel);
    const auto means = [&, &shown = label](const StoreView& view) {
      const auto document = view.documents.find(key);
      return document != view.documents.end() && has_label(document->second, id, shown);
    };
    if (means(converged) || std::any_of(rest.begin(), rest.end(), means)) continue;
    fail(
        at, "a reference that was shown keeps its meaning",
        "#" + label + " is no name of what was added by: " + description_of(plan_.commands[index]));
  }
}

Oracle::WrittenValues Oracle::written_values(const History::Details& details) const {
  WrittenValues written_anywhere;
  for (const auto& [request, handlings] : details) {
    each_change(request, handlings, [&](const std::string& key, const auto& change) {
      written_anywhere.emplace(key, change.path, change.value);
    });
  }
  return written_anywhere;
}

void Oracle::check_acknowledged(Time at, const StoreView& converged,
                                const History::Details& details,
                                const std::vector<StoreView>& rest) {
  const auto recorded = converged.timeline_counts();
  const WrittenValues written_anywhere = any_loss_ ? WrittenValues{} : written_values(details);
  std::set<crdt::RequestId> behind;  // Requests that nodes have which never recovered.
  for (const StoreView& other : rest) {
    for (const auto& [request, count] : other.timeline_counts()) behind.insert(request);
  }
  for (const auto& [index, answer] : acknowledged_) {
    if (is_forgotten(index)) continue;
    const Command& command = plan_.commands[index];
    const crdt::RequestId request = slack::fake::SlackWorkspace::request_id(command.trigger);
    const bool excused = excused_.contains(request) || behind.contains(request);
    if (!recorded.contains(request)) {
      if (excused) continue;
      fail(at, "no acknowledged change is lost",
           description_of(command) + ", acknowledged by " + letter_of(answer.second) + " at " +
               to_text(answer.first) + ", has left no timeline record");
      continue;
    }
    const auto found = details.find(request);
    if (found != details.end()) {
      if (found->second.size() > 1) coverage_.reach(Mark::kHandledTwice);
      check_effect(at, index, found->second);
      const auto otherwise = changed_answers_.find(index);
      if (otherwise != changed_answers_.end() && found->second.size() == 1) {
        fail(at, "a retry gets the answer that was given",
             description_of(command) + otherwise->second);
      }
      if (!any_loss_) check_all_done(at, index, found->second, written_anywhere);
    } else if (!unrecorded_.contains(request) && !excused && !dots_reused_) {
      fail(at, "no acknowledged change is lost",
           description_of(command) + " has left no request record");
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
      fail(at, "a command does what it says",
           description_of(command) + " wrote " + change.path + " = " + change.value);
    }
  }
}

// Checks that the command wrote every requested field of each task that it changed. It may omit a
// value that is the default or that some request has written.
void Oracle::check_all_done(Time at, std::size_t index, const std::vector<Detail>& details,
                            const WrittenValues& written_anywhere) {
  const Command& command = plan_.commands[index];
  const std::string key = slack::fake::SlackWorkspace::document_key(command.channel);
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
      if (written.contains(path) || field.is_default ||
          written_anywhere.contains({key, path, field.value})) {
        continue;
      }
      fail(at, "a command does all that it says",
           description_of(command) + " did not write " + path + " = " + field.value);
    }
  }
}

// A press must change the task that the button belonged to. It must not replace a status that was
// set after the board was shown.
void Oracle::check_presses(Time at, const History::Details& details) {
  for (const auto& [index, seen] : pressed_) {
    const Command& command = plan_.commands[index];
    const auto found = details.find(slack::fake::SlackWorkspace::request_id(command.trigger));
    if (found == details.end() || is_forgotten(index)) continue;
    const auto was_shown = [&known = seen.status](const slack::incident::OldValue& old_value) {
      return std::find(known.begin(), known.end(), old_value.dot) != known.end();
    };
    for (const Detail& detail : found->second) {
      for (const slack::incident::FieldChange& change : detail.changes) {
        if (task_in(change.path) != seen.task) {
          fail(at, "a button means the task that it stands beside",
               description_of(command) + " wrote " + change.path);
        }
        const bool status = change.path == slack::incident::status_path(seen.task);
        const auto& olds = change.old_values;
        if (!status || std::all_of(olds.begin(), olds.end(), was_shown)) continue;
        fail(at, "a button changes no status that it never showed",
             description_of(command) + " wrote " + change.path + " = " + change.value);
      }
    }
  }
}

void Oracle::check_model(Time at, const StoreView& converged, const History& history) {
  for (const auto& [key, document] : converged.documents) {
    if (is_forgotten(key) || is_of_incident_workload(key)) continue;
    std::set<crdt::Dot> live;
    for (const auto& [path, siblings] : document.leaves) {
      if (!path.starts_with(kTaskPaths)) continue;
      for (const crdt::Leaf& leaf : siblings) {
        live.insert(leaf.dot);
        // A replacement that was lost with its writer's disk does not count.
        const auto& later = history.replacements_of(key, leaf.dot);
        const bool replaced =
            std::any_of(later.begin(), later.end(),
                        [&name = key, this](const crdt::Dot& dot) { return !is_gone(name, dot); });
        if (replaced) {
          fail(at, "nothing replaced comes back", describe_value(path, leaf.value, key));
        } else if (!values_without_record_.contains({key, leaf.dot}) &&
                   !history.written(key, leaf.dot)) {
          fail(at, "every value was asked for", describe_value(path, leaf.value, key));
        }
      }
    }
    for (const crdt::Dot& dot : history.live_dots(key)) {
      if (is_gone(key, dot) || live.contains(dot)) continue;
      fail(
          at, "no change is lost unless a later one saw it",
          "what " + description_of(plan_.commands[*history.writer(key, dot)]) + " wrote in " + key);
    }
  }
}

// A second handling of a request on another peer must not hide a change that saw the first.
void Oracle::check_shown(Time at, const StoreView& converged, const VisibleValues& shown,
                         const History& history, const History::Details& details) {
  for (const auto& [place, dot] : shown) {
    const auto& [key, path] = place;
    if (is_forgotten(key)) continue;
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
      if (!once || !history.saw(key, rival.dot, *author)) continue;
      fail(at, "a late retry hides no change that saw the original",
           description_of(plan_.commands[*author]) + " is shown, not " + rival.value);
    }
  }
}

// A request must not replace its own earlier write, or the write of a request that was signed
// later.
void Oracle::check_history(Time at, const History& history) {
  if (const auto twice = history.done_twice(); twice && !is_forgotten(*twice)) {
    fail(at, "nothing is done twice", description_of(plan_.commands[*twice]) + " has seen itself");
  }
  const auto signed_at = [&](std::size_t command) -> const std::set<std::int64_t>& {
    return signed_at_[slack::fake::SlackWorkspace::request_id(plan_.commands[command].trigger)];
  };
  for (const auto& [late, early] : history.replacements()) {
    if (is_forgotten(late)) continue;
    if (plan_.commands[early].text.starts_with("add ")) continue;  // Any edit beats a create.
    const auto& own = signed_at(late);
    const auto& others = signed_at(early);
    if (own.empty() || others.empty() || *own.rbegin() >= *others.begin()) continue;
    fail(at, "what was asked for later stands",
         description_of(plan_.commands[late]) +
             " replaced: " + description_of(plan_.commands[early]));
  }
}

}  // namespace simulation
