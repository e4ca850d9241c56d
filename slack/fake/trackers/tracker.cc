#include "slack/fake/trackers/tracker.h"

#include <re2/re2.h>
#include <algorithm>
#include <map>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/fake/trackers/request.h"

namespace slack::fake {

IssueTracker::IssueTracker(std::string kind) {
  const std::map<std::string, std::string> titles{{"gitea", "Gitea"},
                                                  {"github", "GitHub"},
                                                  {"gitlab", "GitLab"},
                                                  {"jira", "Jira Cloud"},
                                                  {"linear", "Linear"}};
  settings_.title = titles.at(kind);
  settings_.url = kTrackerUrl;
  settings_.project = kind.starts_with("git") ? kFirstRepository : kFirstProjectKey;
  settings_.token = token;
  if (kind == "jira") settings_.user = "bot@example.com";
  if (kind == "jira") settings_.issue_type = "Task";
  settings_.kind = std::move(kind);
}

void IssueTracker::use_gateway() {
  settings_.url = std::string(kTrackerUrl) + "/ex/jira/1a11d016-8984-4c3e-b9ab-142dd06acb1b";
}

std::string IssueTracker::name_of(std::size_t index) const {
  return (settings_.kind.starts_with("git") ? "#" : settings_.project + '-') +
         std::to_string(index + 1);
}

std::string IssueTracker::url_of(std::size_t index) const {
  const std::string site(kTrackerUrl);
  if (settings_.kind == "jira") return site + "/browse/" + name_of(index);
  if (settings_.kind != "linear")
    return site + '/' + settings_.project + "/issues/" + std::to_string(index + 1);
  std::string slug = index < issues.size() ? to_lower(issues[index].title) : "";
  re2::RE2::GlobalReplace(&slug, "[^a-z0-9]+", "-");
  return site + "/acme/issue/" + name_of(index) + '/' + slug;
}

HttpResult IssueTracker::serve(const HttpCall& call, crdt::WallTime now) {
  ++requests;
  if (now < limited_until) {
    ++limited_requests;
    return rate_limited(now);
  }
  const std::string& kind = settings_.kind;
  if (has_retired_version && sends_header(call, "X-GitHub-Api-Version", "2022-11-28"))
    return error(410, "Gone");
  if (!is_authorized(call) && kind != "jira") {
    const std::map<std::string, std::string> messages{
        {"gitea", "invalid username, password or token"},
        {"github", "Bad credentials"},
        {"gitlab", "401 Unauthorized"},
        {"linear", "Authentication required, not authenticated"}};
    return error(401, messages.at(kind));
  }
  const bool is_at_api = call.url.starts_with(settings_.url);
  const std::string target = call.url.substr(is_at_api ? settings_.url.size() : kTrackerUrl.size());
  const std::size_t mark = std::min(target.find('?'), target.size());
  const auto query =
      Form::parse(std::string_view(target).substr(std::min(mark + 1, target.size())));
  const bool is_post = call.method == "POST";
  const auto body = parse_json(call.body);
  if (!query || is_post != body.has_value() || call.content_type != "application/json")
    return mistake(400, "The request is malformed");
  const Request request{is_post, target.substr(0, mark), *query, body.value_or(nullptr), now, call};
  if (kind == "jira")
    return is_at_api && is_authorized(call) ? serve_jira(request) : serve_stranger_in_jira(request);
  return kind == "linear" ? serve_linear(request) : serve_forge(request);
}

bool IssueTracker::is_authorized(const HttpCall& call) const {
  const std::string& kind = settings_.kind;
  std::string expected = (kind == "gitea" ? "token " : kind == "linear" ? "" : "Bearer ") + token;
  if (kind == "jira") expected = "Basic " + to_base64(settings_.user + ':' + token);
  return sends_header(call, "Authorization", expected);
}

// Linear names the end of the limit only in headers of its own. GitHub's reach the app as
// `retry_after`. Gitea has no limit, but a proxy in front of it can.
HttpResult IssueTracker::rate_limited(crdt::WallTime now) const {
  if (settings_.kind == "linear") return error(429, "Rate limit exceeded");
  HttpResult result{.status = 429, .body = "Retry later\n"};
  if (settings_.kind == "jira") result = error(429, "Rate limit exceeded.");
  if (settings_.kind == "github") result = error(403, "API rate limit exceeded for user ID 1.");
  result.retry_after = std::chrono::ceil<std::chrono::seconds>(limited_until - now);
  return result;
}

HttpResult IssueTracker::error(int status, const std::string& message) const {
  if (settings_.kind == "jira")
    return tracker_answer(status,
                          {{"errorMessages", {message}}, {"errors", nlohmann::json::object()}});
  if (settings_.kind != "linear") return tracker_answer(status, {{"message", message}});
  // The status, and the code in the body.
  const std::map<int, std::pair<int, std::string>> codes{{400, {400, "GRAPHQL_VALIDATION_FAILED"}},
                                                         {401, {401, "AUTHENTICATION_ERROR"}},
                                                         {403, {200, "FORBIDDEN"}},
                                                         {422, {200, "INVALID_INPUT"}},
                                                         {429, {400, "RATELIMITED"}}};
  const nlohmann::json one{{"message", message},
                           {"extensions", {{"code", codes.at(status).second}}}};
  return tracker_answer(codes.at(status).first, {{"errors", nlohmann::json::array({one})}});
}

HttpResult IssueTracker::mistake(int status, const std::string& message) {
  mistakes.push_back(message);
  return error(status, message);
}

std::optional<std::size_t> IssueTracker::find(std::string_view number, std::size_t first) const {
  const std::size_t index = crdt::parse_integer<std::size_t>(number).value_or(0) - first;
  if (index >= issues.size() || issues[index].state == IssueState::kDeleted) return std::nullopt;
  return index;
}

}  // namespace slack::fake
