// The issues of Gitea, GitHub and GitLab.
#include <algorithm>
#include <map>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/fake/trackers/request.h"

namespace slack::fake {

// Without a project, returns the path that names the repository by its id.
std::string IssueTracker::forge_root(const std::string& project) const {
  if (settings_.kind == "gitlab")
    return "/api/v4/projects/" + (project.empty() ? "7" : form_encode("", project).substr(1));
  if (settings_.kind == "github") return project.empty() ? "/repositories/7" : "/repos/" + project;
  return "/api/v1/repos/" + (project.empty() ? settings_.project : project);
}

// Gitea's Location has only a path. `rest` is what follows the repository.
HttpResult IssueTracker::moved_in_forge(const Request& request, const std::string& rest) const {
  const std::string& kind = settings_.kind;
  if (kind == "gitlab" && request.is_post)
    return error(405, "Non GET methods are not allowed for moved projects");
  HttpResult result = error(kind == "github" && request.is_post ? 307 : 301, "Moved Permanently");
  const std::string& url = request.call.url;
  result.headers = {{"location", (kind == "gitea" ? "" : settings_.url) + forge_root("") + rest +
                                     url.substr(std::min(url.find('?'), url.size()))}};
  return result;
}

HttpResult IssueTracker::serve_forge(const Request& request) {
  const auto is_below = [&](const std::string& root) {
    return (request.path + '/').starts_with(root + '/');
  };
  const std::string first = forge_root(kFirstRepository);
  if (settings_.project != kFirstRepository && is_below(first))
    return moved_in_forge(request, request.path.substr(first.size()));
  const std::string root = forge_root(is_below(forge_root("")) ? "" : settings_.project);
  if (request.path == root + "/issues")
    return request.is_post ? create_in_forge(request) : list_in_forge(request);
  if (request.is_post) return error(404, "Not Found");
  if (request.path == root) return tracker_answer(200, {{"id", 7}, {"archived", false}});
  if (!request.path.starts_with(root + "/issues/")) return error(404, "Not Found");
  if (const auto index = find(request.path.substr(request.path.rfind('/') + 1), 1))
    return tracker_answer(200, forge_issue(*index));
  return settings_.kind == "github" ? error(410, "This issue was deleted")
                                    : error(404, "Not Found");
}

HttpResult IssueTracker::list_in_forge(const Request& request) {
  const std::map<std::string, std::set<std::string_view>> parameters{
      {"gitea", {"state", "type", "since", "limit", "page"}},
      {"github", {"state", "since", "sort", "direction", "per_page", "page"}},
      {"gitlab", {"state", "scope", "created_after", "per_page", "page"}}};
  const Form& query = request.query;
  for (const Form::Field& field : query.fields()) {
    if (!parameters.at(settings_.kind).contains(field.name))
      return mistake(400, "Unknown parameter " + std::string(field.name));
  }
  const bool is_gitlab = settings_.kind == "gitlab";
  const auto since = parse_rfc3339(query.at(is_gitlab ? "created_after" : "since"));
  const auto page = crdt::parse_integer<std::size_t>(query.at("page"));
  const auto size =
      crdt::parse_integer<std::size_t>(query.at(settings_.kind == "gitea" ? "limit" : "per_page"));
  if (!since || !page || !size || *page == 0 || *size > 100) return mistake(422, "Invalid query");
  const bool lists_closed = is_gitlab ? !query.has("state") : query.at("state") == "all";
  nlohmann::json list = nlohmann::json::array();
  std::size_t position = 0;
  for (std::size_t index = issues.size(); index-- > 0;) {
    const TrackerIssue& issue = issues[index];
    const bool is_listed = issue.created_at >= *since && issue.state != IssueState::kDeleted &&
                           (lists_closed || issue.state == IssueState::kOpen);
    if (is_listed && position++ / *size + 1 == *page) list.push_back(forge_issue(index));
  }
  return tracker_answer(200, list);
}

HttpResult IssueTracker::create_in_forge(const Request& request) {
  const std::string& kind = settings_.kind;
  if (!may_create) return error(403, "Resource not accessible by personal access token");
  const std::string text = kind == "gitlab" ? "description" : "body";
  const std::string unknown =
      unknown_member(request.body, {"title", text, kind == "github" ? "labels" : "due_date"});
  const std::string due = string_at(request.body, "due_date");
  const bool is_due_valid = !request.body.contains("due_date") ||
                            (kind == "gitea" ? due.size() > 10 && parse_rfc3339(due).has_value()
                                             : parse_date(due).has_value());
  const std::string title = string_at(request.body, "title");
  if (!unknown.empty() || !is_due_valid || !is_issue_title(title))
    return mistake(kind == "gitlab" ? 400 : 422, "Validation Failed " + unknown);
  issues.push_back({title, string_at(request.body, text), due.substr(0, 10), request.now});
  return tracker_answer(201, forge_issue(issues.size() - 1));
}

nlohmann::json IssueTracker::forge_issue(std::size_t index) const {
  const TrackerIssue& issue = issues[index];
  const bool is_open = issue.state == IssueState::kOpen;
  nlohmann::json out{{"id", 9'000 + index}, {"title", issue.title}};
  if (settings_.kind == "gitlab") {
    out.update({{"iid", index + 1},
                {"description", issue.body},
                {"web_url", url_of(index)},
                {"state", is_open ? "opened" : "closed"},
                {"moved_to_id", nullptr}});
    out["_links"]["closed_as_duplicate_of"] = nullptr;
    if (issue.state == IssueState::kDuplicate)
      out["_links"]["closed_as_duplicate_of"] = settings_.url + forge_root("") + "/issues/1";
    return out;
  }
  out.update({{"number", index + 1},
              {"body", issue.body},
              {"html_url", url_of(index)},
              {"state", is_open ? "open" : "closed"}});
  if (settings_.kind != "github" || is_open) return out;
  out["state_reason"] = issue.state == IssueState::kDone ? "completed" : "not_planned";
  if (issue.state == IssueState::kDuplicate) out["state_reason"] = "duplicate";
  return out;
}

}  // namespace slack::fake
