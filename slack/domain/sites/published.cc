#include "slack/domain/sites/published.h"

#include "crdt/document/path.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::sites {
namespace {

constexpr std::string_view kPublishedPrefix = "peer";

PublishedPeers read_published_peers(const crdt::Document& document) {
  PublishedPeers peers;
  for (const crdt::Leaf& leaf : document.leaves()) {
    const std::string_view path = leaf.path;
    peers[crdt::unescape_part(path.substr(path.find('/') + 1))] =
        unpack<Published>(document.winner(path)->value);
  }
  return peers;
}

}  // namespace

Decoded<PublishedPeers> published_peers(DocumentReader& documents) {
  return decoded<&read_published_peers>(documents, documents::kSites.key());
}

std::vector<Place> places_of_members(FeatureContext& context) {
  const auto published = published_peers(context);
  std::vector<Place> places;
  for (const std::string& name : context.peer_names())
    places.push_back(published && published->contains(name) ? published->at(name).place : Place());
  places.front() = context.settings().of<Place>();
  return places;
}

void publish(FeatureContext& context, const Published& own) {
  const std::string path = crdt::child_path(kPublishedPrefix, context.peer_names().front());
  context.update(documents::kSites.key(), context.cluster_time(),
                 [&](crdt::Edit& edit) { edit.write(path, pack(own)); });
}

std::optional<Place> place_with_host(DocumentReader& documents, std::string_view host) {
  const auto peers = published_peers(documents);
  if (!peers) return std::nullopt;
  for (const auto& [name, peer] : *peers) {
    if (!peer.place.url.empty() && has_host(peer.place.url, host)) return peer.place;
  }
  return std::nullopt;
}

}  // namespace slack::sites
