// Oracle: knows what people were promised, and finds it, or does not, in what nodes store.
//
// Shape    fed with every delivery and every answer; asked about stores while the run goes on and
//          when it is over. What documents should hold is computed from the request records, which
//          say what each request wrote and what it replaced: a model without vectors, deltas or
//          fragments.
// Laws     what an answer claimed must be stored, unless the one disk that had it was lost, or a
//          node that never came back has it.
//          Known limits, not failures, each of today's product:
//          - A request whose retry was signed anew and handled on both sides of a cut has two
//            timeline records.
//          - Where both sides minted one number before they knew of the cut, a change by that bare
//            number and its retry on the other side change two tasks: marked, not failed.
//          - A store with altered values is left out: it is healed when a walk finds them.
//          - After the loss of a disk a value may be without its request record, and the other
//            way round: they reach others by two ways. And a store that came back without what it
//            minted may mint a label again, while somebody who knows it is out of reach.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "simulation/check/history.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/plan/plan.h"
#include "slack/incident/model/click.h"

namespace simulation {

class Oracle {
 public:
  Oracle(const Plan& plan, Coverage& coverage, Verdict& verdict);

  // --- what people see ---
  // What a client may count on when it sends a command to a node: everything that this incarnation
  // of the node's store has answered before.
  struct Expectation {
    std::uint64_t store_generation = 0;
    std::size_t tasks = 0;  // Of the channel.
    std::set<std::uint32_t> numbers;
    bool first = false;                // Delivery of this command to anybody.
    bool needs_clarification = false;  // It names a number that two tasks have there.
  };
  // Where a change was found as its answer came.
  struct StoredAt {
    bool here = true;                  // In the store of who answered; of a press: it changed it.
    std::optional<NodeIndex> missing;  // Who does not have what everybody is said to have.
  };
  [[nodiscard]] Expectation sent(std::size_t command, NodeIndex node,
                                 std::uint64_t store_generation, std::int64_t signed_second);
  // A request of the incident workload was sent. Only its number of timeline entries is checked.
  void sent(const crdt::RequestId& request, std::int64_t signed_second) {
    signed_at_[request].insert(signed_second);
  }
  void answered(Time at, std::size_t command, NodeIndex node, std::uint64_t store_generation,
                const Expectation& expectation, std::string_view body, const StoredAt& kept);
  // A peer does not have an answered change although nothing is broken and it had time.
  void propagated_late(Time at, std::size_t command, NodeIndex node);
  // Somebody set a contested value, heard that it is so already, and it is as contested as before.
  void conflict_unresolved(Time at, std::size_t command, NodeIndex node);
  // What stood beside the button that this one presses.
  void pressed(std::size_t command, slack::incident::Seen seen);
  // Somebody pressed a button, nothing was changed, and nobody said why.
  void press_unexplained(Time at, std::size_t command, NodeIndex node);
  // The bare number that the command names, where people were shown two tasks by it.
  [[nodiscard]] std::optional<std::uint32_t> ambiguous_number(std::size_t command) const;

  // Somebody wants it forgotten: from now on it promises nothing.
  void channel_forgotten(const std::string& channel) { forgotten_channels_.insert(channel); }
  // Two nodes have one letter, and operators were told: so may two tasks have one label.
  void suffix_shared() { suffix_shared_ = true; }

  // --- what nodes store ---
  // `node`'s store is about to be lost; `others` are all the rest.
  void lost(const StoreView& node, const std::vector<Outline>& others);
  // A machine's memory was put back: what it minted since may be two values under one dot, a later
  // value of nobody's asking may stand for both, half of a change may hide the other, and ids are
  // drawn for what is written anew. What the request records say of dots is no model of documents
  // any more; that nothing is gone in the end still is checked.
  void dots_reused() { dots_reused_ = true; }
  // What must hold in any store at any time.
  void check_store(Time at, NodeIndex node, const StoreView& view, std::uint64_t replicas);
  // What must hold in every store of a converged core; `rest` are the stores of broken nodes.
  void check_converged(Time at, const StoreView& converged, const VisibleValues& shown,
                       const std::vector<StoreView>& rest);

  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_.size(); }

 private:
  using Values = std::set<std::pair<std::string, crdt::Dot>>;  // Of documents.
  // What anybody wrote: document, path, value.
  using WrittenValues = std::set<std::tuple<std::string, std::string, std::string>>;

  // What one node has shown of one channel, in one incarnation.
  struct ShownTasks {
    std::uint64_t store_generation = 0;
    std::size_t added = 0;
    std::size_t tasks_max = 0;
    std::set<std::uint32_t> numbers;
  };

