#include "node/state/export.h"

#include <sodium.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "crdt/codec/codec.h"
#include "crdt/repository/keyspace.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/utf8.h"

namespace node {
namespace {

using nlohmann::json;
using nlohmann::ordered_json;

constexpr int kFormat = 2;
constexpr int kBase64 = sodium_base64_VARIANT_ORIGINAL;

ordered_json text_of(crdt::BytesView bytes) {
  if (slack::to_valid_utf8(bytes) == bytes) return std::string(bytes);
  std::string base64(sodium_base64_ENCODED_LEN(bytes.size(), kBase64), '\0');
  sodium_bin2base64(base64.data(), base64.size(), crdt::unsigned_data(bytes), bytes.size(),
                    kBase64);
  base64.pop_back();  // The terminating NUL.
  return {{"base64", std::move(base64)}};
}

// Parses one line. error() keeps the first error. If it is set, the result is meaningless.
class LineReader {
 public:
  [[nodiscard]] const std::string& error() const { return error_; }

  ExportLine read(const json& line) {
    if (!line.is_object()) fail("not a JSON object");
    if (line.contains("document")) return document(line);
    if (line.contains("record")) return record(line);
    if (line.contains("muster_export")) return head(line);
    if (line.contains("end")) {
      return ExportEnd{number(field(line, "documents"), "documents"),
                       number(field(line, "records"), "records")};
    }
    fail("neither a document nor a record");
    return ExportEnd{};
  }

 private:
  void fail(std::string what) {
    if (error_.empty()) error_ = std::move(what);
  }

  const json& field(const json& object, const std::string& name) {
    static const json kNothing;
    const json* found = slack::member(object, name);
    if (found == nullptr) fail("\"" + name + "\" is missing");
    return found == nullptr ? kNothing : *found;
  }

  std::string text(const json& value, const std::string& name) {
    if (value.is_string()) return value.get<std::string>();
    fail("\"" + name + "\" is not a string");
    return {};
  }

  crdt::Bytes bytes(const json& object, const std::string& name) {
    const json& value = field(object, name);
    if (!value.is_object()) return text(value, name);
    const std::string base64 = text(field(value, "base64"), name);
    crdt::Bytes out(base64.size(), '\0');
    std::size_t size = 0;
    const bool valid =
        sodium_base642bin(reinterpret_cast<unsigned char*>(out.data()), out.size(), base64.data(),
                          base64.size(), nullptr, &size, nullptr, kBase64) == 0;
    if (!valid) fail("\"" + name + "\" is not valid base64");
    out.resize(size);
    return out;
  }

  std::uint64_t number(const json& value, const std::string& name) {
    if (value.is_number_unsigned()) return value.get<std::uint64_t>();
    fail("\"" + name + "\" is not a non-negative integer");
    return 0;
  }

  std::uint64_t counter(const json& value, const std::string& name) {
    const std::uint64_t counter = number(value, name);
    if (counter == 0 || counter > crdt::kCounterMax) {
      fail("a counter in \"" + name + "\" is out of range");
    }
    return counter;
  }

  std::uint64_t hex(std::string_view digits, const std::string& name) {
    const auto value = crdt::parse_integer<std::uint64_t>(digits, 16);
    if (digits.size() != 16 || !value) {
      fail("an id in \"" + name + "\" is not 16 hexadecimal digits");
    }
    return value.value_or(0);
  }

  crdt::ReplicaId replica(std::string_view digits, const std::string& name) {
    const crdt::ReplicaId id{hex(digits, name)};
    if (id == crdt::ReplicaId{}) fail("an id in \"" + name + "\" is zero");
    return id;
  }

  crdt::Leaf leaf(const json& value) {
    crdt::Leaf leaf;
    leaf.path = bytes(value, "path");
    const json& dot = field(value, "dot");
    if (!dot.is_array() || dot.size() != 2) {
      fail("\"dot\" is not an id and a counter");
      return leaf;
    }
    leaf.dot = {replica(text(dot[0], "dot"), "dot"), counter(dot[1], "dot")};
    const json& timestamp = field(value, "rank");
    if (!timestamp.is_number_integer()) fail("\"rank\" is not an integer");
    leaf.timestamp.micros = timestamp.is_number_integer() ? timestamp.get<std::int64_t>() : 0;
    std::string request = text(field(value, "request"), "request");
    if (request.size() != 32) fail("\"request\" is not 32 hexadecimal digits");
    request.resize(32);
    leaf.origin.request = {hex(std::string_view(request).substr(0, 16), "request"),
                           hex(std::string_view(request).substr(16), "request")};
    leaf.origin.author = bytes(value, "author");
    leaf.value = bytes(value, "value");
    return leaf;
  }

  crdt::VersionVector version(const json& value) {
    crdt::VersionVector version;
    if (!value.is_object()) fail("\"context\" is not an object");
    if (!value.is_object() || !error_.empty()) return version;
    for (const auto& [name, count] : value.items()) {
      const crdt::ReplicaId id = replica(name, "context");
      const std::uint64_t covered = counter(count, "context");
      if (version.of(id) != 0) fail("\"context\" names a replica twice");
      if (!error_.empty()) return version;
      version.advance(id, covered);
    }
    return version;
  }

