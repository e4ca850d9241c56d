#include "slack/fake/tracker.h"

#include <re2/re2.h>
#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"
#include "slack/base/text/utf8.h"

namespace slack::fake {
namespace {

using IssueState = TrackerIssue::State;

constexpr std::size_t kIssueTitleCharsMax = 255;
constexpr std::size_t kFirstJiraId = 10'001;
constexpr const char* kFirstRepository = "ops/tasks";
constexpr const char* kFirstProjectKey = "OPS";
constexpr const char* kJiraTaskTypeId = "10003";

bool sends_header(const HttpCall& call, const std::string& name, const std::string& value) {
  return std::ranges::count(call.headers, std::pair(name, value)) == 1;
}

HttpResult tracker_answer(int status, const nlohmann::json& body) {
  return {.status = status, .body = json_text(body)};
}

// Returns a member that is not in `known`, or "".
std::string unknown_member(const nlohmann::json& object, const std::set<std::string>& known) {
  if (!object.is_object()) return "(no object)";
  for (const auto& item : object.items()) {
    if (!known.contains(item.key())) return item.key();
  }
  return "";
}

bool is_issue_title(const std::string& title) {
  return !title.empty() && utf8_length(title) <= kIssueTitleCharsMax &&
         title.find('\n') == std::string::npos;
}

// Accepts paragraphs of text that is not empty, with links.
bool is_jira_document(const nlohmann::json& document) {
  const auto is_link = [](const nlohmann::json& mark) {
    return string_at(mark, "type") == "link" && !string_at(child(mark, "attrs"), "href").empty();
  };
  const auto is_text = [&](const nlohmann::json& node) {
    return unknown_member(node, {"type", "text", "marks"}).empty() &&
           string_at(node, "type") == "text" && !string_at(node, "text").empty() &&
           std::ranges::all_of(child(node, "marks"), is_link);
  };
  const auto is_paragraph = [&](const nlohmann::json& node) {
    return string_at(node, "type") == "paragraph" &&
           std::ranges::all_of(child(node, "content"), is_text);
  };
  return string_at(document, "type") == "doc" && number_at(document, "version") == 1 &&
         std::ranges::all_of(child(document, "content"), is_paragraph);
}

// Returns the fields of `node` that a GraphQL selection such as "id state { type }" names.
std::optional<nlohmann::json> selected_fields(const nlohmann::json& node, std::string selection) {
  re2::RE2::GlobalReplace(&selection, R"(state \{ type \})", "state");
  nlohmann::json out;
  re2::StringPiece unread(selection);
  for (std::string field; re2::RE2::FindAndConsume(&unread, R"((\S+))", &field);) {
    if (!node.contains(field)) return std::nullopt;
    out[field] = node[field];
  }
  return out;
}

}  // namespace

struct IssueTracker::Request {
  bool is_post;
  std::string path;
  const Form& query;
  nlohmann::json body;
  crdt::WallTime now;
  const HttpCall& call;
};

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

// --- Gitea, GitHub and GitLab ---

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

// --- Jira Cloud ---

// Jira serves a request with a bad token as it serves an anonymous one.
HttpResult IssueTracker::serve_stranger_in_jira(const Request& request) const {
  HttpResult result = error(404, "It does not exist, or you do not have permission to see it.");
  if (request.path == "/rest/api/3/search/jql")
    result = tracker_answer(200, {{"issues", nlohmann::json::array()}, {"isLast", true}});
  if (request.path == "/rest/api/3/issue")
    result = error(400, "The target project is not accessible to you.");
  result.headers = {{"x-seraph-loginreason", "AUTHENTICATED_FAILED"}};
  return result;
}

HttpResult IssueTracker::serve_jira(const Request& request) {
  if (request.is_post && request.path == "/rest/api/3/search/jql") return search_in_jira(request);
  if (request.is_post && request.path == "/rest/api/3/issue") return create_in_jira(request);
  if (!request.is_post && request.path == "/rest/api/3/serverInfo")
    return tracker_answer(200, {{"baseUrl", kTrackerUrl}, {"deploymentType", "Cloud"}});
  const std::string last = request.path.substr(request.path.rfind('/') + 1);
  if (!request.is_post && request.path == "/rest/api/3/project/" + last && has_key(last)) {
    const nlohmann::json types{{{"id", "10002"}, {"name", is_spanish ? "Error" : "Bug"}},
                               {{"id", kJiraTaskTypeId}, {"name", is_spanish ? "Tarea" : "Task"}}};
    return tracker_answer(200,
                          {{"id", "10000"}, {"key", settings_.project}, {"issueTypes", types}});
  }
  if (request.is_post || !request.path.starts_with("/rest/api/3/issue/"))
    return error(404, "No project could be found with this key.");
  const auto index = find(last, kFirstJiraId);
  if (!index) return error(404, "Issue does not exist or you do not have permission to see it.");
  return tracker_answer(200, jira_issue(*index, request));
}

// A former key still works.
bool IssueTracker::has_key(const std::string& key) const {
  return key == settings_.project || key == kFirstProjectKey;
}

// Names are in the account's language, unless the request forces another.
nlohmann::json IssueTracker::jira_issue(std::size_t index, const Request& request) const {
  const std::map<IssueState, std::pair<std::string, std::string>> names{
      {IssueState::kDone, {"Done", "Listo"}},
      {IssueState::kNotPlanned, {"Won't Do", "No se hará"}},
      {IssueState::kDuplicate, {"Duplicate", "Duplicado"}}};
  const bool is_english =
      !is_spanish || (sends_header(request.call, "Accept-Language", "en") &&
                      sends_header(request.call, "X-Force-Accept-Language", "true"));
  const auto name = [&](const std::string& own, IssueState state) {
    return !own.empty() ? own : is_english ? names.at(state).first : names.at(state).second;
  };
  const TrackerIssue& issue = issues[index];
  nlohmann::json fields{{"resolution", nullptr}};
  fields["status"]["statusCategory"]["key"] = issue.state == IssueState::kOpen ? "new" : "done";
  if (issue.state != IssueState::kOpen) {
    fields["status"]["name"] = name(issue.status, IssueState::kDone);
    fields["resolution"]["name"] = name(issue.resolution, issue.state);
  }
  if (request.query.at("fields").find("description") != std::string_view::npos)
    fields["description"] = parse_json(issue.body).value_or(nullptr);
  return {
      {"id", std::to_string(kFirstJiraId + index)}, {"key", name_of(index)}, {"fields", fields}};
}

HttpResult IssueTracker::search_in_jira(const Request& request) {
  static const re2::RE2 kJql(
      R"re(project = "(\w+)" AND description ~ "(\w+)" ORDER BY created DESC)re");
  std::string project;
  std::string word;
  if (!unknown_member(request.body, {"jql", "fields", "maxResults"}).empty() ||
      !re2::RE2::FullMatch(string_at(request.body, "jql"), kJql, &project, &word))
    return mistake(400, "Error in the JQL Query");
  nlohmann::json list = nlohmann::json::array();
  for (std::size_t index = issues.size(); has_key(project) && index-- > 0;) {
    const TrackerIssue& issue = issues[index];
    if (issue.state == IssueState::kDeleted || request.now < issue.created_at + index_lag ||
        issue.body.find(word) == std::string::npos)
      continue;
    list.push_back({{"id", std::to_string(kFirstJiraId + index)}, {"key", name_of(index)}});
    if (child(request.body, "fields") == nlohmann::json::array({"description"}))
      list.back()["fields"]["description"] = parse_json(issue.body).value_or(nullptr);
  }
  return tracker_answer(200, {{"issues", list}, {"isLast", true}});
}

HttpResult IssueTracker::create_in_jira(const Request& request) {
  const nlohmann::json& fields = child(request.body, "fields");
  const auto field_error = [](const std::string& field, const std::string& message) {
    return tracker_answer(
        400, {{"errorMessages", nlohmann::json::array()}, {"errors", {{field, message}}}});
  };
  if (!may_create || !has_key(string_at(child(fields, "project"), "key")))
    return field_error("project", "The target project is not accessible to you.");
  const nlohmann::json& type = child(fields, "issuetype");
  if (string_at(type, "id") != kJiraTaskTypeId && (is_spanish || string_at(type, "name") != "Task"))
    return field_error("issuetype", "Specify a valid issue type");
  if (fields.contains("duedate") && !has_due_dates)
    return field_error("duedate",
                       "Field 'duedate' cannot be set. It is not on the appropriate screen, or "
                       "unknown.");
  const std::string due = string_at(fields, "duedate");
  const nlohmann::json& document = child(fields, "description");
  if (!unknown_member(fields, {"project", "issuetype", "summary", "duedate", "description"})
           .empty() ||
      !is_issue_title(string_at(fields, "summary")) || !is_jira_document(document) ||
      (fields.contains("duedate") && !parse_date(due)))
    return mistake(400, "INVALID_INPUT");
  issues.push_back({string_at(fields, "summary"), json_text(document), due, request.now});
  const std::size_t index = issues.size() - 1;
  return tracker_answer(201,
                        {{"id", std::to_string(kFirstJiraId + index)}, {"key", name_of(index)}});
}

// --- Linear ---

HttpResult IssueTracker::serve_linear(const Request& request) {
  static const re2::RE2 kIssues(
      R"(query\(\$id: ID!\) \{ issues\(filter: \{id: \{eq: \$id\}\}, includeArchived: true\) )"
      R"(\{ nodes \{ (.*) \} \} \})");
  constexpr std::string_view kTeams =
      "query($key: String!) { teams(filter: {key: {eq: $key}}) { nodes { id } } }";
  if (request.path != "/graphql" || !unknown_member(request.body, {"query", "variables"}).empty())
    return mistake(400, "The request is malformed");
  const std::string query = string_at(request.body, "query");
  const nlohmann::json& variables = child(request.body, "variables");
  if (query.starts_with("mutation")) return create_in_linear(request);
  nlohmann::json nodes = nlohmann::json::array();
  std::string selection;
  if (query == kTeams) {
    if (string_at(variables, "key") == settings_.project) nodes.push_back({{"id", kLinearTeamId}});
  } else if (!re2::RE2::FullMatch(query, kIssues, &selection)) {
    return mistake(400, "Unknown query " + query);
  }
  for (std::size_t index = 0; index < issues.size() && !selection.empty(); ++index) {
    if (issues[index].uuid != string_at(variables, "id")) continue;
    const auto node = selected_fields(linear_issue(index), selection);
    if (!node) return mistake(400, "Cannot query a field of " + selection);
    nodes.push_back(*node);
  }
  nlohmann::json out;
  out["data"][query == kTeams ? "teams" : "issues"]["nodes"] = nodes;
  return tracker_answer(200, out);
}

HttpResult IssueTracker::create_in_linear(const Request& request) {
  static const re2::RE2 kCreate(R"(mutation\(\$input: IssueCreateInput!\) )"
                                R"(\{ issueCreate\(input: \$input\) \{ issue \{ (.*) \} \} \})");
  static const re2::RE2 kUuid(R"([\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12})");
  const nlohmann::json& input = child(child(request.body, "variables"), "input");
  const std::string id = string_at(input, "id");
  const std::string due = string_at(input, "dueDate");
  std::string selection;
  if (!re2::RE2::FullMatch(string_at(request.body, "query"), kCreate, &selection) ||
      !unknown_member(input, {"id", "teamId", "title", "description", "dueDate"}).empty())
    return mistake(400, "Unknown mutation or input");
  if (!re2::RE2::FullMatch(id, kUuid) || string_at(input, "teamId") != kLinearTeamId ||
      !is_issue_title(string_at(input, "title")) || (input.contains("dueDate") && !parse_date(due)))
    return mistake(422, "Argument Validation Error");
  if (!may_create) return error(403, "Invalid scope: `write` or `issues:create` required");
  if (std::ranges::count(issues, id, &TrackerIssue::uuid) > 0)
    return error(422, "Entity Issue with this id already exists");
  issues.push_back(
      {string_at(input, "title"), string_at(input, "description"), due, request.now, id});
  const auto node = selected_fields(linear_issue(issues.size() - 1), selection);
  if (!node) return mistake(400, "Cannot query a field of " + selection);
  nlohmann::json out;
  out["data"]["issueCreate"]["issue"] = *node;
  return tracker_answer(200, out);
}

nlohmann::json IssueTracker::linear_issue(std::size_t index) const {
  const TrackerIssue& issue = issues[index];
  const char* type = "unstarted";
  if (issue.state == IssueState::kDone) type = "completed";
  if (issue.state == IssueState::kNotPlanned) type = "canceled";
  if (issue.state == IssueState::kDuplicate) type = "duplicate";
  return {{"id", issue.uuid},
          {"identifier", name_of(index)},
          {"url", url_of(index)},
          {"description", issue.body},
          {"trashed", issue.state == IssueState::kDeleted ? nlohmann::json(true) : nullptr},
          {"state", {{"type", type}}}};
}

}  // namespace slack::fake
