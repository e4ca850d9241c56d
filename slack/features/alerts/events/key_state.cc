#include "slack/features/alerts/events/key_state.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kListingsKept = 8;

std::string listing_path(const Listing& listing) {
  return "l/" + to_string(crdt::request_id_of({listing.group, listing.id().text()}));
}

}  // namespace

crdt::Result<KeyState> load_key_state(FeatureContext& context, const std::string& key) {
  const auto document = context.copy_of(key);
  if (!document) return document.error();
  KeyState state{key};
  crdt::for_each_below(*document, "l", [&](auto&, auto leaves, auto) {
    for (const crdt::Leaf& leaf : leaves) state.listings.push_back(unpack<Listing>(leaf.value));
  });
  std::ranges::stable_sort(state.listings, {}, &Listing::triggered);
  for (const crdt::Leaf& leaf : document->at("end")) {
    state.end = std::max(state.end, unpack<crdt::WallTime>(leaf.value));
  }
  return state;
}

bool store_listing(FeatureContext& context, const KeyState& state, const Listing& listing) {
  const std::string path = listing_path(listing);
  std::set<std::string> kept{path};
  std::set<std::string> dropped;
  for (auto other = state.listings.rbegin(); other != state.listings.rend(); ++other) {
    const std::string other_path = listing_path(*other);
    (kept.size() < kListingsKept || kept.contains(other_path) ? kept : dropped).insert(other_path);
  }
  return context.update(state.key, context.cluster_time(), [&](crdt::Edit& edit) {
    for (const std::string& other : dropped) edit.remove(other);
    edit.write(path, pack(listing));
  });
}

bool store_end(FeatureContext& context, const KeyState& state) {
  return context.update(state.key, context.cluster_time(),
                        [&](crdt::Edit& edit) { edit.write("end", pack(state.end)); });
}

}  // namespace slack::alerts
