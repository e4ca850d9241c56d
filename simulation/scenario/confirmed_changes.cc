#include "simulation/scenario/confirmed_changes.h"

#include <algorithm>
#include <iterator>

#include "simulation/check/task_paths.h"
#include "slack/fake/reply_facts.h"
#include "slack/runtime/feature/documents.h"

namespace simulation {

bool ConfirmedChanges::Change::is_in(const StoreView& view) const {
  const auto has_version = [&](const auto& entry) {
    const auto found = view.documents.find(entry.first);
    return found != view.documents.end() && found->second.version.covers(entry.second);
  };
  return std::ranges::all_of(versions, has_version) &&
         std::ranges::all_of(records, [&](const auto& key) { return view.timeline.contains(key); });
}

std::set<ConfirmedChanges::Value> ConfirmedChanges::task_values(const StoreView& view) {
  std::set<Value> values;
  for (const auto& [key, document] : view.documents) {
    if (!slack::documents::kIncident.has(key)) continue;
    for (const auto& [path, leaves] : document.leaves) {
      if (!path.starts_with(kTaskPaths)) continue;
      for (const crdt::Leaf& leaf : leaves) values.emplace(key, path, leaf.dot);
    }
  }
  return values;
}

// Peers also write by themselves, for example when they merge two incidents.
std::set<ConfirmedChanges::Value> ConfirmedChanges::replaced_by_peers(const StoreView& view) const {
  const std::set<Value> kept = task_values(view);
  std::set<std::pair<std::string, std::string>> rewritten;
  for (const Value& value : kept) {
    if (!requested_.contains(value)) rewritten.emplace(std::get<0>(value), std::get<1>(value));
  }
  std::set<Value> replaced;
  for (const Value& value : requested_) {
    const auto& [key, path, dot] = value;
    if (rewritten.contains({key, path}) && !kept.contains(value) &&
        view.documents.at(key).version.covers(dot))
      replaced.insert(value);
  }
  return replaced;
}

void ConfirmedChanges::add(NodeIndex node, const StoreView& before, const node::HttpReply& reply) {
  const StoreView after = view_of(cluster_.machine(node).store());
  Change change{line_};
  for (const auto& [key, document] : after.documents) {
    const auto old = before.documents.find(key);
    if (old == before.documents.end() || old->second.version != document.version)
      change.versions[key] = document.version;
  }
  for (const auto& [key, value] : after.timeline) {
    if (!before.timeline.contains(key) && !is_receipt(key)) change.records.insert(key);
  }
  // The request can replace a peer's own write, which is all that shows what that one replaced.
  replaced_.merge(replaced_by_peers(before));
  const std::set<Value> had = task_values(before);
  const std::set<Value> has = task_values(after);
  std::ranges::set_difference(had, has, std::inserter(replaced_, replaced_.end()));
  std::ranges::set_difference(has, had, std::inserter(change.values, change.values.end()));
  requested_.insert(change.values.begin(), change.values.end());
  if (reply.status / 100 != 2) return;
  const bool reports_change =
      slack::fake::read_reply(reply.body).kind == slack::fake::ReplyKind::kChanged;
  if (reports_change && !is_retry_ && change.versions.empty()) unstored_.insert(line_);
  changes_.push_back(std::move(change));
}

void ConfirmedChanges::give_up_on(NodeIndex removed) {
  const StoreView gone = view_of(cluster_.machine(removed).store());
  std::vector<StoreView> left;
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    if (cluster_.placement().is_member(node))
      left.push_back(view_of(cluster_.machine(node).store()));
  }
  std::erase_if(changes_, [&](const Change& change) {
    const auto has_it = [&](const StoreView& view) { return change.is_in(view); };
    if (!has_it(gone) || std::ranges::any_of(left, has_it)) return false;
    given_up_.insert(change.line);
    return true;
  });
}

crdt::Result<void> ConfirmedChanges::check(const StoreView& view) const {
  const auto lost = [](int line, const std::string& how) {
    return crdt::Error("the change of line " + std::to_string(line) + " was confirmed, but " + how);
  };
  if (!unstored_.empty()) return lost(*unstored_.begin(), "was not stored");
  const std::set<Value> kept = task_values(view);
  const std::set<Value> rewritten = replaced_by_peers(view);
  for (const Change& change : changes_) {
    if (!change.is_in(view)) return lost(change.line, "no member has it");
    for (const Value& value : change.values) {
      const auto& [key, path, dot] = value;
      if (kept.contains(value) || replaced_.contains(value) || rewritten.contains(value)) continue;
      return lost(change.line, crdt::concat("its value at ", path, " in ", key, " has vanished"));
    }
  }
  return {};
}

}  // namespace simulation
