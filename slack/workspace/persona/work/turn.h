// What the parts of the background work share.
#pragma once

#include <optional>

#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/persona/model/plan.h"
#include "slack/workspace/persona/model/store.h"
#include "slack/workspace/persona/work/agenda.h"

namespace slack::persona {

struct Workbench {
  FeatureContext& context;
  PersonaStore& store;
  Agenda agenda{context};
  TokenStore tokens{context};

  [[nodiscard]] crdt::Instant now() const { return context.now().steady; }
};

// One user's state at the start of an examination.
struct PersonaTurn {
  Account account;
  User user;
  std::optional<OAuthToken> token;
  ProfilePlan plan;      // Empty without a token.
  crdt::WallTime since;  // The user's position in every lane.
};

}  // namespace slack::persona
