// Creates an LMDB data file atomically. LMDB writes the first two pages of a new file without a
// sync, so a power loss at that point would leave a file that it cannot open.
//
// The file is built under a temporary name, synced and renamed, and then the directory is synced. A
// temporary file from an earlier attempt is deleted.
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

// Creates the file with one entry, by which it can be recognized later. Returns 0, an LMDB error
// code or an errno. REQUIRES that no other process uses the directory.
[[nodiscard]] int create_lmdb_file(const std::string& path, std::uint64_t map_bytes,
                                   crdt::BytesView key, crdt::BytesView value);

}  // namespace node
