#include "simulation/check/persona_stores.h"

#include <algorithm>

#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/persona/model/picture_document.h"
#include "slack/workspace/persona/model/user.h"

namespace simulation {
namespace {

// Concatenates the values under the two prefixes.
std::string stored_values(const StoreView& view, std::string_view keys, std::string_view paths) {
  std::string values;
  for (const auto& [key, document] : view.documents) {
    if (!key.starts_with(keys)) continue;
    for (const auto& [path, leaves] : document.leaves) {
      if (!path.starts_with(paths)) continue;
      for (const crdt::Leaf& leaf : leaves) values += leaf.value;
    }
  }
  return values;
}

}  // namespace

std::string token_in_clear(const Disk::Contents& disk, const std::vector<std::string>& tokens) {
  for (const auto& [key, value] : disk) {
    const std::string row = key + value;
    if (!row.contains("xox")) continue;
    for (const std::string& token : tokens) {
      if (row.contains(token)) return token;
    }
  }
  return "";
}

std::string unreferenced_picture(const StoreView& view, const PictureLabels& labels) {
  const std::string stored = stored_values(view, "", "");
  const std::string references = stored_values(view, slack::documents::kPersonas.prefix, "pair/") +
                                 stored_values(view, slack::documents::kPersonas.prefix, "copy/");
  for (const auto& [hash, label] : labels) {
    if (!references.contains(hash) && stored.contains(picture_of_label(label))) return label;
  }
  return "";
}

PictureLabels claimed_pictures(const StoreView& view, const PictureLabels& labels) {
  PictureLabels found;
  for (const auto& [hash, label] : labels) {
    const auto document = view.documents.find(slack::persona::picture_key(hash));
    if (document == view.documents.end()) continue;
    const bool claimed = std::ranges::any_of(document->second.leaves, [](const auto& entry) {
      return entry.first.starts_with("claim/");
    });
    if (claimed) found.emplace(hash, label);
  }
  return found;
}

std::string claimed_picture_without_bytes(const StoreView& view, const PictureLabels& labels) {
  for (const auto& [hash, label] : claimed_pictures(view, labels)) {
    const std::string data = stored_values(view, slack::persona::picture_key(hash), "data/");
    if (!data.contains(picture_of_label(label))) return label;
  }
  return "";
}

std::string remaining_user_data(const StoreView& view) {
  for (const auto& [key, document] : view.documents) {
    if (!slack::documents::kSlackToken.has(key) || !document.leaves.contains("token")) continue;
    // An erased token is an empty value.
    for (const crdt::Leaf& leaf : document.leaves.at("token")) {
      if (!leaf.value.empty()) return key;
    }
  }
  for (const char* paths : {"pair/", "copy/", "seen/", "base/", "write/"}) {
    if (!stored_values(view, slack::documents::kPersonas.prefix, paths).empty())
      return std::string("values under ") + paths;
  }
  return "";
}

std::set<std::string> unreplicated_persona_data(const Outline& node,
                                                const std::vector<Outline>& others) {
  std::set<std::string> subjects;
  for (const auto& [key, version] : node.versions) {
    if (!slack::documents::kPersonas.has(key) && !slack::documents::kSlackToken.has(key)) continue;
    for (const auto& [replica, counter] : version.entries()) {
      bool shared = false;
      for (const Outline& other : others) {
        const auto theirs = other.versions.find(key);
        shared |= theirs != other.versions.end() && theirs->second.of(replica) >= counter;
      }
      if (!shared) subjects.insert(key.substr(key.rfind('/') + 1));
    }
  }
  return subjects;
}

}  // namespace simulation
