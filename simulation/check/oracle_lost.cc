// The part of the Oracle that tracks which data only lost disks had, and excuses it.
#include <algorithm>

#include "simulation/check/oracle.h"
#include "slack/fake/workspace.h"
#include "slack/incident/model/tasks.h"

namespace simulation {

using slack::incident::Detail;

namespace {

bool covered(const Outline& other, const std::pair<std::string, crdt::Dot>& value) {
  const auto version = other.versions.find(value.first);
  return version != other.versions.end() &&
         version->second.of(value.second.replica) >= value.second.counter;
}

}  // namespace

void Oracle::lost(const StoreView& node, const std::vector<Outline>& others) {
  any_loss_ = true;
  bool unreplicated = false;
  for (const auto& [request, count] : node.timeline_counts()) {
    const auto has_record = [&id = request](const Outline& other) {
      return other.timeline_requests.contains(id);
    };
    if (std::any_of(others.begin(), others.end(), has_record)) continue;
    excused_.insert(request);
    unreplicated = true;
  }
  if (unreplicated) coverage_.reach(Mark::kWipedWithUnreplicatedChanges);
  lost_tasks(node, others);
  lost_records(node, others);
  lost_values(node, others);
}

// Tasks are tracked separately because they outlive their records, which are purged.
void Oracle::lost_tasks(const StoreView& node, const std::vector<Outline>& others) {
  for (const auto& [index, label] : labels_) {
    const Command& command = plan_.commands[index];
    const std::string key = slack::fake::SlackWorkspace::document_key(command.channel);
    const crdt::RequestId request = slack::fake::SlackWorkspace::request_id(command.trigger);
    const auto document = node.documents.find(key);
    if (document == node.documents.end()) continue;
    const auto core = document->second.leaves.find(
        slack::incident::existence_path(slack::incident::task_id(request)));
    if (core == document->second.leaves.end()) continue;
    const bool elsewhere = std::any_of(others.begin(), others.end(), [&](const Outline& other) {
      return covered(other, {key, core->second.front().dot});
    });
    if (!elsewhere) excused_.insert(request);
  }
}

void Oracle::lost_records(const StoreView& node, const std::vector<Outline>& others) {
  excuse_lost_records(node, [&](const crdt::Bytes& key) {
    return std::any_of(others.begin(), others.end(),
                       [&](const Outline& other) { return other.requests.contains(key); });
  });
}

void Oracle::excuse_lost_records(const StoreView& node,
                                 const std::function<bool(const crdt::Bytes&)>& elsewhere) {
  StoreView alone;
  for (const auto& [key, value] : node.requests) {
    if (!elsewhere(key)) alone.requests.emplace(key, value);
  }
  for (const auto& [request, details] : alone.details()) {
    unrecorded_.insert(request);
    for (const auto& value : values_of(request, details)) values_without_record_.insert(value);
    // The document may have replicated already, and no other record says what replaced these
    // values.
    for (const auto& value : replaced_by(request, details)) lost_values_.insert(value);
  }
}

// Uses the version vectors, because a store can have a value without ever having had its record.
void Oracle::lost_values(const StoreView& node, const std::vector<Outline>& others) {
  for (const auto& [key, document] : node.documents) {
    for (const auto& [replica, counter] : document.version.entries()) {
      std::uint64_t elsewhere = 0;
      for (const Outline& other : others) {
        const auto version = other.versions.find(key);
        if (version == other.versions.end()) continue;
        elsewhere = std::max(elsewhere, version->second.of(replica));
      }
      if (elsewhere < counter) lost_ranges_[{key, replica}].push_back({elsewhere + 1, counter});
    }
  }
}

bool Oracle::is_gone(const std::string& key, const crdt::Dot& dot) const {
  if (lost_values_.contains({key, dot})) return true;
  const auto ranges = lost_ranges_.find({key, dot.replica});
  return ranges != lost_ranges_.end() &&
         std::any_of(ranges->second.begin(), ranges->second.end(), [&](const auto& range) {
           return range.first <= dot.counter && dot.counter <= range.second;
         });
}

void Oracle::excuse_unreachable(const StoreView& converged, const History::Details& details,
                                const std::vector<StoreView>& rest) {
  for (const StoreView& view : rest)
    excuse_lost_records(view,
                        [&](const crdt::Bytes& key) { return converged.requests.contains(key); });
  for (const auto& [request, handlings] : details) {
    for (const auto& value : values_of(request, handlings)) {
      const auto covers = [&value](const StoreView& view) {
        const auto document = view.documents.find(value.first);
        return document != view.documents.end() && document->second.version.covers(value.second);
      };
      if (!covers(converged) && std::any_of(rest.begin(), rest.end(), covers))
        lost_values_.insert(value);
    }
  }
}

// A repaired document's vector does not cover the dropped dots. Values that it covers must exist.
void Oracle::excuse_repaired(const StoreView& converged, const History::Details& details) {
  const bool corrupted =
      std::any_of(plan_.faults.begin(), plan_.faults.end(),
                  [](const Fault& fault) { return fault.kind == FaultKind::kCorruptStore; });
  if (!corrupted) return;
  for (const auto& [request, handlings] : details) {
    each_change(request, handlings, [&, &by = request](const std::string& key, const auto& change) {
      const auto document = converged.documents.find(key);
      if (document == converged.documents.end()) return;
      if (!document->second.version.covers(change.dot)) lost_values_.emplace(key, change.dot);
      const auto leaves = document->second.leaves.find(change.path);
      if (leaves == document->second.leaves.end()) return;
      for (const crdt::Leaf& leaf : leaves->second) {
        const bool same = leaf.origin.request == by && leaf.value == change.value;
        if (same) values_without_record_.emplace(key, leaf.dot);
      }
    });
  }
}

std::optional<std::string> Oracle::document_of(const crdt::RequestId& request) const {
  const auto command = by_request_.find(request);
  if (command == by_request_.end()) return std::nullopt;
  return slack::fake::SlackWorkspace::document_key(plan_.commands[command->second].channel);
}

void Oracle::each_change(const crdt::RequestId& request, const std::vector<Detail>& details,
                         const OnChange& visit) const {
  const auto key = document_of(request);
  if (!key) return;
  for (const Detail& detail : details) {
    for (const auto& change : detail.changes) visit(*key, change);
  }
}

Oracle::Values Oracle::values_of(const crdt::RequestId& request,
                                 const std::vector<Detail>& details) const {
  Values values;
  each_change(request, details,
              [&](const std::string& key, const auto& change) { values.emplace(key, change.dot); });
  return values;
}

Oracle::Values Oracle::replaced_by(const crdt::RequestId& request,
                                   const std::vector<Detail>& details) const {
  Values values;
  each_change(request, details, [&](const std::string& key, const auto& change) {
    for (const auto& old : change.old_values) values.emplace(key, old.dot);
  });
  return values;
}

}  // namespace simulation
