// A local index of all incidents, in the order in which the API lists them.
//
// It follows the log only when asked to, so commands do not pay for it. Its rows are:
//
//   s                             the State
//   o <group> <age> <incident>    the text to search, and an IncidentSummary
//   k <incident>                  the version that was indexed, and the key of its "o" row
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "slack/api/index/summary.h"
#include "slack/incident/settings/store.h"

namespace slack::api {

// Valid during a scan's visit.
struct IndexEntry {
  std::string_view key;          // Its position, for resuming a scan.
  std::string_view name;         // "<installation>/<channel>".
  std::string_view search_text;  // Case-folded.
  std::string_view packed;

  [[nodiscard]] IncidentSummary summary() const;
};

class IncidentIndex {
 public:
  enum class Range { kAll, kOpen, kNotOpen };

  // The context must outlive the index.
  explicit IncidentIndex(FeatureContext& context) : context_(context) {}

  // Whether the index reflects the log up to `row`.
  [[nodiscard]] bool covers(std::uint64_t row) { return state().log_row >= row; }
  // Equal on peers whose indexes are current and whose data agrees.
  [[nodiscard]] std::uint64_t version() { return state().digest; }

  // Indexes about `count` changes. Fails while replicated data is corrupt. Writes to the store.
  [[nodiscard]] crdt::Result<void> advance(std::size_t count);

  // Visits the entries after the key `after`: open incidents first, then the others, each newest
  // first. `visit` returns false to end the scan, and must not use the store. A corrupt row is
  // skipped, and makes the index start over.
  void scan(Range range, std::string_view after,
            const std::function<bool(const IndexEntry&)>& visit);

 private:
  struct State {
    std::uint64_t log_row = 0;
    std::uint64_t digest = 0;  // The XOR of the hashes of all entries.
    std::uint64_t basis = 0;   // A hash of the settings on which the entries depend.
    bool clearing = false;     // The old rows are being erased.

    static auto fields(auto& self) {
      return std::tie(self.log_row, self.digest, self.basis, self.clearing);
    }
  };

  [[nodiscard]] State& state();
  void start_over() { state_ = State{.clearing = true}; }
  void clear_some();
  [[nodiscard]] crdt::Result<void> follow_log(std::size_t count, const StatusSet& statuses);
  // Makes the incident's entry reflect the log at least up to `log_row`.
  [[nodiscard]] crdt::Result<void> reindex(const ChannelId& id, std::uint64_t log_row,
                                           const StatusSet& statuses);

  FeatureContext& context_;
  SettingsCache settings_;
  std::optional<State> state_;
};

}  // namespace slack::api