  DocumentImport document(const json& line) {
    DocumentImport document;
    document.key = bytes(line, "document");
    if (!crdt::keyspace::valid_document_key(document.key)) fail("\"document\" is not a valid key");
    crdt::Fragment whole;
    whole.version = version(field(line, "context"));
    const json& leaves = field(line, "leaves");
    if (!leaves.is_array() || leaves.size() > crdt::kLeavesMax) {
      fail("\"leaves\" is not a list, or is too long");
    }
    if (!error_.empty()) return document;
    for (const json& value : leaves) {
      whole.fresh.push_back(leaf(value));
      if (!whole.version.covers(whole.fresh.back().dot))
        fail("a dot is not covered by \"context\"");
      if (!error_.empty()) return document;
    }
    std::sort(whole.fresh.begin(), whole.fresh.end(),
              [](const crdt::Leaf& a, const crdt::Leaf& b) { return a.dot < b.dot; });
    // A round trip through the codec applies the validation that data from peers gets.
    auto decoded = crdt::decode_fragment(crdt::encode(whole));
    if (decoded) document.fragment = std::move(*decoded);
    if (!decoded) fail(decoded.error().message);
    return document;
  }

  crdt::Record record(const json& line) {
    crdt::Record record{bytes(line, "record"), bytes(line, "value")};
    const std::size_t size = record.key.size();
    if (size == 0 || size > crdt::kRecordKeyBytesMax) fail("\"record\" is not a valid key");
    if (record.value.size() > crdt::kRecordValueBytesMax) fail("\"value\" is too long");
    return record;
  }

  ExportHeader head(const json& line) {
    if (field(line, "muster_export") != kFormat)
      fail("the export is from another version of Muster");
    return {text(field(line, "cluster"), "cluster"), text(field(line, "node"), "node"),
            text(field(line, "made_at"), "made_at")};
  }

  std::string error_;
};

}  // namespace

std::string to_line(const ExportHeader& head) {
  return ordered_json{{"muster_export", kFormat},
                      {"cluster", head.cluster},
                      {"node", head.node},
                      {"made_at", head.made_at}}
      .dump();
}

std::string to_line(const std::string& key, const crdt::Document& document) {
  ordered_json version = ordered_json::object();
  for (const auto& [replica, counter] : document.version().entries()) {
    version[crdt::to_hex(crdt::big_endian(replica.value))] = counter;
  }
  ordered_json leaves = ordered_json::array();
  for (const crdt::Leaf& leaf : document.leaves()) {
    const std::string replica = crdt::to_hex(crdt::big_endian(leaf.dot.replica.value));
    leaves.push_back({{"path", text_of(leaf.path)},
                      {"dot", {replica, leaf.dot.counter}},
                      {"rank", leaf.timestamp.micros},
                      {"request", crdt::to_string(leaf.origin.request)},
                      {"author", text_of(leaf.origin.author)},
                      {"value", text_of(leaf.value)}});
  }
  return ordered_json{
      {"document", text_of(key)}, {"context", std::move(version)}, {"leaves", std::move(leaves)}}
      .dump();
}

std::string to_line(const crdt::Record& record) {
  return ordered_json{{"record", text_of(record.key)}, {"value", text_of(record.value)}}.dump();
}

std::string to_line(const ExportEnd& end) {
  return ordered_json{{"end", true}, {"documents", end.documents}, {"records", end.records}}.dump();
}

crdt::Result<ExportLine> parse_export(const json& line) {
  LineReader reader;
  ExportLine read = reader.read(line);
  if (!reader.error().empty()) return crdt::Error(reader.error());
  return read;
}

crdt::Result<ExportLine> parse_export(std::string_view line) {
  const auto parsed = slack::parse_json(line);
  if (!parsed) return crdt::Error("not valid JSON in UTF-8");
  return parse_export(*parsed);
}

crdt::Result<Imported> import_line(crdt::Repository& repository, ExportLine line) {
  if (auto* document = std::get_if<DocumentImport>(&line)) {
    const auto held = repository.document(document->key);
    if (!held) return held.error();
    // No valid file has dots that this replica has not issued yet.
    const crdt::ReplicaId self = repository.epoch();
    if (document->fragment.version.of(self) > (*held)->version().of(self)) {
      return crdt::Error("the document claims changes by this peer that it never made");
    }
    auto merged = repository.merge(document->key, document->fragment);
    if (!merged) return merged.error();
    if (merged->too_large) return crdt::Error("the merged document would exceed the size limit");
    return Imported{merged->seq, std::move(merged->change)};
  }
  if (auto* record = std::get_if<crdt::Record>(&line)) {
    crdt::Change change{{}, {std::move(*record)}};
    const auto outcome = repository.apply(change);
    if (!outcome) return outcome.error();
    return Imported{outcome->seq, std::move(change)};
  }
  return Imported{};
}

}  // namespace node
