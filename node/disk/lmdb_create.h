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

// Address space that a tool maps beyond the end of a data file. It covers the largest transaction
// of a restore, and what a running peer adds while a reader opens the store.
inline constexpr std::uint64_t kMapHeadroomBytes = std::uint64_t{256} << 20;

// Returns a map size for the data file at `path`, which may be missing, plus `growth` bytes. By
// default LMDB maps the largest size that the file was ever opened with, which can exceed the
// process's address-space limit.
[[nodiscard]] std::uint64_t map_bytes_for(const std::string& path, std::uint64_t growth = 0);

// With one entry, so that whoever opens it later can tell it from every other file. 0, or what LMDB
// or the system says. REQUIRES that nobody else uses the folder.
[[nodiscard]] int create_lmdb_file(const std::string& path, std::uint64_t map_bytes,
                                   crdt::BytesView key, crdt::BytesView value);

}  // namespace node
