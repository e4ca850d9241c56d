// Checks the structure of an LMDB data file before LMDB maps it. LMDB trusts its pages, so a
// corrupt or truncated file would otherwise kill the process with a signal.
//
// The check traverses both trees of the newest meta page, and validates page numbers, flags,
// offsets and sizes. It ignores values, which have their own checksums. Above kFullCheckBytesMax it
// reads only branch pages, which are under one percent of the file and still reveal truncation.
//
// The layouts are MDB_page, MDB_meta and MDB_node from mdb.c of LMDB 0.9.24, on 64-bit machines.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "crdt/base/result.h"

namespace node {

// Takes about 0.1 s with a warm page cache, which bounds the delay at startup.
inline constexpr std::size_t kFullCheckBytesMax = 256 << 20;

// Returns why the file is not a usable store, or nothing if it is one. An empty file is not usable,
// because LMDB would silently initialize it. Returns an error if the file is missing or unreadable.
[[nodiscard]] crdt::Result<std::optional<std::string>> find_lmdb_corruption(
    const std::string& path);

}  // namespace node
