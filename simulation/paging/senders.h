// Performs the steps of senders, people and operators, and records each attempt in the ledger.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "simulation/core/failure.h"
#include "simulation/paging/ledger.h"
#include "simulation/paging/requests.h"

namespace simulation {

class PagingSenders {
 public:
  PagingSenders(const Plan& plan, Cluster& cluster, Scheduler& scheduler, AdminClient& admin,
                Coverage& coverage, Verdict& verdict, Arrivals& arrivals, PagingLedger& ledger)
      : plan_(plan),
        alerts_(sent_alerts_of(plan)),
        cluster_(cluster),
        scheduler_(scheduler),
        admin_(admin),
        coverage_(coverage),
        verdict_(verdict),
        arrivals_(arrivals),
        ledger_(ledger) {}

  [[nodiscard]] const SentAlerts& alerts() const { return alerts_; }

  void schedule();
  void perform(const PagingStep& step, std::size_t tried = 0);

 private:
  // What a step refers to.
  struct Target {
    std::string id{};
    std::size_t index = 0;  // See PagingAttempt::target.
    std::string title{};
  };

  void configure(NodeIndex peer);
  // Returns nothing if the step has nothing to refer to.
  [[nodiscard]] std::optional<Target> target_of(const PagingStep& step) const;
  void answered(std::size_t index, std::uint64_t generation, const AdminClient::Response& answer);
  void finish(std::size_t index, std::uint64_t generation, bool answered);
  void check_window(const PagingAttempt& attempt, const nlohmann::json& body);
  [[nodiscard]] bool is_valid_refusal(const PagingAttempt& attempt, int status) const;

  const Plan& plan_;
  SentAlerts alerts_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  AdminClient& admin_;
  Coverage& coverage_;
  Verdict& verdict_;
  Arrivals& arrivals_;
  PagingLedger& ledger_;
  // By the name in the plan.
  std::map<std::string, Target> windows_;
  std::map<std::string, Target> incidents_;  // The latest that it has opened.
  std::map<std::string, Target> closed_;
  std::optional<Target> summary_;
  std::string declared_;  // The latest incident that a person has declared.
};

}  // namespace simulation
