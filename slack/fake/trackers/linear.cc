// The issues of Linear.
#include <re2/re2.h>
#include <algorithm>
#include <optional>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/fake/trackers/request.h"

namespace slack::fake {
namespace {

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
  if (std::ranges::contains(issues, id, &TrackerIssue::uuid))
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
