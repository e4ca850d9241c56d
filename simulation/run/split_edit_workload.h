// Changes the same thing on both sides of each partition in a run with alerts. After healing, every
// peer must keep these promises:
//
// 1. A contact that one side removed stays out, although the other side listed it again. The
//    contact that the other side added is kept, unless an operator has replaced that list.
// 2. Someone whom one side deactivated stays so, although the other side gave them a new handle.
// 3. Whoever adds a service is warned if either side has had mail for that name.
// 4. Of two writes to a name, a list of contacts or a maintenance window, the later one counts,
//    although one of them changed nothing on its side. That needs a long partition and good clocks.
//
// A case is excused unless both peers had its person, and confirmed their changes before the
// partition ended. Otherwise the second change may have knowingly undone the first.
#pragma once

#include <deque>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "simulation/core/random_stream.h"
#include "simulation/run/workload.h"

namespace simulation {

class SplitEditWorkload final : public Workload {
 public:
  explicit SplitEditWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  using Question = AdminClient::Question;
  struct Case {
    Check check;
    std::string person{};    // If set, this entry of `people` is added before the partition.
    nlohmann::json entry{};  // The person's first value.
    Question first;
    Question second;                 // For a peer that cannot hear of the first change.
    Question probe;                  // For every peer, after healing.
    std::vector<std::string> shown;  // The probe's answer must have these texts,
    std::string hidden{};            // and lack this one.
    Duration pause{};                // Between the two changes.
    bool is_confirmed = false;
  };

  // `id` makes the names in a case unique.
  [[nodiscard]] Case removed_contact(const std::string& id);
  [[nodiscard]] Case moved_person(const std::string& id);
  [[nodiscard]] static Case mailed_names(const std::string& id);
  [[nodiscard]] static std::vector<Case> unchanged_writes(const std::string& id);

  // Calls `add` for each partition that is late enough, with the peers that it does not cut off.
  void for_each_split(const std::function<void(const Fault&, const std::vector<NodeIndex>&)>& add);
  void schedule_unchanged_writes();
  // The first change is made at `at`.
  void schedule_case(Case& one, NodeIndex cut_off, NodeIndex other, const Fault& fault, Time at);
  [[nodiscard]] Time end_of(const Fault& fault) const;
  // Stops at the first request that fails, and then does not call `then`.
  void ask_in_turn(std::deque<std::pair<NodeIndex, Question>> requests,
                   const std::function<void()>& then);
  void check_case(const Case& one, NodeIndex peer);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "split edits"};
  std::deque<Case> cases_;
};

}  // namespace simulation
