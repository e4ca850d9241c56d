// A request that reads the index in slices: a search, or the figures for Insights.
#pragma once

#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>

#include "slack/domain/alert/access.h"
#include "slack/domain/oncall/names.h"
#include "slack/features/history/index.h"
#include "slack/runtime/feature/long_work.h"

namespace slack::history {

class FiringQuery {
 public:
  FiringQuery(FeatureContext& context, const Caller& caller)
      : context(context), caller(caller), access_(context, caller) {}
  virtual ~FiringQuery() = default;

  // Reads the parameters. The error is for the user.
  [[nodiscard]] crdt::Result<void> read_parameters(const Form& form);
  // Reads a slice. Returns true when it has read enough.
  [[nodiscard]] bool read(FiringIndex& index, Budget& budget);
  [[nodiscard]] virtual nlohmann::json answer() = 0;

 protected:
  // Takes a parameter other than service, team, since and until.
  [[nodiscard]] virtual crdt::Result<void> set(const std::string& /*name*/,
                                               const std::string& /*value*/) {
    return {};
  }
  [[nodiscard]] virtual bool selects(const FiringRow&) const { return true; }
  // Takes each selected firing that the caller may see. Returns false to end the query.
  virtual bool add(FiringRow row) = 0;
  [[nodiscard]] bool is_in_period(crdt::WallTime time) const {
    return since <= time && time < until;
  }

  FeatureContext& context;
  Caller caller;
  crdt::WallTime since{};
  crdt::WallTime until = crdt::WallTime::max();
  std::string position;  // Of the latest row that was read.

 private:
  [[nodiscard]] bool is_in_scope(const FiringRow& row) const;

  alerts::AlertAccess access_;
  oncall::NameMap present_service_;
  std::string service_;
  std::optional<std::set<std::string>> owned_;  // By the team.
  std::set<std::string> members_;
};

[[nodiscard]] std::unique_ptr<FiringQuery> make_search(FeatureContext& context,
                                                       const Caller& caller);
[[nodiscard]] std::unique_ptr<FiringQuery> make_insights(FeatureContext& context,
                                                         const Caller& caller);

}  // namespace slack::history
