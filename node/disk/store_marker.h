// The metadata row that identifies a store. It has three lines: the format, the cluster and the
// peer.
#pragma once

#include <algorithm>
#include <array>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"

namespace node {

inline constexpr crdt::BytesView kMarkerKey("\0muster", 7);
inline constexpr crdt::BytesView kStoreFormat = "muster store 6";
// These are read too, so that a cluster can be upgraded one peer at a time. A row is converted only
// when it is next written, so support for them can never be dropped.
inline constexpr std::array<crdt::BytesView, 2> kOlderStoreFormats = {"muster store 4",
                                                                      "muster store 5"};

struct StoreMarker {
  std::string format;
  std::string cluster;
  std::string node;
};

[[nodiscard]] inline crdt::Bytes encode(const StoreMarker& marker) {
  return marker.format + "\n" + marker.cluster + "\n" + marker.node;
}

// Missing lines read as empty.
[[nodiscard]] inline StoreMarker decode_marker(crdt::BytesView bytes) {
  StoreMarker marker;
  for (std::string* line : {&marker.format, &marker.cluster, &marker.node}) {
    const std::size_t end = std::min(bytes.find('\n'), bytes.size());
    *line = std::string(bytes.substr(0, end));
    bytes.remove_prefix(std::min(end + 1, bytes.size()));
  }
  return marker;
}

// Fails unless this program can read `format`. `what` names the store or backup in the error.
[[nodiscard]] inline crdt::Result<void> check_store_format(const std::string& what,
                                                           const std::string& format) {
  if (format == kStoreFormat || std::ranges::contains(kOlderStoreFormats, format)) return {};
  return crdt::Error(what + " has the format \"" + format + "\", but this program reads \"" +
                     std::string(kOlderStoreFormats.front()) + "\" to \"" +
                     std::string(kStoreFormat) + "\"; run the version of Muster that wrote it");
}

// Fails unless the marker of the store in `dir` names this cluster and peer.
[[nodiscard]] inline crdt::Result<void> check_peer_of_store(const StoreMarker& marker,
                                                            const std::string& dir,
                                                            const std::string& cluster,
                                                            const std::string& node) {
  if (marker.cluster == cluster && marker.node == node) return {};
  return crdt::Error("the store in " + dir + " belongs to peer " + marker.node + " of cluster " +
                     marker.cluster + ", but the configuration is for peer " + node +
                     " of cluster " + cluster +
                     "; a peer cannot be renamed, so restore the original name, or set " +
                     "data_dir to another directory");
}

}  // namespace node
