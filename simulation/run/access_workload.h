// Changes who belongs to two private incidents, and checks who can read them through the API.
//
// One channel is private from the start, and the other becomes private during the run. Users join
// and leave, and get and lose tasks and the lead. A third of Slack's events never arrive.
//
// 1. At no time can a reader's token, or a user who never belonged to it, read the first incident.
// 2. After healing, every peer shows each incident to exactly the members of its channel and the
//    holders of its tasks and its lead.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "simulation/core/random_stream.h"
#include "simulation/plan/setup.h"
#include "simulation/run/workload.h"
#include "slack/fake/workspace.h"

namespace simulation {

class AccessWorkload final : public Workload {
 public:
  explicit AccessWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  using OnBody = std::function<void(const std::string& body)>;

  [[nodiscard]] NodeIndex any_peer();
  [[nodiscard]] crdt::WallTime now() const;
  void send(const std::string& body, NodeIndex peer, const OnBody& on_reply = {});
  void declare(const std::string& channel);
  void act();
  void deliver_some_events();
  void change_holders(const std::string& channel, const std::string& user, std::uint64_t choice);
  void sign_in(const std::string& user, NodeIndex peer);
  void probe(const std::string& user);
  // Returns nothing if the incident does not exist.
  [[nodiscard]] std::optional<std::set<std::string>> expected_audience(const std::string& channel,
                                                                       const HealedCluster& healed);
  void check_audience(const std::string& channel, const HealedCluster& healed);
  void fail(Check check, std::string detail);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "access"};
  slack::fake::SlackWorkspace signer_{kSigningSecret};
  std::map<std::string, std::string> cookies_;  // By user.
  std::set<std::string> ever_belonged_;         // To the first incident.
};

}  // namespace simulation