  void lost_tasks(const StoreView& node, const std::vector<Outline>& others);
  void lost_records(const StoreView& node, const std::vector<Outline>& others);
  // Of request records that are not `elsewhere`: the values that they alone explain.
  void excuse_lost_records(const StoreView& node,
                           const std::function<bool(const crdt::Bytes& record_key)>& elsewhere);
  void lost_values(const StoreView& node, const std::vector<Outline>& others);
  // Whether no store that is left ever had that value.
  [[nodiscard]] bool is_gone(const std::string& key, const crdt::Dot& dot) const;
  // Of values whose records came to the core, those that `rest` alone have; and of values that came
  // there, those whose records `rest` alone have.
  void excuse_unreachable(const StoreView& converged, const History::Details& details,
                          const std::vector<StoreView>& rest);
  // Of values that a store with a turned bit may have held alone: the dots that went as it was
  // healed, and those under which they were written anew.
  void excuse_repaired(const StoreView& converged, const History::Details& details);
  // Of the command's channel; nothing where nobody gave that command.
  [[nodiscard]] std::optional<std::string> document_of(const crdt::RequestId& request) const;
  // Calls `visit` with the document's key for every change; never where nobody typed the request.
  using OnChange = std::function<void(const std::string&, const slack::incident::FieldChange&)>;
  void each_change(const crdt::RequestId& request,
                   const std::vector<slack::incident::Detail>& details,
                   const OnChange& visit) const;
  [[nodiscard]] Values values_of(const crdt::RequestId& request,
                                 const std::vector<slack::incident::Detail>& details) const;
  [[nodiscard]] Values replaced_by(const crdt::RequestId& request,
                                   const std::vector<slack::incident::Detail>& details) const;
  [[nodiscard]] WrittenValues written_values(const History::Details& details) const;
  void compare_answers(std::size_t command, NodeIndex node, std::uint64_t store_generation,
                       std::string_view body);
  void check_tie(Time at, std::size_t command, std::string_view body);
  void check_clarification(Time at, std::size_t command, std::string_view body);
  void check_answer(Time at, std::size_t command, NodeIndex node, const Expectation& expectation,
                    const StoredAt& kept);
  void check_tasks(Time at, const std::string& key, const std::string& where,
                   const DocumentView& document);
  using Labels = std::map<std::pair<std::uint32_t, char>, std::string_view>;
  void check_label(Time at, const std::string& where, std::string_view id, std::string_view core,
                   Labels& labels);
  void check_labels(Time at, const StoreView& converged, const std::vector<StoreView>& rest);
  void check_dots(Time at, const std::string& key, const DocumentView& document);
  void check_timeline(Time at, const std::string& where, const StoreView& view);
  void check_acknowledged(Time at, const StoreView& converged, const History::Details& details,
                          const std::vector<StoreView>& rest);
  void check_effect(Time at, std::size_t command,
                    const std::vector<slack::incident::Detail>& details);
  void check_all_done(Time at, std::size_t command,
                      const std::vector<slack::incident::Detail>& details,
                      const WrittenValues& written_anywhere);
  void check_presses(Time at, const History::Details& details);
  void check_model(Time at, const StoreView& converged, const History& history);
  void check_shown(Time at, const StoreView& converged, const VisibleValues& shown,
                   const History& history, const History::Details& details);
  void check_history(Time at, const History& history);
  void check_tasks_kept(Time at, const StoreView& converged, const std::vector<StoreView>& rest);
  void fail(Time at, std::string property, std::string detail);
  [[nodiscard]] bool is_forgotten(std::size_t command) const {
    return forgotten_channels_.contains(plan_.commands[command].channel);
  }
  [[nodiscard]] bool is_forgotten(std::string_view document) const {
    return forgotten_channels_.contains(document.substr(document.rfind('/') + 1));
  }

  const Plan& plan_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::map<crdt::RequestId, std::size_t> by_request_;
  std::set<std::string, std::less<>> created_;  // Texts that just one command adds.
  std::map<crdt::RequestId, std::set<std::int64_t>> signed_at_;
  std::map<std::pair<NodeIndex, std::string>, ShownTasks> shown_;
  std::map<std::size_t, std::pair<Time, NodeIndex>> acknowledged_;  // By command: first by whom.
  using FirstAnswer = std::pair<std::uint64_t, std::string>;  // In which incarnation, and what.
  // The first answer in the last incarnation, by command and node.
  std::map<std::pair<std::size_t, NodeIndex>, FirstAnswer> first_answers_;
  std::map<std::size_t, std::string> changed_answers_;                     // By command: how.
  std::map<std::pair<std::string, std::uint32_t>, std::size_t> numbered_;  // Adds, by number.
  std::map<std::size_t, slack::incident::Seen> pressed_;                   // By command.
  std::map<std::size_t, std::string> labels_;  // Of adds, by command: as first shown.

  // What lost disks alone had: requests, request records, the values that those name, values that
  // they alone knew to be replaced, and counters of replicas in documents, first and last.
  std::set<crdt::RequestId> excused_;
  std::set<crdt::RequestId> unrecorded_;
  Values values_without_record_;
  Values lost_values_;
  using Range = std::pair<std::uint64_t, std::uint64_t>;
  std::map<std::pair<std::string, crdt::ReplicaId>, std::vector<Range>> lost_ranges_;
  std::map<std::pair<std::string, crdt::Dot>, crdt::Leaf> dots_;
  bool dots_reused_ = false;
  std::set<std::string, std::less<>> forgotten_channels_;  // Channels.
  bool suffix_shared_ = false;
  bool any_loss_ = false;  // A store forgot which numbers it had minted.
};

}  // namespace simulation
