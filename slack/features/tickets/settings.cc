#include "slack/features/tickets/settings.h"

#include <re2/re2.h>
#include <algorithm>
#include <sstream>

#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/settings/tracker.h"
#include "slack/features/tickets/tracker.h"
#include "slack/runtime/feature/settings_table.h"

namespace slack::tickets {
namespace {

using incident::TrackerSettings;

constexpr std::size_t kProjectBytesMax = 255;

void check_tracker_settings(ValueReader& section, const Tracker& tracker,
                            const TrackerSettings& settings) {
  if (settings.url.empty())
    section.fail("url", "is missing; give the address of your " + tracker.title);
  if (settings.url.contains('?')) section.fail("url", "cannot have a query");
  const std::string path = '/' + settings.project + '/';
  if (!re2::RE2::FullMatch(settings.project, tracker.project_pattern) ||
      settings.project.size() > kProjectBytesMax || path.contains("/../") || path.contains("/./")) {
    std::string hint = tracker.project_hint;
    hint.front() = to_lower(hint.front());
    section.fail("project", "expected " + hint);
  }
  if (tracker.needs_user && (settings.user.empty() || settings.user.contains(':')))
    section.fail("user", "expected the e-mail address of the token's account");
}

crdt::Result<void> check_tracker_token(const std::string& token) {
  if (std::ranges::any_of(token, [](char c) { return c <= ' ' || c >= 0x7f; }))
    return crdt::Error("expected a token without spaces or special characters");
  return {};
}

void load_tracker(ValueReader& section, ConfigServices&, TrackerSettings& settings) {
  settings.kind = to_lower(settings.kind);
  std::istringstream outcomes(section.trimmed_or("canceled_as", ""));
  for (std::string name; std::getline(outcomes, name, ',');) {
    if (!trim(name).empty()) settings.canceled_as.emplace_back(trim(name));
  }
  const auto found = trackers().find(settings.kind);
  if (found == trackers().end()) {
    std::vector<std::string> names;
    for (const auto& [name, tracker] : trackers()) names.push_back(name);
    return section.fail("kind", "expected one of " + comma_list(names));
  }
  const Tracker& tracker = found->second;
  settings.title = tracker.title;
  if (settings.url.empty()) settings.url = tracker.url;
  if (settings.issue_type.empty()) settings.issue_type = tracker.issue_type;
  // The keys of Jira and Linear are in upper case.
  if (!re2::RE2::FullMatch(settings.project, tracker.project_pattern)) {
    for (char& c : settings.project) c = is_lower(c) ? static_cast<char>(c - 'a' + 'A') : c;
  }
  check_tracker_settings(section, tracker, settings);
}

}  // namespace

const ConfigSection* tracker_config_section() {
  using namespace setting;
  static const ConfigSection kSection{
      "tracker",
      {text("kind", &TrackerSettings::kind, kShared),
       web_url(&TrackerSettings::url, kShared | kBaseUrl), flag("allow_http", {}, kShared),
       text("project", &TrackerSettings::project, kShared),
       text("user", &TrackerSettings::user, kShared),
       text("issue_type", &TrackerSettings::issue_type, kShared), text("canceled_as", {}, kShared),
       secret("token", &TrackerSettings::token, kShared | kRequired, {check_tracker_token})},
      if_present(load_tracker),
      adopt_all<TrackerSettings>};
  return &kSection;
}

}  // namespace slack::tickets
