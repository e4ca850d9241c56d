#include "crdt/repository/retention_cutoff.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>

#include "crdt/base/hash64.h"
#include "crdt/base/parse_integer.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

constexpr std::string_view kBefore = "before";
constexpr std::string_view kOf = "of/";

std::string text_of(WallTime time) {
  return std::to_string(std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count());
}

std::optional<WallTime> time_in(const Bytes& text) {
  // Far beyond any real clock, and still fits a WallTime.
  constexpr std::int64_t kSecondsMax = std::int64_t{1} << 40;
  const auto seconds = parse_integer<std::int64_t>(text);
  if (!seconds || *seconds < 0 || *seconds > kSecondsMax) return std::nullopt;
  return WallTime(std::chrono::seconds(*seconds));
}

}  // namespace

std::uint64_t document_id(std::string_view document_key) { return hash64(document_key); }

RetentionCutoff::RetentionCutoff(const Document& document) {
  for (const auto& [name, group] : document.groups()) {
    for (const Leaf& leaf : group) {
      const std::optional<WallTime> time = time_in(leaf.value);
      if (!time) continue;
      const std::string_view path = leaf.path;
      if (path == kBefore) before_ = std::max(before_, *time);
      if (!path.starts_with(kOf)) continue;
      if (!keyspace::valid_document_key(path.substr(kOf.size()))) continue;
      WallTime& of = documents_[std::string(path.substr(kOf.size()))];
      of = std::max(of, *time);
    }
  }
  for (const auto& [key, time] : documents_) by_document_id_[document_id(key)] = time;
}

bool RetentionCutoff::has_expired(const RecordOrigin& origin) const {
  if (origin.made < before_) return true;
  const auto found = by_document_id_.find(origin.document);
  return found != by_document_id_.end() && origin.made < found->second;
}

WallTime RetentionCutoff::of(std::string_view document_key) const {
  const auto found = by_document_id_.find(document_id(document_key));
  return found == by_document_id_.end() ? before_ : std::max(before_, found->second);
}

bool RetentionCutoff::join(const RetentionCutoff& other) {
  const RetentionCutoff was = *this;
  before_ = std::max(before_, other.before_);
  for (const auto& [key, time] : other.documents_) {
    WallTime& of = documents_[key];
    of = std::max(of, time);
    by_document_id_[document_id(key)] = of;
  }
  return !(*this == was);
}

bool exceeds_limit(const Leaf& leaf, const CutoffLimit& limit) {
  const std::optional<WallTime> time = time_in(leaf.value);
  if (!time) return false;
  return *time > (leaf.path.starts_with(kOf) ? limit.of : limit.before);
}

void advance_cutoff(Edit& edit, WallTime before) { edit.write(kBefore, text_of(before)); }

void advance_document_cutoff(Edit& edit, std::string_view document_key, WallTime before) {
  edit.write(std::string(kOf) + std::string(document_key), text_of(before));
}

}  // namespace crdt
