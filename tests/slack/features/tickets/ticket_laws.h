// What must hold for any text from a user and any answer from a tracker. Each function returns the
// law that is broken, or "".
#pragma once

#include <re2/re2.h>
#include <algorithm>
#include <string>
#include <string_view>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/markdown.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/fake/trackers/tracker.h"
#include "slack/features/tickets/exchange.h"

namespace tests {

// cmark-gfm, which GitHub uses, is the judge. The users' text may appear only inside code spans.
inline std::string broken_markdown_law(const std::string& markdown, const std::string& text) {
  static const re2::RE2 kTicket(
      "<p><strong>Task:</strong> <code>([^<\n]*)</code></p>\n"
      "<p><strong>Owner:</strong> <code>[^<\n]*</code></p>\n"
      "<p><strong>Due:</strong> no date</p>\n"
      "<p><strong>Incident:</strong> <code>[^<\n]*</code></p>\n"
      "<p><a href=\"https://console.test/\"[^>]*>Open in Muster</a></p>\n"
      "<p>Reference: <code>musterid</code></p>\n");
  std::string shown;
  if (!re2::RE2::FullMatch(slack::markdown_to_html(markdown), kTicket, &shown))
    return "the text has become markup: " + markdown;
  for (const auto& [entity, plain] :
       {std::pair("&lt;", "<"), {"&gt;", ">"}, {"&quot;", "\""}, {"&amp;", "&"}})
    re2::RE2::GlobalReplace(&shown, entity, plain);
  const std::string line = slack::tickets::single_line(text);
  const bool is_kept = !line.empty() && !line.contains(std::string(9, '`'));
  if (is_kept && shown != line) return "the text has changed: " + shown;
  if (re2::RE2::PartialMatch(markdown, R"((^|[\r\n])\s*/)")) return "a line is a quick action";
  return "";
}

inline std::string broken_text_law(const std::string& text) {
  static const re2::RE2 kReference(R"([@#!$%&~^*\[<:][^\x{2060}\x{2026} ]|([A-Z]|[gG][hH])-\d|`)");
  const slack::tickets::Values values = slack::tickets::values_of(
      {text, text, text, text + '?', "https://console.test/"}, "musterid");
  if (re2::RE2::PartialMatch(values.at("inert_summary"), kReference))
    return "the title has a reference: " + values.at("inert_summary");
  for (const auto& [kind, tracker] : slack::tickets::trackers()) {
    slack::fake::IssueTracker fake(kind);
    const slack::tickets::Connection connection{&tracker, fake.settings()};
    slack::tickets::Values all = marker_values(connection, "musterid");
    all.insert(values.begin(), values.end());
    const std::string project = kind == "gitlab" ? "7" : slack::fake::kLinearTeamId;
    all["project_id"] = project;
    const slack::HttpCall call = call_for(connection, tracker.create, all);
    const slack::HttpCall without = call_for(connection, tracker.create, {{"project_id", project}});
    if (call.url != without.url || call.headers != without.headers)
      return kind + ": the text has left the body";
    if (fake.serve(call, {}).status / 100 != 2 || fake.issues.size() != 1)
      return kind + " refuses " + call.body;
    const std::string& body = fake.issues[0].body;
    const bool is_document =
        slack::child(slack::parse_json(body).value_or(nullptr), "content").size() == 6;
    if (kind == "jira" ? !is_document : body != values.at("markdown"))
      return crdt::concat(kind, " has got ", body);
  }
  return broken_markdown_law(values.at("markdown"), text);
}

inline std::string broken_redirect_law(const std::string& location) {
  static const re2::RE2 kOwnOrigin(R"((?i)https://a\.test(:443)?([/?][!-~]*)?)");
  const auto target = slack::tickets::redirect_target("https://a.test/api/b?q=1", location);
  return !target || re2::RE2::FullMatch(*target, kOwnOrigin) ? "" : "it leads to " + *target;
}

inline std::string broken_answer_law(const std::string& body) {
  for (const auto& [kind, tracker] : slack::tickets::trackers()) {
    const slack::tickets::Connection connection{&tracker,
                                                slack::fake::IssueTracker(kind).settings()};
    for (const auto* request : {&tracker.project, &tracker.create, &tracker.find, &tracker.read}) {
      const auto answer = read_answer(connection, *request, {.status = 200, .body = body});
      std::ignore = state_of(connection, answer.value);
      std::ignore = project_in(connection, answer.value);
      for (const auto& link :
           {link_in(connection, answer.value), find_marked(connection, answer.value, "musterid")}) {
        if (link && (!slack::is_web_address(link->url) || link->id.empty() ||
                     (link->name + link->id).find_first_of("<>|&/ \n") != std::string::npos))
          return kind + ": an unsafe link " + link->url;
      }
    }
    const std::string error =
        read_answer(connection, tracker.create, {.status = 400, .body = body}).error;
    if (error.empty() || error.size() > 300 || error != slack::to_valid_utf8(error) ||
        std::ranges::any_of(error, slack::is_control) || error.contains(connection.settings.token))
      return crdt::concat(kind, ": an unsafe reason ", error);
  }
  return "";
}

}  // namespace tests
