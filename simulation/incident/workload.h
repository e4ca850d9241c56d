// Plays a plan's incident steps through the real routes, and collects evidence for the checkers.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/cluster/store_view.h"
#include "simulation/incident/evidence.h"
#include "slack/fake/workspace.h"

namespace simulation {

class IncidentWorkload {
 public:
  // Called for each delivery, with the second in which it was signed.
  using OnSent = std::function<void(const crdt::RequestId&, std::int64_t second)>;

  // `fault_free` returns whether no fault is active or recent.
  IncidentWorkload(const Plan& plan, Cluster& cluster, Scheduler& scheduler,
                   std::function<bool()> fault_free, OnSent on_sent);

  // Records commands and replies in `diagram`, unless it is null.
  void set_diagram(Diagram* diagram) { diagram_ = diagram; }
  void schedule();
  // Stores the settings and playbooks that `node` lacks.
  void configure(NodeIndex node);
  // `view` is a store that is about to be lost. `others` are the stores that remain.
  void lost(const StoreView& view, const std::vector<Outline>& others);

  [[nodiscard]] bool enabled() const { return plan_.options.incidents > 0; }
  [[nodiscard]] bool idle() const { return open_ == 0; }
  [[nodiscard]] std::uint64_t acknowledged() const;
  // Returns what was observed, with the current state of Slack and of the node's store.
  [[nodiscard]] IncidentEvidence evidence(NodeIndex node);

 private:
  struct Parcel {
    const Command* step = nullptr;
    crdt::RequestId id;
    slack::fake::SignedRequest first;
  };

  [[nodiscard]] crdt::WallTime now() const { return kRunBegins + scheduler_.now(); }
  void perform(const Command& step);
  // Acts in the fake Slack. Returns the body that Slack sends, or "" if the step is impossible.
  [[nodiscard]] std::string act(const Command& step);
  [[nodiscard]] std::string take_event(std::string_view type);
  // `attempt` is absent for a duplicate, which is not retried.
  void deliver(const Parcel& parcel, const Delivery& delivery, std::optional<std::size_t> attempt);
  void note_delivery(const crdt::RequestId& id, NodeIndex node);
  // Returns whether the response ends the retries.
  bool accept(const Parcel& parcel, const node::HttpReply& reply);
  // Counts an answered request as acknowledged if the node has stored its events.
  void note_stored(const crdt::RequestId& id, NodeIndex node);
  void note_call(NodeIndex from, const node::ApiCall& call, bool refused);
  void note_result(const ExecutedCall& executed);

  const Plan& plan_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Diagram* diagram_ = nullptr;
  std::function<bool()> fault_free_;
  OnSent on_sent_;
  slack::fake::SlackWebApi& slack_;
  slack::fake::SlackWorkspace signer_{kSigningSecret};
  IncidentEvidence observed_;
  std::set<std::string> channels_;  // The channels that exist.
  std::set<std::string> keys_;      // The key of every incident document that may exist.
  std::map<std::pair<std::string, std::string>, std::string> samples_;  // ts by channel and number.
  std::uint64_t open_ = 0;                                              // Deliveries in progress.
};

}  // namespace simulation
