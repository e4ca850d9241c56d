// `/ir oncall`, and the names that `/ir page` accepts. Slack and the API share them.
#pragma once

#include <functional>
#include <string>

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/render/reply.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// For Vocabulary::on_call_names.
[[nodiscard]] std::function<OnCallNames()> on_call_names_for(FeatureContext& context,
                                                             std::string actor);

struct OnCallAnswer {
  Reply reply;
  bool changed = false;
  bool refused = false;
};

[[nodiscard]] OnCallAnswer refuse_on_call(std::string markup,
                                          const std::vector<Offer>& offers = {});

// `actor` is a user, or "@" and the name of a token. Repeating a request changes nothing.
[[nodiscard]] OnCallAnswer run_on_call(FeatureContext& context, const OnCall& command,
                                       const std::string& actor, const crdt::RequestId& request);

}  // namespace slack::incident
