#include "slack/features/tickets/tracker.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/json/yaml.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"

namespace slack::tickets {
namespace {

constexpr std::size_t kTrackerDepthMax = 16;
constexpr std::size_t kTrackerListMax = 16;
constexpr std::size_t kTrackerTextMax = 200;

LabelPatterns read_conditions(const ValueReader& when) {
  LabelPatterns conditions;
  for (const std::string& path : when.keys()) {
    const ValueReader value = when[path];
    for (const ValueReader& pattern :
         value.json().is_array() ? value.items(1, kTrackerListMax) : std::vector{value})
      conditions[path].push_back(to_lower(pattern.text(0, kTrackerTextMax)));
  }
  return conditions;
}

// Without `meanings`, each rule has a message instead.
std::vector<AnswerRule> read_answer_rules(std::vector<ValueReader> list,
                                          const std::vector<std::string>& meanings) {
  std::vector<AnswerRule> rules;
  for (ValueReader& item : list) {
    rules.push_back({read_conditions(item.object("when")),
                     item.text(meanings.empty() ? "message" : "means"),
                     item.seconds_or("wait_seconds", {}, 0, 3'600)});
    if (!meanings.empty() && !std::ranges::contains(meanings, rules.back().means))
      item.fail("means", "expected one of " + comma_list(meanings));
    item.refuse_unknown();
  }
  return rules;
}

std::map<std::string, std::string> read_tracker_headers(ValueReader& section) {
  std::map<std::string, std::string> all;
  ValueReader headers = section.object("headers");
  for (const std::string& name : headers.keys()) all[name] = headers.text(name);
  return all;
}

// Call it after reading the section's other keys.
RequestTemplate read_request_template(ValueReader& section) {
  RequestTemplate request{.path = section.text("path"), .at = section.text_or("at", "")};
  if (!request.path.starts_with('/')) section.fail("path", "must start with a slash");
  if (section.has("body")) request.body = std::make_shared<nlohmann::json>(section["body"].json());
  request.headers = read_tracker_headers(section);
  section.refuse_unknown();
  return request;
}

void read_tracker_requests(ValueReader& root, Tracker& tracker) {
  if (ValueReader project = root.object("project"); project.present()) {
    tracker.project_id = project.text("id");
    tracker.project_problems = read_answer_rules(project.list("problems"), {});
    tracker.project_types = project.text_or("types", "");
    tracker.project = read_request_template(project);
  }
  if (ValueReader site = root.object("site"); site.present()) {
    tracker.site_for_url = site.text("for_url");
    tracker.site = read_request_template(site);
  }
  ValueReader create = root.object("create");
  tracker.create = read_request_template(create);
  ValueReader find = root.object("find");
  tracker.find_lag = find.seconds_or("lag_seconds", {}, 0, 3'600);
  tracker.find = read_request_template(find);
  ValueReader read = root.object("read");
  tracker.read = read_request_template(read);

  ValueReader ticket = root.object("ticket");
  tracker.ticket_id = ticket.text("id");
  tracker.ticket_name = ticket.text("name");
  tracker.ticket_url = ticket.text("url");
  tracker.states = read_answer_rules(ticket.list("states"), {"done", "canceled", "missing"});
  tracker.outcomes = ticket.trimmed_list("outcomes");
  tracker.canceled_as = ticket.trimmed_list("canceled_as");
  ticket.refuse_unknown();
}

}  // namespace

bool RequestTemplate::uses(std::string_view placeholder) const {
  const std::string text = path + (body ? json_text(*body) : "");
  return text.contains(crdt::concat("${", placeholder, "}"));
}

crdt::Result<Tracker> parse_tracker(std::string_view yaml) {
  const auto json = parse_yaml(yaml, kTrackerDepthMax);
  if (!json) return json.error();
  std::optional<crdt::Error> error;
  ValueReader root(*json, error, "");
  Tracker tracker;
  tracker.title = root.text("title");
  tracker.url = root.text_or("url", "");
  tracker.issue_type = root.text_or("issue_type", "");
  tracker.issue_type_names = root.trimmed_list("issue_type_names");
  tracker.project_hint = root.text("project_hint");
  tracker.project_pattern = root.text("project_pattern");
  tracker.token_hint = root.text("token_hint");
  tracker.needs_user = root.flag_or("needs_user", false);
  tracker.has_run = root.flag_or("has_run", false);
  tracker.headers = read_tracker_headers(root);
  tracker.reasons = root.trimmed_list("reasons");
  tracker.errors = read_answer_rules(
      root.list("errors"),
      {"refused", "bad_token", "missing", "throttled", "unavailable", "no_due_date", "status"});
  read_tracker_requests(root, tracker);
  root.refuse_unknown();
  if (error) return *error;
  return tracker;
}

const std::map<std::string, Tracker, std::less<>>& trackers() {
  static const auto kTrackers = [] {
    std::map<std::string, Tracker, std::less<>> all;
    for (const auto& [path, content] : tracker_files()) {
      auto tracker = parse_tracker(content);
      CHECK(tracker.has_value());
      all.emplace(path.substr(0, path.find('.')), *std::move(tracker));
    }
    return all;
  }();
  return kTrackers;
}

}  // namespace slack::tickets
