// Keeps a manager's change from silencing another team unnoticed. oncall::authorize_manager() has
// already checked that the manager's teams own what is changed.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/changes/impact.h"
#include "slack/domain/changes/proposal.h"
#include "slack/domain/oncall/team_news.h"

namespace slack::changes {

// Refuses a new entry whose name would draw the pages or alerts of others to it.
[[nodiscard]] crdt::Result<void> authorize_names(Proposal& proposal, const std::string& manager);

// Returns what to tell the teams that use a changed entry or whose alerts it silences, and warns
// the manager. Of private alerts, only the operators are told.
[[nodiscard]] std::vector<oncall::TeamNews> news_for_other_teams(
    Proposal& proposal, const ImpactScan& scan, const std::string& manager,
    std::vector<std::string>& warnings);

}  // namespace slack::changes
