// Grants, revokes and uses admin tokens, and forgets channels.
#pragma once

#include <vector>

#include "simulation/operators/step_context.h"

namespace simulation {

class AccessSteps {
 public:
  explicit AccessSteps(const StepContext& run) : run_(run) {}

  void grant(std::size_t step);
  void revoke(std::size_t step);
  void use_token(std::size_t step);
  void forget(std::size_t step);

  // Sends `node` every token whose revocation one of the converged `nodes` has stored.
  void try_revoked_tokens(NodeIndex node, const std::vector<NodeIndex>& nodes);

 private:
  // Any answer completes the step, including a refusal, unless the peer is unavailable.
  void ask_until_answered(std::size_t step, const AdminClient::Question& question);

  const StepContext& run_;
};

}  // namespace simulation
