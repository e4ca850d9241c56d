// A kind of tracker, as its file in trackers/ describes it. See docs/guides/tickets.md.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "slack/base/text/embedded_file.h"
#include "slack/base/text/labels.h"

namespace slack {
[[nodiscard]] std::span<const EmbeddedFile> tracker_files();
}

namespace slack::tickets {

// Of a list of rules, the first that matches an answer applies.
struct AnswerRule {
  LabelPatterns
      when;  // By the path of a value, such as "errors.0.message", or "header:" and a name.
  std::string means;
  std::chrono::seconds wait{0};
};

struct RequestTemplate {
  std::string path;
  std::shared_ptr<const nlohmann::json> body{};  // Null for a GET.
  std::string at{};                              // The path of the result within the answer.
  std::map<std::string, std::string> headers{};  // Besides those of the tracker.

  [[nodiscard]] bool uses(std::string_view placeholder) const;
};

struct Tracker {
  std::string title;
  std::string url;         // The default, or empty.
  std::string issue_type;  // The default. Empty if the tracker has no such setting.
  std::string project_hint;
  std::string project_pattern;
  std::string token_hint;
  bool needs_user = false;
  bool has_run = false;  // A test runs the tracker itself.

  std::map<std::string, std::string> headers;
  std::vector<std::string> reasons;  // The paths of a refusal's messages.
  std::vector<AnswerRule> errors;

  RequestTemplate project;  // Optional. Its path is empty if the file has none.
  std::string project_id;
  std::vector<AnswerRule> project_problems;   // Each means its message.
  std::string project_types;                  // The path of the project's issue types, or empty.
  std::vector<std::string> issue_type_names;  // The default type in other languages.
  RequestTemplate site;                       // Optional. It gets the address of the web pages.
  std::string site_for_url;  // A pattern for the settings' addresses that need `site`.
  RequestTemplate create;
  RequestTemplate find;
  std::chrono::seconds find_lag{0};  // How long `find` can miss a new ticket.
  RequestTemplate read;

  // Templates of the values in a ticket.
  std::string ticket_id;
  std::string ticket_name;
  std::string ticket_url;
  std::vector<AnswerRule> states;
  std::vector<std::string> outcomes;     // The paths of the names that a closed ticket's end has.
  std::vector<std::string> canceled_as;  // Patterns for those names, in lower case.
};

[[nodiscard]] crdt::Result<Tracker> parse_tracker(std::string_view yaml);

// The trackers that are built in, by the name of their file.
[[nodiscard]] const std::map<std::string, Tracker, std::less<>>& trackers();

}  // namespace slack::tickets
