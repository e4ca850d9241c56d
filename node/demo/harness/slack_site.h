// The URLs of the fake Slack, for one or more workspaces:
//
//   /api/METHOD           The Web API. A valid access token or OAuth code selects the workspace.
//   /oauth/v2/authorize   The consent page. With "&user=ID", that user presses Allow.
//   /TEAM/...             Avatars and files. With POST, a response_url or an upload_url.
#pragma once

#include <deque>
#include <map>
#include <string>

#include "node/core/event.h"
#include "node/net/web_request.h"
#include "slack/fake/web_api.h"

namespace node::cli {

class SlackSite {
 public:
  // `origin` is "http://host:port". Overrides setup.base_url.
  void add_workspace(const std::string& origin, std::string bot_token,
                     slack::fake::SlackSetup setup);
  [[nodiscard]] std::deque<slack::fake::SlackWebApi>& workspaces() { return workspaces_; }

  // Returns the workspace that has this user, or else the first.
  [[nodiscard]] slack::fake::SlackWebApi& workspace_of(const std::string& user);

  // REQUIRES a workspace.
  [[nodiscard]] HttpAnswer answer(crdt::WallTime now, const HttpRequest& request);

 private:
  [[nodiscard]] slack::fake::SlackWebApi& addressee(crdt::WallTime now, const HttpRequest& request);
  [[nodiscard]] HttpAnswer authorize(crdt::WallTime now, const std::string& target);

  std::deque<slack::fake::SlackWebApi> workspaces_;
  std::map<std::string, std::string> user_by_code_;  // Unused OAuth codes.
};

}  // namespace node::cli
