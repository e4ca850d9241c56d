#include "slack/domain/incident/model/click.h"

#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/bytes.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/base/parse_integer.h"
#include "slack/domain/incident/model/tasks.h"

namespace slack::incident {
namespace {

constexpr std::size_t kReplicaDigits = 16;

std::optional<crdt::Dot> decode_dot(std::string_view text) {
  if (text.size() < kReplicaDigits + 2 || text[kReplicaDigits] != '.') return std::nullopt;
  const crdt::Bytes replica = crdt::from_hex(text.substr(0, kReplicaDigits));
  if (replica.size() != sizeof(std::uint64_t)) return std::nullopt;
  const auto counter = crdt::parse_integer<std::uint64_t>(text.substr(kReplicaDigits + 1));
  if (!counter) return std::nullopt;
  return crdt::Dot{{crdt::from_big_endian(replica)}, *counter};
}

}  // namespace

FieldVersion version_of(const crdt::Document& document, std::string_view path) {
  FieldVersion version;
  for (const crdt::Leaf& leaf : document.at(path)) {
    if (version.size() < kDotsMax) version.push_back(leaf.dot);
  }
  return version;
}

std::string encode(const FieldVersion& version) {
  std::string out;
  for (const crdt::Dot& dot : version) {
    out.append(out.empty() ? "" : " ").append(crdt::to_hex(crdt::big_endian(dot.replica.value)));
    out.append(".").append(std::to_string(dot.counter));
  }
  return out;
}

std::optional<FieldVersion> decode_version(std::string_view text) {
  FieldVersion version;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find(' '));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    const auto dot = decode_dot(word);
    if (!dot || version.size() == kDotsMax) return std::nullopt;
    version.push_back(*dot);
  }
  return version;
}

Freshness freshness_of(const crdt::Document& document, std::string_view path,
                       const FieldVersion& shown) {
  const auto covered = [&](const crdt::Dot& dot) { return document.version().covers(dot); };
  if (!std::ranges::all_of(shown, covered)) return Freshness::kAhead;
  const bool current = std::ranges::all_of(document.at(path), [&](const crdt::Leaf& leaf) {
    return std::ranges::find(shown, leaf.dot) != shown.end();
  });
  return current || crdt::injected(crdt::Bug::kOldButtonObeyed) ? Freshness::kCurrent
                                                                : Freshness::kStale;
}

Seen seen_in(const crdt::Document& document, std::string_view task) {
  return {std::string(task), version_of(document, status_path(task))};
}

std::string encode(const Seen& seen) {
  return seen.status.empty() ? seen.task : seen.task + ' ' + encode(seen.status);
}

std::optional<Seen> decode_seen(std::string_view block_id) {
  const std::string_view task = block_id.substr(0, block_id.find(' '));
  auto status = decode_version(block_id.substr(std::min(task.size() + 1, block_id.size())));
  if (task.empty() || !status) return std::nullopt;
  return Seen{std::string(task), *std::move(status)};
}

}  // namespace slack::incident
