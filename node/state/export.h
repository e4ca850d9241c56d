// The export format: a store's contents as lines of JSON, one object per line.
//
// 1. The header is {"muster_export": 2, "cluster", "node", "made_at"}.
// 2. A document is {"document": key, "context": {replica: counter}, "leaves": [...]}, where
//    "context" is the version vector. A leaf is {"path", "dot": [replica, counter], "rank",
//    "request", "author", "value"}, where "rank" is the last-writer-wins timestamp.
// 3. A record is {"record": key, "value"}.
// 4. The last line is {"end": true, "documents": n, "records": n}.
//
// Bytes that are not UTF-8 are written as {"base64": "..."}. Replica and request ids are
// hexadecimal. In a file, each line also has a "sum" (node/backup/export_checksum.h), which this
// code ignores.
//
// An import merges each line like data from a peer. It is therefore idempotent, and an old file
// undoes no newer change. It gets the same validation too (crdt/codec/codec.h), with errors that
// name the field.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <variant>

#include "crdt/base/result.h"
#include "crdt/repository/repository.h"

namespace node {

struct ExportHeader {
  std::string cluster;
  std::string node;
  std::string made_at;
};

struct ExportEnd {
  std::uint64_t documents = 0;
  std::uint64_t records = 0;
};

[[nodiscard]] std::string to_line(const ExportHeader& head);
[[nodiscard]] std::string to_line(const std::string& key, const crdt::Document& document);
[[nodiscard]] std::string to_line(const crdt::Record& record);
[[nodiscard]] std::string to_line(const ExportEnd& end);

struct DocumentImport {
  std::string key;
  crdt::Fragment fragment;  // The whole document, as sent to a peer that has none of it.
};
using ExportLine = std::variant<ExportHeader, DocumentImport, crdt::Record, ExportEnd>;

[[nodiscard]] crdt::Result<ExportLine> parse_export(const nlohmann::json& line);
[[nodiscard]] crdt::Result<ExportLine> parse_export(std::string_view line);

// The change that an import made, for relaying to other peers. `seq` is 0 if nothing changed.
struct Imported {
  std::uint64_t seq = 0;
  crdt::Change change;
};

// Merges one document or record. A header or end line changes nothing.
[[nodiscard]] crdt::Result<Imported> import_line(crdt::Repository& repository, ExportLine line);

}  // namespace node
