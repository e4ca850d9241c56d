// Asks Slack whether a credential is valid. Each call blocks for one request.
#pragma once

#include <string>

#include "node/cli/setup/credentials.h"
#include "node/net/slack_api_config.h"

namespace node::cli {

struct CredentialCheck {
  enum class Outcome {
    kAccepted,
    kUnchecked,      // Slack could not be asked, or its answer decides nothing.
    kRefused,        // The credential is wrong or lacks a scope.
    kWrongClientId,  // Only for the client secret.
    kUnreachable,
  };

  Outcome outcome = Outcome::kUnchecked;
  std::string detail{};  // For the operator. It never contains the credential.
};

// Uses only the URL and the proxy of `api`. `client_id` belongs to a client secret.
[[nodiscard]] CredentialCheck check_credential(const SlackApiConfig& api, Credential credential,
                                               const std::string& value,
                                               const std::string& client_id);

}  // namespace node::cli
