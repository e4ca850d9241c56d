// Five ticket trackers, for tests and the simulator. Each follows its vendor's published API:
// the routes and fields that Muster uses, their errors, and the answer at the rate limit.
//
// A request that the real tracker would not understand gets its error, and is listed in `mistakes`.
#pragma once

#include <chrono>
#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/domain/incident/settings/tracker.h"
#include "slack/runtime/feature/http_call.h"

namespace slack::fake {

inline constexpr std::string_view kTrackerUrl = "https://tracker.test";
inline constexpr const char* kLinearTeamId = "9cfb482a-81e3-4154-b5b9-2c805e70a02d";

struct TrackerIssue {
  enum class State { kOpen, kDone, kNotPlanned, kDuplicate, kDeleted };

  std::string title;
  std::string body{};  // Markdown, or Jira's document as JSON.
  std::string due{};
  crdt::WallTime created_at{};
  std::string uuid{};  // Linear's id.
  State state = State::kOpen;
  // Jira's names in any language, if the site has changed them. The issue must be closed.
  std::string status{};
  std::string resolution{};
};

class IssueTracker {
 public:
  // `kind` is "gitea", "github", "gitlab", "jira" or "linear".
  explicit IssueTracker(std::string kind = "gitea");

  // What a peer needs to use this tracker.
  [[nodiscard]] const incident::TrackerSettings& settings() const { return settings_; }
  // REQUIRES a URL that starts with kTrackerUrl.
  [[nodiscard]] HttpResult serve(const HttpCall& call, crdt::WallTime now);
  // The address and the name of the issue `issues[index]`.
  [[nodiscard]] std::string url_of(std::size_t index) const;
  [[nodiscard]] std::string name_of(std::size_t index) const;

  // Renames the repository of Gitea, GitHub or GitLab, or changes the key in Jira or Linear.
  void rename(std::string project) { settings_.project = std::move(project); }
  // Gives Jira's token scopes, so that it works only at Atlassian's gateway.
  void use_gateway();

  std::vector<TrackerIssue> issues;  // The first has the number 1.
  std::string token = "t0ken-of-the-tracker";
  bool may_create = true;
  bool has_due_dates = true;            // Jira's project has the field on its screen.
  bool is_spanish = false;              // Jira's project was made in Spanish, by this account.
  bool has_retired_version = false;     // GitHub no longer supports the API version 2022-11-28.
  std::chrono::seconds index_lag{120};  // Of Jira's search.
  crdt::WallTime limited_until;         // The rate limit is used up until then.
  std::size_t requests = 0;
  std::size_t limited_requests = 0;
  std::vector<std::string> mistakes;

 private:
  struct Request;

  [[nodiscard]] HttpResult serve_forge(const Request& request);
  [[nodiscard]] HttpResult moved_in_forge(const Request& request, const std::string& rest) const;
  [[nodiscard]] HttpResult list_in_forge(const Request& request);
  [[nodiscard]] HttpResult create_in_forge(const Request& request);
  [[nodiscard]] nlohmann::json forge_issue(std::size_t index) const;
  [[nodiscard]] HttpResult serve_jira(const Request& request);
  [[nodiscard]] HttpResult serve_stranger_in_jira(const Request& request) const;
  [[nodiscard]] nlohmann::json jira_issue(std::size_t index, const Request& request) const;
  [[nodiscard]] bool has_key(const std::string& key) const;
  [[nodiscard]] HttpResult search_in_jira(const Request& request);
  [[nodiscard]] HttpResult create_in_jira(const Request& request);
  [[nodiscard]] HttpResult serve_linear(const Request& request);
  [[nodiscard]] HttpResult create_in_linear(const Request& request);
  [[nodiscard]] nlohmann::json linear_issue(std::size_t index) const;

  [[nodiscard]] std::string forge_root(const std::string& project) const;
  [[nodiscard]] bool is_authorized(const HttpCall& call) const;
  [[nodiscard]] HttpResult rate_limited(crdt::WallTime now) const;
  [[nodiscard]] HttpResult error(int status, const std::string& message) const;
  [[nodiscard]] HttpResult mistake(int status, const std::string& message);
  // Returns the index of the issue with this number, unless it is deleted.
  [[nodiscard]] std::optional<std::size_t> find(std::string_view number, std::size_t first) const;

  incident::TrackerSettings settings_;
};

}  // namespace slack::fake
