#include "node/demo/harness/slack_site.h"

#include <string_view>
#include <utility>

#include "slack/base/text/form.h"
#include "slack/workspace/feature/picture.h"
#include "slack/workspace/outbound/scopes.h"

namespace node::cli {
namespace {

// Returns a field of a form or of a URL's query, or an empty string.
std::string query_field(std::string_view text, std::string_view name) {
  const auto form = slack::Form::parse(text.substr(text.find('?') + 1));
  return form ? std::string(form->at(name)) : std::string();
}

HttpAnswer site_answer(slack::fake::WebReply reply, std::string_view type = "text/plain") {
  HttpAnswer answer{reply.status, {}, std::move(reply.body)};
  answer.headers.emplace_back("content-type", type);
  if (reply.retry_after.count() > 0) {
    answer.headers.emplace_back("retry-after", std::to_string(reply.retry_after.count()));
  }
  if (!reply.scopes.empty()) answer.headers.emplace_back(slack::kScopesHeader, reply.scopes);
  return answer;
}

}  // namespace

void SlackSite::add_workspace(const std::string& origin, std::string bot_token,
                              slack::fake::SlackSetup setup) {
  setup.base_url = origin + "/" + setup.team;
  workspaces_.emplace_back(std::move(bot_token), std::move(setup));
}

slack::fake::SlackWebApi& SlackSite::workspace_of(const std::string& user) {
  for (auto& workspace : workspaces_) {
    if (workspace.users().find(user) != nullptr) return workspace;
  }
  return workspaces_.front();
}

HttpAnswer SlackSite::answer(crdt::WallTime now, const HttpRequest& request) {
  constexpr std::string_view kApiPath = "/api/";
  const std::string& target = request.target;
  if (target.starts_with(kApiPath)) {
    const slack::fake::WebCall call{target.substr(kApiPath.size()), request.authorization,
                                    request.content_type, request.body};
    return site_answer(addressee(now, request).call(now, call), "application/json; charset=utf-8");
  }
  if (target.starts_with("/oauth/v2/authorize?")) return authorize(now, target);
  for (auto& workspace : workspaces_) {
    const std::string folder = "/" + workspace.setup().team;
    if (!target.starts_with(folder + "/")) continue;
    if (request.method == "POST") {
      return site_answer(workspace.post(now, target.substr(folder.size()), request.body));
    }
    const auto file = workspace.download(now, target.substr(folder.size()), request.authorization);
    return site_answer(file,
                       file.status == 200 ? slack::picture_media_type(file.body) : "text/plain");
  }
  return site_answer({.status = 404, .body = "Not found\n"});
}

slack::fake::SlackWebApi& SlackSite::addressee(crdt::WallTime now, const HttpRequest& request) {
  if (request.authorization.empty()) {
    const auto code = user_by_code_.extract(query_field(request.body, "code"));
    if (!code.empty()) return workspace_of(code.mapped());
  }
  for (auto& workspace : workspaces_) {
    if (workspace.oauth().authenticate(now, request.authorization)) return workspace;
  }
  return workspaces_.front();
}

HttpAnswer SlackSite::authorize(crdt::WallTime now, const std::string& target) {
  const std::string user = query_field(target, "user");
  auto& workspace = workspace_of(user);
  if (workspace.users().find(user) == nullptr) {
    std::string page = "This is a fake Slack. To press Allow, append one of these to the URL:\n";
    for (const auto& entry : workspace.users().all()) page.append("\n&user=").append(entry.first);
    return site_answer({.body = page + "\n"});
  }
  const auto callback = workspace.oauth().approve(now, target, user);
  if (!callback) return site_answer({.status = 400, .body = callback.error().message});
  user_by_code_[query_field(*callback, "code")] = user;
  return {302, {{"location", *callback}}, ""};
}

}  // namespace node::cli
