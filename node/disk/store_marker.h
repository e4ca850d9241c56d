// StoreMarker: which store a data file is: its format, and the cluster and node it belongs to.
//
// Shape    one row of the store's own, whose key begins with a zero byte; three lines.
#pragma once

#include <algorithm>
#include <array>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"

namespace node {

inline constexpr crdt::BytesView kMarkerKey("\0muster", 7);
inline constexpr crdt::BytesView kStoreFormat = "muster store 6";
// Read as well, so that a cluster can be upgraded peer by peer. Rows change as they are written,
// and some never are: these forms are read for good.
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

// Lines that are missing are empty.
[[nodiscard]] inline StoreMarker decode_marker(crdt::BytesView bytes) {
  StoreMarker marker;
  for (std::string* line : {&marker.format, &marker.cluster, &marker.node}) {
    const std::size_t end = std::min(bytes.find('\n'), bytes.size());
    *line = std::string(bytes.substr(0, end));
    bytes.remove_prefix(std::min(end + 1, bytes.size()));
  }
  return marker;
}

// Whether this program reads `what`, a store or a backup of one.
[[nodiscard]] inline crdt::Result<void> check_store_format(const std::string& what,
                                                           const std::string& format) {
  if (format == kStoreFormat || std::ranges::count(kOlderStoreFormats, format) > 0) return {};
  return crdt::Error(what + " has the format \"" + format + "\", but this program reads \"" +
                     std::string(kOlderStoreFormats.front()) + "\" to \"" +
                     std::string(kStoreFormat) + "\"; run the version of Muster that wrote it");
}

// Whether the store in `dir`, so marked, is the one of this peer.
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
