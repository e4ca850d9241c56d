// What each peer says about its place and about the public addresses. Only that peer writes it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "slack/domain/sites/place.h"
#include "slack/runtime/derived/decoded.h"
#include "slack/runtime/feature/context.h"

namespace slack::sites {

// A peer has one for an address that its probes have once reached. It is then a *witness*.
struct Verdict {
  std::optional<crdt::WallTime> failing_since{};
  std::string error{};

  static auto fields(auto& self) { return std::tie(self.failing_since, self.error); }
  bool operator==(const Verdict&) const = default;
};

struct Published {
  Place place{};
  std::string probe_key{};  // Signs the answers to this peer's probes.
  std::map<std::string, Verdict> verdicts{};
  // When a real request last came through an address whose probes were failing.
  std::map<std::string, crdt::WallTime> arrivals{};

  static auto fields(auto& self) {
    return std::tie(self.probe_key, self.verdicts, self.arrivals, self.place);
  }
  bool operator==(const Published&) const = default;
};

// By the peer's name. It includes removed peers.
using PublishedPeers = std::map<std::string, Published, std::less<>>;

[[nodiscard]] Decoded<PublishedPeers> published_peers(DocumentReader& documents);
// In the order of FeatureContext::peer_names(). The place of a peer that has published none is
// empty, and so are all but this peer's while the document is corrupt.
[[nodiscard]] std::vector<Place> places_of_members(FeatureContext& context);
void publish(FeatureContext& context, const Published& own);

// Returns the place whose site has the address that a request's Host header names.
[[nodiscard]] std::optional<Place> place_with_host(DocumentReader& documents,
                                                   std::string_view host);

}  // namespace slack::sites
