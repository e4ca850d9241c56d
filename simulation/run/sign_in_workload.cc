#include "simulation/run/sign_in_workload.h"

#include <memory>
#include <set>

#include "slack/runtime/feature/sign_in.h"

namespace simulation {

void SignInWorkload::schedule() {
  // Too few steps to reach the limit at which a sign-in ends the oldest session.
  for (std::size_t i = 0; i < slack::kSignInsMax; ++i) {
    const NodeIndex peer = random_.below(options_.nodes);
    const std::uint64_t draw = random_.next();
    scheduler_.at(random_.between(0us, options_.length), [this, peer, draw] {
      const std::uint64_t choice = draw % 8;
      if (choice < 5 || browsers_.empty()) return sign_in(peer, choice < 2);
      choice < 7 ? sign_out(peer, draw / 8 % browsers_.size()) : revoke_operators(peer);
    });
  }
}

// Whether a revocation on another peer ends an operator's session depends on the peers' clocks.
void SignInWorkload::sign_in(NodeIndex peer, bool as_operator) {
  admin_.ask(peer,
             {"POST", "/api/v1/session", {{"token", as_operator ? kOperatorToken : kReaderToken}}},
             [this, peer, as_operator](const AdminClient::Response& answer) {
               if (answer.status != 200) return;
               browsers_.push_back({answer.cookie, peer, as_operator,
                                    as_operator ? SessionState::kEither : SessionState::kValid});
             });
}

void SignInWorkload::sign_out(NodeIndex peer, std::size_t browser) {
  if (browsers_[browser].state == SessionState::kValid)
    browsers_[browser].state = SessionState::kEither;
  admin_.ask(peer,
             {.method = "DELETE", .target = "/api/v1/session", .cookie = browsers_[browser].cookie},
             [this, browser](const AdminClient::Response& answer) {
               if (answer.status == 200) browsers_[browser].state = SessionState::kEnded;
             });
}

void SignInWorkload::revoke_operators(NodeIndex peer) {
  admin_.ask(peer, {"DELETE", "/api/v1/sign-ins/token-operator", {}},
             [this, peer, earlier = browsers_.size()](const AdminClient::Response& answer) {
               for (std::size_t i = 0; i < earlier && answer.status == 200; ++i) {
                 if (browsers_[i].is_operator && browsers_[i].peer == peer)
                   browsers_[i].state = SessionState::kEnded;
               }
             });
}

void SignInWorkload::audit(const std::function<void(Duration)>& pass) {
  const auto statuses = std::make_shared<std::vector<std::set<int>>>(browsers_.size());
  for (std::size_t i = 0; i < browsers_.size(); ++i) {
    for (NodeIndex peer = 0; peer < options_.nodes; ++peer) {
      admin_.ask(peer,
                 {.method = "GET", .target = "/api/v1/session", .cookie = browsers_[i].cookie},
                 [statuses, i](const AdminClient::Response& answer) {
                   (*statuses)[i].insert(answer.status);
                 });
    }
  }
  pass(5s);
  for (std::size_t i = 0; i < browsers_.size(); ++i) {
    const std::set<int>& seen = (*statuses)[i];
    const SessionState state = browsers_[i].state;
    coverage_.ran(Check::kSessionLastsUntilEnded);
    if ((seen == std::set{200} && state != SessionState::kEnded) ||
        (seen == std::set{401} && state != SessionState::kValid))
      continue;
    std::string detail = "session " + std::to_string(i) +
                         (state == SessionState::kEnded ? ", which has ended," : "") + " gets";
    for (const int status : seen) detail.append(" ").append(std::to_string(status));
    return verdict_.fail({Check::kSessionLastsUntilEnded, detail, scheduler_.now()});
  }
}

}  // namespace simulation
