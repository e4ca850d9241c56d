#include "slack/features/alerts/self/episodes.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

std::map<std::string, crdt::Bytes> leaves_of_episode(const TroubleEpisode& episode) {
  std::map<std::string, crdt::Bytes> leaves;
  for (const std::string& peer : episode.witnesses) leaves[crdt::child_path("witness", peer)];
  for (const std::string& hash : episode.members) leaves[crdt::child_path("member", hash)];
  if (episode.lasts_until != crdt::WallTime()) leaves["until"] = pack(episode.lasts_until);
  if (episode.is_closed) leaves["closed"];
  return leaves;
}

}  // namespace

std::map<std::string, TroubleEpisode> read_trouble_episodes(const crdt::Document& document) {
  std::map<std::string, TroubleEpisode> episodes;
  for (const crdt::Leaf& leaf : document.leaves()) {
    const std::size_t slash = leaf.path.find('/');
    TroubleEpisode& episode = episodes[crdt::unescape_part(leaf.path.substr(0, slash))];
    const std::string part = leaf.path.substr(slash + 1);
    const std::string name = crdt::unescape_part(part.substr(part.find('/') + 1));
    if (part.starts_with("witness/")) episode.witnesses.insert(name);
    if (part.starts_with("member/")) episode.members.insert(name);
    if (part == "until")
      episode.lasts_until = std::max(episode.lasts_until, unpack<crdt::WallTime>(leaf.value));
    episode.is_closed |= part == "closed";
  }
  return episodes;
}

void store_trouble_episode(FeatureContext& context, const std::string& key,
                           const TroubleEpisode& before, const TroubleEpisode& after) {
  if (before == after) return;
  const std::string root = crdt::escape_part(key) + '/';
  context.update(documents::kTrouble.key(), context.cluster_time(), [&](crdt::Edit& edit) {
    auto stored = leaves_of_episode(before);
    for (const auto& [path, value] : leaves_of_episode(after)) {
      const auto known = stored.extract(path);
      if (!known || known.mapped() != value) edit.write(root + path, value);
    }
    for (const auto& [path, value] : stored) edit.remove(root + path);
  });
}

}  // namespace slack::alerts
