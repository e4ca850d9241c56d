// Signs browsers in and out on random peers, and checks after healing who is still signed in.
//
// Readers only sign out one by one. Operators' sessions are also revoked all at once.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "simulation/core/coverage.h"
#include "simulation/core/random_stream.h"
#include "simulation/operators/admin_client.h"

namespace simulation {

class SignInWorkload {
 public:
  SignInWorkload(const Options& options, Scheduler& scheduler, Coverage& coverage, Verdict& verdict,
                 AdminClient& admin)
      : options_(options),
        scheduler_(scheduler),
        coverage_(coverage),
        verdict_(verdict),
        admin_(admin) {}

  void schedule();

  // REQUIRES a healed cluster. `pass` runs it for some time.
  void audit(const std::function<void(Duration)>& pass);

 private:
  enum class SessionState { kValid, kEither, kEnded };

  struct Browser {
    std::string cookie;
    NodeIndex peer = 0;  // Where it signed in.
    bool is_operator = false;
    SessionState state = SessionState::kValid;
  };

  void sign_in(NodeIndex peer, bool as_operator);
  void sign_out(NodeIndex peer, std::size_t browser);
  void revoke_operators(NodeIndex peer);

  const Options& options_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  AdminClient& admin_;
  RandomStream random_{options_.seed, "sign-ins"};
  std::vector<Browser> browsers_;
};

}  // namespace simulation
