#include "slack/workspace/persona/model/team_check.h"

#include <algorithm>

namespace slack::persona {

void check_team(FeatureContext& context, Workspaces& workspaces, const std::string& team,
                const std::function<void(const crdt::Result<void>&)>& done) {
  const auto& listed = context.settings().workspaces;
  const bool in_organization =
      std::ranges::any_of(listed, [](const auto& id) { return id.starts_with('E'); });
  if (in_organization || (listed.empty() && !context.settings().oauth())) return done({});
  workspaces.check_allowed({team}, [team, done](const crdt::Result<bool>& allowed) {
    if (!allowed || *allowed) return done({});
    done(crdt::Error(team +
                     " may not use this cluster; check the id, or add it to slack.workspaces"));
  });
}

}  // namespace slack::persona
