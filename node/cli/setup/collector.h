// The second half of `muster setup`: obtains each credential, checks it and stores it at once.
//
// A credential comes from the command line, else from the peer's directory, else from a prompt.
// One that Slack refuses is never stored.
#pragma once

#include <map>
#include <ostream>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/common/command.h"
#include "node/cli/setup/credential_check.h"
#include "node/cli/setup/setup_plan.h"

namespace node::cli {

class CredentialCollector {
 public:
  CredentialCollector(const SetupRequest& request, SetupPlan& plan, SetupDir& dir,
                      std::ostream& out)
      : request_(request), plan_(plan), dir_(dir), out_(out) {}

  [[nodiscard]] crdt::Result<void> collect();

  // The exit code for an error of collect().
  [[nodiscard]] int failure() const { return failure_; }
  // The flags that would supply what could not be asked for.
  [[nodiscard]] const std::vector<std::string>& missing() const { return missing_; }
  // By CredentialInfo::key: "checked", "unchecked", or "variable" if setup does not manage it.
  [[nodiscard]] const std::map<std::string, std::string>& states() const { return states_; }

 private:
  [[nodiscard]] bool is_available(Credential credential) const;
  void introduce_app();
  [[nodiscard]] crdt::Result<void> collect_one(Credential credential);
  [[nodiscard]] crdt::Result<void> ask_for(Credential credential);
  [[nodiscard]] crdt::Result<void> ask_client_id();
  [[nodiscard]] crdt::Result<CredentialCheck> check(Credential credential,
                                                    const std::string& value);
  // Checks and stores the credential. Returns why it was refused, or an empty string.
  [[nodiscard]] crdt::Result<std::string> offer(Credential credential, const std::string& text);

  const SetupRequest& request_;
  SetupPlan& plan_;
  SetupDir& dir_;
  std::ostream& out_;
  int failure_ = kUnusable;
  std::vector<std::string> missing_;
  std::map<std::string, std::string> states_;
  std::string signing_secret_;
};

}  // namespace node::cli
