// What the fakes of all ticket trackers need to read a request and to answer it.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "slack/base/text/form.h"
#include "slack/fake/trackers/tracker.h"

namespace slack::fake {

using IssueState = TrackerIssue::State;

inline constexpr const char* kFirstRepository = "ops/tasks";
inline constexpr const char* kFirstProjectKey = "OPS";

struct IssueTracker::Request {
  bool is_post;
  std::string path;
  const Form& query;
  nlohmann::json body;
  crdt::WallTime now;
  const HttpCall& call;
};

[[nodiscard]] bool sends_header(const HttpCall& call, const std::string& name,
                                const std::string& value);
[[nodiscard]] HttpResult tracker_answer(int status, const nlohmann::json& body);
// Returns a member that is not in `known`, or "".
[[nodiscard]] std::string unknown_member(const nlohmann::json& object,
                                         const std::set<std::string>& known);
[[nodiscard]] bool is_issue_title(const std::string& title);

}  // namespace slack::fake
