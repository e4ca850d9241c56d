// What a peer tells the others about its health. It is the body of its gossip::Bulletin.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "node/findings/finding.h"

namespace node {

// The owner of the crdt::LocalRows in which a peer keeps the reports of the others.
inline constexpr std::string_view kPeerReportRows = "peer_reports";

struct DatedFinding {
  Finding finding;
  crdt::WallTime since{};  // When the peer first found it.

  bool operator==(const DatedFinding&) const = default;
};

struct PeerReport {
  std::string name{};
  std::string software{};
  crdt::WallTime made_at{};
  std::optional<std::uint64_t> disk_free_bytes{};
  std::set<std::string> duties{};  // See node/findings/duties.h.
  std::vector<DatedFinding> findings{};
  std::uint64_t omitted = 0;  // The findings that did not fit.
  std::uint64_t retention_days = 0;

  bool operator==(const PeerReport&) const = default;
};

// Returns at most gossip::Bulletin::kBytesMax of JSON. It omits the last findings if it must, and
// cuts very long texts. Times are kept to the second, and Finding::about is not kept.
[[nodiscard]] std::string encode_report(const PeerReport& report);
// Ignores unknown keys, and escapes control characters.
[[nodiscard]] std::optional<PeerReport> decode_report(std::string_view text);

// Equal for findings that differ only in their figures, such as an age or a count.
[[nodiscard]] std::string finding_id(const Finding& finding);

// False if every other peer can see the same by itself, and sooner. `links_with_all` is false in a
// sparse cluster, where a peer compares its settings only with its neighbors.
[[nodiscard]] bool is_worth_sharing(const Finding& finding, bool links_with_all);

// Whether more than figures have changed, or the free space by more than a tenth.
[[nodiscard]] bool has_news(const PeerReport& report, const PeerReport& earlier);
// Whether any finding has changed, or the free space by more than a hundredth.
[[nodiscard]] bool has_other_figures(const PeerReport& report, const PeerReport& earlier);

}  // namespace node
