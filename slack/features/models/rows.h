// What a peer stores locally about its read models. docs/design/read-models.md explains the rules.
//
//   s                          the ReplayState
//   p <generation> <incident>  who may see one incident, then its share of one model's result
//   i <incident>               a FoldMark
//   q <incident>               present while the incident waits to be folded again
//   a <incident> <history>     present if the incident has shown that alert
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::models {

inline constexpr std::string_view kStateRow = "s";
inline constexpr std::string_view kShareRows = "p";
inline constexpr std::string_view kMarkRows = "i";
inline constexpr std::string_view kQueueRows = "q";
inline constexpr std::string_view kShownAlertRows = "a";

[[nodiscard]] inline crdt::Bytes row_of(std::string_view rows, std::string_view incident) {
  return crdt::Bytes(rows).append(incident);
}

[[nodiscard]] inline crdt::Bytes share_rows(std::uint64_t generation) {
  return row_of(kShareRows, crdt::big_endian(generation));
}

// Precedes each share.
struct ShareAccess {
  incident::Privacy privacy = incident::Privacy::kUnknown;
  std::string audience{};  // See join_names(). Empty for a public incident.

  static auto fields(auto& self) { return std::tie(self.privacy, self.audience); }
};

// What the last fold of a document depended on, besides the document and its records.
struct FoldMark {
  std::string counted_in;  // The incident into which it was merged, or its own name.
  crdt::WallTime oldest;   // Of the records that were read, or the epoch if there were none.

  static auto fields(auto& self) { return std::tie(self.counted_in, self.oldest); }
};

// One attempt to build a model.
struct ModelBuild {
  std::uint64_t fingerprint = 0;
  std::uint64_t generation = 0;  // Random. Keeps its rows apart from those of earlier builds.
  bool complete = false;

  static auto fields(auto& self) {
    return std::tie(self.fingerprint, self.generation, self.complete);
  }

  bool operator==(const ModelBuild&) const = default;
};

struct ReplayState {
  std::uint64_t log_row = 0;         // All changes up to here have been queued.
  std::uint64_t cutoff_version = 0;  // The version of the retention cutoff that has been queued.
  std::string back_filled;           // The key of the last document that the back-fill has folded.
  std::uint64_t done = 0;            // How many it has folded.
  std::map<std::string, ModelBuild, std::less<>> builds;  // By model.

  static auto fields(auto& self) {
    return std::tie(self.log_row, self.cutoff_version, self.back_filled, self.done);
  }

  [[nodiscard]] bool back_filling() const;
  [[nodiscard]] crdt::Bytes encode() const;
  [[nodiscard]] static ReplayState decode(crdt::BytesView bytes);
};

}  // namespace slack::models
