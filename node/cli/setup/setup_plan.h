// The first half of `muster setup`: creates or finds the peer, and decides how it meets Slack.
#pragma once

#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/cluster/new_peer.h"
#include "node/cli/setup/credentials.h"
#include "node/cli/setup/setup_dir.h"
#include "node/net/slack_api_config.h"

namespace node::cli {

// The command line's options. An empty value was not given.
struct SetupRequest {
  NewPeer peer;
  std::string url;
  std::optional<bool> socket_mode;
  std::optional<bool> personas;
  std::string client_id;
  std::string api_url;
  std::string proxy;
  std::map<Credential, std::string> given;  // Results of parse_credential().
  bool no_slack = false;
  bool check = true;
  bool interactive = false;
};

struct SetupPlan {
  bool created = false;  // This run created the peer.
  bool has_slack = true;
  bool socket_mode = true;
  bool personas = false;
  std::string url;  // May be empty without personas.
  std::string client_id;
  SlackApiConfig api;

  // The credentials that the peer needs, in the order in which they are asked for.
  [[nodiscard]] std::vector<Credential> credentials() const;
  // Empty for HTTP without a URL.
  [[nodiscard]] std::string create_app_url() const;
  [[nodiscard]] std::string redirect_url() const;
};

// Creates the peer unless it exists, and fills in the defaults of `request.peer`. Drops root
// privileges. Fills in `plan`, whose choices are saved for the next run.
[[nodiscard]] crdt::Result<SetupDir> plan_setup(SetupRequest& request, SetupPlan& plan,
                                                std::ostream& out);

// Writes the plan to the settings. REQUIRES stored credentials.
[[nodiscard]] crdt::Result<void> apply_setup(const SetupPlan& plan, SetupDir& dir);

}  // namespace node::cli
