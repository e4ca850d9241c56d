#include "simulation/check/lost_data.h"

#include <algorithm>

#include "simulation/check/task_paths.h"
#include "slack/fake/workspace.h"

namespace simulation {

LostData::LostData(const Plan& plan, const AffectedDocuments& affected)
    : plan_(plan), affected_(affected) {
  for (const Command& command : plan.commands) {
    document_of_.emplace(slack::fake::SlackWorkspace::request_id(command.trigger),
                         slack::fake::SlackWorkspace::document_key(command.channel));
  }
}

bool LostData::add_store(const StoreView& node, const std::vector<Outline>& others) {
  bool unreplicated = false;
  for (const auto& [request, count] : node.timeline_counts()) {
    const auto has_copy = [&id = request](const Outline& other) {
      return other.timeline_requests.contains(id);
    };
    if (std::ranges::any_of(others, has_copy)) continue;
    requests_.insert(request);
    unreplicated = true;
  }
  documents_.merge(add_records(node, [&](const crdt::Bytes& key) {
    return std::ranges::any_of(others,
                               [&](const Outline& other) { return other.requests.contains(key); });
  }));
  add_values(node, others);
  add_labels(node);
  return unreplicated;
}

void LostData::add_task(const crdt::RequestId& request, const StoreView& node,
                        const std::vector<Outline>& others) {
  const std::string& key = document_of_.at(request);
  const auto document = node.documents.find(key);
  if (document == node.documents.end()) return;
  const auto marker = document->second.leaves.find(
      slack::incident::existence_path(slack::incident::task_id(request)));
  if (marker == document->second.leaves.end()) return;
  const bool elsewhere = std::ranges::any_of(others, [&](const Outline& other) {
    const auto version = other.versions.find(key);
    return version != other.versions.end() && version->second.covers(marker->second.front().dot);
  });
  if (!elsewhere) requests_.insert(request);
}

AffectedDocuments::Keys LostData::add_records(
    const StoreView& node, const std::function<bool(const crdt::Bytes&)>& elsewhere) {
  StoreView alone;
  for (const auto& [key, value] : node.requests) {
    if (!elsewhere(key)) alone.requests.emplace(key, value);
  }
  AffectedDocuments::Keys documents;
  for (const auto& [request, details] : alone.details()) {
    records_.insert(request);
    each_change(request, details, [&](const std::string& key, const auto& change) {
      documents.insert(key);
      values_without_record_.emplace(key, change.dot);
      // The document may have replicated already, and no other record says what replaced these
      // values.
      for (const auto& old : change.old_values) values_.emplace(key, old.dot);
    });
  }
  return documents;
}

// Uses the version vectors, because a store can have a value without ever having had its record.
void LostData::add_values(const StoreView& node, const std::vector<Outline>& others) {
  for (const auto& [key, document] : node.documents) {
    for (const auto& [replica, counter] : document.version.entries()) {
      std::uint64_t elsewhere = 0;
      for (const Outline& other : others) {
        const auto version = other.versions.find(key);
        if (version == other.versions.end()) continue;
        elsewhere = std::max(elsewhere, version->second.of(replica));
      }
      if (elsewhere >= counter) continue;
      ranges_[{key, replica}].emplace_back(elsewhere + 1, counter);
      documents_.insert(key);
    }
  }
}

void LostData::add_labels(const StoreView& node) {
  for (const auto& [key, document] : node.documents) {
    for (const auto& [path, siblings] : document.leaves) {
      if (!path.starts_with(kTaskPaths) || !path.ends_with("/core")) continue;
      for (const crdt::Leaf& leaf : siblings) {
        const auto header = slack::incident::decode_task_header(leaf.value);
        if (header) labels_.emplace(key, header->number, header->suffix);
      }
    }
  }
}

bool LostData::has_value(const std::string& key, const crdt::Dot& dot) const {
  if (values_.contains({key, dot})) return true;
  const auto ranges = ranges_.find({key, dot.replica});
  return ranges != ranges_.end() && std::ranges::any_of(ranges->second, [&](const Range& range) {
           return range.first <= dot.counter && dot.counter <= range.second;
         });
}

void LostData::add_unreachable(const StoreView& converged, const History::Details& details,
                               const std::vector<StoreView>& rest) {
  for (const StoreView& view : rest) {
    add_records(view, [&](const crdt::Bytes& key) { return converged.requests.contains(key); });
  }
  for (const auto& [request, handlings] : details) {
    each_change(request, handlings, [&](const std::string& key, const auto& change) {
      const auto covers = [&](const StoreView& view) {
        const auto document = view.documents.find(key);
        return document != view.documents.end() && document->second.version.covers(change.dot);
      };
      if (!covers(converged) && std::ranges::any_of(rest, covers)) values_.emplace(key, change.dot);
    });
  }
}

// A repaired document's vector does not cover the dropped dots. Values that it covers must exist.
void LostData::add_repaired(const StoreView& converged, const History::Details& details) {
  if (!std::ranges::contains(plan_.faults, FaultKind::kCorruptStore, &Fault::kind)) return;
  for (const auto& [request, handlings] : details) {
    each_change(request, handlings, [&, &by = request](const std::string& key, const auto& change) {
      if (!affected_.corrupted.contains(key) && !has_request(by) && !has_record(by)) return;
      const auto document = converged.documents.find(key);
      if (document == converged.documents.end()) return;
      if (!document->second.version.covers(change.dot)) values_.emplace(key, change.dot);
      const auto leaves = document->second.leaves.find(change.path);
      if (leaves == document->second.leaves.end()) return;
      for (const crdt::Leaf& leaf : leaves->second) {
        const bool same = leaf.origin.request == by && leaf.value == change.value;
        if (same) values_without_record_.emplace(key, leaf.dot);
      }
    });
  }
}

void LostData::each_change(const crdt::RequestId& request,
                           const std::vector<slack::incident::Detail>& details,
                           const OnChange& visit) const {
  const auto key = document_of_.find(request);
  if (key == document_of_.end()) return;
  for (const slack::incident::Detail& detail : details) {
    for (const auto& change : detail.changes) visit(key->second, change);
  }
}

}  // namespace simulation
