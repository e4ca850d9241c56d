// A local index of all incidents, in the order in which the API lists them.
//
// It follows the log only when asked to, so commands do not pay for it. Its rows are:
//
//   s                           the State
//   o <group> <age> <incident>  a search filter and an IncidentSummary
//   w <incident>                the text to search
//   x <incident>                its passages, to show what matched
//   t <incident>                the IncidentSummary and the open tasks, if there are any
//   k <incident>                what was indexed, and the key of its "o" row
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/features/api/index/entry.h"

namespace slack::api {

// Valid during a scan's visit.
struct IndexEntry {
  std::string_view key;   // Its position, for resuming a scan.
  std::string_view name;  // "<installation>/<channel>".
  std::string_view search_filter;
  std::string_view packed;

  [[nodiscard]] IncidentSummary summary() const;
};

struct IncidentTasks {
  IncidentSummary summary;
  std::vector<OpenTask> tasks;

  static auto fields(auto& self) { return std::tie(self.summary, self.tasks); }
};

class IncidentIndex {
 public:
  enum class Range { kAll, kOpen, kNotOpen };

  // The context must outlive the index.
  explicit IncidentIndex(FeatureContext& context) : context_(context) {}

  // Whether the index reflects the log up to `row`.
  [[nodiscard]] bool covers(std::uint64_t row) {
    return state().log_row >= row && !expiring_after_;
  }
  // Equal on peers whose indexes are current and whose data agrees.
  [[nodiscard]] std::uint64_t version() { return state().digest; }

  // Indexes about `count` changes. Fails while replicated data is corrupt. Writes to the store.
  [[nodiscard]] crdt::Result<void> advance(std::size_t count);

  // Visits the entries after the key `after`: open incidents first, then the others, each newest
  // first. `visit` returns false to end the scan, and must not use the store. A corrupt row is
  // skipped, and makes the index start over.
  void scan(Range range, std::string_view after,
            const std::function<bool(const IndexEntry&)>& visit);
  // Like scan(), for the incidents with open tasks whose names sort after `after`.
  void scan_tasks(std::string_view after,
                  const std::function<bool(std::string_view name, const IncidentTasks&)>& visit);
  // See searched_text_of().
  [[nodiscard]] std::string searched_text(std::string_view name);
  [[nodiscard]] std::vector<Passage> passages(std::string_view name);

 private:
  struct State {
    std::uint64_t log_row = 0;
    std::uint64_t digest = 0;  // The XOR of the hashes of all entries.
    std::uint64_t basis = 0;   // A hash of the settings on which the entries depend.
    bool clearing = false;     // The old rows are being erased.
    std::uint64_t cutoff_version =
        0;  // The version of the retention cutoffs that the entries reflect.

    static auto fields(auto& self) {
      return std::tie(self.log_row, self.digest, self.basis, self.clearing, self.cutoff_version);
    }
  };

  [[nodiscard]] State& state();
  void start_over() { state_ = State{.clearing = true}; }
  void clear_some();
  // Returns "" for a row that is missing or corrupt. The latter makes the index start over.
  [[nodiscard]] crdt::Bytes read_row(std::string_view kind, std::string_view name);
  [[nodiscard]] crdt::Result<void> follow_log(std::size_t count, const StatusSet& statuses);
  // Indexes the incidents again whose records have expired.
  [[nodiscard]] crdt::Result<void> expire_some(std::size_t count, const StatusSet& statuses);
  // Makes the incident's entry reflect the log at least up to `log_row`. Without one, it reads the
  // incident in any case.
  [[nodiscard]] crdt::Result<void> reindex(const ChannelId& id,
                                           std::optional<std::uint64_t> log_row,
                                           const StatusSet& statuses);

  FeatureContext& context_;
  std::optional<State> state_;
  std::optional<std::string> expiring_after_;  // The last "k" row that expire_some() has checked.
  std::uint64_t expiring_to_ = 0;              // The version of the cutoffs that it applies.
};

}  // namespace slack::api
