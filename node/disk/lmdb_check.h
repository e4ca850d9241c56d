// Looks over an LMDB data file before LMDB maps it: LMDB trusts its pages, so a damaged or
// shortened file would end the process with a signal instead of a sentence.
//
// Shape    walks the newest meta page's two trees: page numbers, flags, offsets and sizes must lie
//          inside the file. Values are not looked at: whoever wrote them put a checksum there.
// Size     the whole tree of files up to kFullCheckBytesMax; above, branch pages only (under one
//          percent of the file), which still finds a file that was cut short.
// Source   lmdb-0.9.24 mdb.c: MDB_page, MDB_meta, MDB_node, on 64-bit machines.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "crdt/base/result.h"

namespace node {

// Read in about 0.1 s from a warm page cache: no start should wait much longer for this.
inline constexpr std::size_t kFullCheckBytesMax = 256 << 20;

// Why the file is no usable store; nothing where it is one. An empty file is none: LMDB would make
// a new store of it, in silence. An Error where that cannot be told, as of one that is missing.
[[nodiscard]] crdt::Result<std::optional<std::string>> find_lmdb_corruption(
    const std::string& path);

}  // namespace node
