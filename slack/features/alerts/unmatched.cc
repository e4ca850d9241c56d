#include "slack/features/alerts/unmatched.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

void drop_oldest_unmatched(crdt::Edit& edit, std::size_t kept) {
  std::set<std::pair<crdt::LwwTimestamp, std::string>> entries;
  for (const auto& [path, leaves] : edit.document().groups()) {
    entries.emplace(leaves.front().timestamp, path);
  }
  while (entries.size() > kept) edit.remove(entries.extract(entries.begin()).value().second);
}

}  // namespace

bool keep_unmatched(FeatureContext& context, const std::string& group,
                    const std::vector<Ending>& endings) {
  if (endings.empty() || crdt::injected(crdt::Bug::kEarlyResolutionDropped)) return true;
  const std::string prefix = group.substr(kGroupKeyPrefix.size()) + '/';
  return context.update(std::string(kUnmatchedKey), context.slack_time(), [&](crdt::Edit& edit) {
    std::map<std::string, crdt::WallTime> added;
    for (const Ending& ending : endings) {
      const std::string path = prefix + ending.id.text();
      if (added.size() < kUnmatchedMax && edit.document().at(path).empty()) {
        added.emplace(path, ending.end);
      }
    }
    drop_oldest_unmatched(edit, kUnmatchedMax - added.size());
    for (const auto& [path, end] : added) edit.write(path, pack(end));
  });
}

void apply_unmatched(FeatureContext& context, Recorder& recorder) {
  const auto document = context.copy_of(std::string(kUnmatchedKey));
  if (!document) return;
  const auto apply = [&](const auto&, auto leaves, std::string_view name) {
    const auto id = FiringId::from_text(name);
    if (id) recorder.end({*id, unpack<crdt::WallTime>(leaves.front().value)});
  };
  crdt::for_each_below(*document, recorder.group().key.substr(kGroupKeyPrefix.size()), apply);
}

std::set<std::string> groups_with_unmatched(FeatureContext& context) {
  std::set<std::string> groups;
  const auto document = context.copy_of(std::string(kUnmatchedKey));
  if (!document) return groups;
  for (const auto& [path, leaves] : document->groups()) {
    groups.insert(std::string(kGroupKeyPrefix) + path.substr(0, path.find('/')));
  }
  return groups;
}

}  // namespace slack::alerts
