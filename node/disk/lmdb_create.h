// Makes a new LMDB data file, whole or not at all: LMDB itself writes the first two pages of one
// without a sync, and a power cut there leaves what no LMDB opens again.
//
// Shape    built under another name, synced, then renamed into place; the folder is synced, too.
//          What an earlier attempt left under that name is thrown away.
#pragma once

#include <cstdint>
#include <string>

#include "crdt/base/bytes.h"

namespace node {

inline constexpr std::uint64_t kMapAlign = 1 << 20;  // A multiple of any page size.

// With one entry, so that whoever opens it later can tell it from every other file. 0, or what LMDB
// or the system says. REQUIRES that nobody else uses the folder.
[[nodiscard]] int create_lmdb_file(const std::string& path, std::uint64_t map_bytes,
                                   crdt::BytesView key, crdt::BytesView value);

}  // namespace node
