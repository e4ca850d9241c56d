// Tracks the data that only lost or unreachable stores had, so that the Oracle can excuse that data
// and no other.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "simulation/check/history.h"
#include "simulation/cluster/affected_documents.h"
#include "simulation/cluster/store_view.h"
#include "simulation/plan/plan.h"
#include "slack/domain/incident/model/tasks.h"

namespace simulation {

class LostData {
 public:
  LostData(const Plan& plan, const AffectedDocuments& affected);

  // The store `node` is about to be lost. `others` are the stores that remain. Returns whether it
  // has the only copy of a timeline record.
  bool add_store(const StoreView& node, const std::vector<Outline>& others);
  // Adds the request if only `node` has the task that it created. Tasks are tracked separately
  // because they outlive their records, which are purged.
  void add_task(const crdt::RequestId& request, const StoreView& node,
                const std::vector<Outline>& others);
  // Adds values that only `rest` has although their records reached the converged nodes, and the
  // reverse.
  void add_unreachable(const StoreView& converged, const History::Details& details,
                       const std::vector<StoreView>& rest);
  // Adds the dots that a repair dropped, and the dots under which it rewrote the values. That
  // applies to corrupted documents, and to requests whose own record was lost.
  void add_repaired(const StoreView& converged, const History::Details& details);

  // Whether the only copy of the request's timeline record or of its task was lost.
  [[nodiscard]] bool has_request(const crdt::RequestId& id) const { return requests_.contains(id); }
  // Whether the only copy of one of the request's request records was lost.
  [[nodiscard]] bool has_record(const crdt::RequestId& id) const { return records_.contains(id); }
  // Whether the record that explains the value was lost.
  [[nodiscard]] bool has_record_of(const std::string& key, const crdt::Dot& dot) const {
    return values_without_record_.contains({key, dot});
  }
  // Whether the value was lost before it reached any remaining store.
  [[nodiscard]] bool has_value(const std::string& key, const crdt::Dot& dot) const;
  // Whether a lost store had the only copy of a value or request record of the document.
  [[nodiscard]] bool has_part_of(std::string_view key) const { return documents_.contains(key); }
  // Whether a lost store held a task with this number and suffix in the document.
  [[nodiscard]] bool has_label(const std::string& key,
                               const slack::incident::TaskHeader& header) const {
    return labels_.contains({key, header.number, header.suffix});
  }

 private:
  using Values = std::set<std::pair<std::string, crdt::Dot>>;  // Document key and dot.
  using Range = std::pair<std::uint64_t, std::uint64_t>;       // Of counters, inclusive.
  using OnChange = std::function<void(const std::string& key, const slack::incident::FieldChange&)>;

  // Adds the request records of `node` that are not `elsewhere`, and returns their documents.
  AffectedDocuments::Keys add_records(
      const StoreView& node, const std::function<bool(const crdt::Bytes& record_key)>& elsewhere);
  void add_values(const StoreView& node, const std::vector<Outline>& others);
  void add_labels(const StoreView& node);
  // Calls `visit` for every change. Skips requests that are not in the plan.
  void each_change(const crdt::RequestId& request,
                   const std::vector<slack::incident::Detail>& details,
                   const OnChange& visit) const;

  const Plan& plan_;
  const AffectedDocuments& affected_;
  std::map<crdt::RequestId, std::string> document_of_;  // For the plan's commands.
  std::set<crdt::RequestId> requests_;
  std::set<crdt::RequestId> records_;
  Values values_without_record_;
  Values values_;  // Dropped, unreachable, or known to be replaced only by lost records.
  // Lost counters, by document key and replica id.
  std::map<std::pair<std::string, crdt::ReplicaId>, std::vector<Range>> ranges_;
  AffectedDocuments::Keys documents_;
  std::set<std::tuple<std::string, std::uint32_t, char>> labels_;  // Document key, number, suffix.
};

}  // namespace simulation
