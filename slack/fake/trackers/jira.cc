// The issues of Jira Cloud.
#include <re2/re2.h>
#include <algorithm>
#include <map>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/fake/trackers/request.h"

namespace slack::fake {
namespace {

constexpr std::size_t kFirstJiraId = 10'001;
constexpr const char* kJiraTaskTypeId = "10003";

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

}  // namespace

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
  if (request.query.at("fields").contains("description"))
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
        !issue.body.contains(word))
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

}  // namespace slack::fake
