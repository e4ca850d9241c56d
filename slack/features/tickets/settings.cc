#include "slack/features/tickets/settings.h"

#include <re2/re2.h>
#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/settings/tracker.h"
#include "slack/features/tickets/tracker.h"
#include "slack/runtime/feature/settings.h"

namespace slack::tickets {
namespace {

using incident::TrackerSettings;

constexpr std::size_t kProjectBytesMax = 255;

void check_tracker_settings(ValueReader& section, const Tracker& tracker,
                            const TrackerSettings& settings) {
  if (settings.url.empty())
    section.fail("url", "is missing; give the address of your " + tracker.title);
  if (settings.url.find('?') != std::string::npos) section.fail("url", "cannot have a query");
  const std::string path = '/' + settings.project + '/';
  if (!re2::RE2::FullMatch(settings.project, tracker.project_pattern) ||
      settings.project.size() > kProjectBytesMax || path.find("/../") != std::string::npos ||
      path.find("/./") != std::string::npos) {
    std::string hint = tracker.project_hint;
    hint.front() = to_lower(hint.front());
    section.fail("project", "expected " + hint);
  }
  if (tracker.needs_user && (settings.user.empty() || settings.user.find(':') != std::string::npos))
    section.fail("user", "expected the e-mail address of the token's account");
}

void load_tracker(ValueReader& root, ConfigServices& services, AppSettings& app) {
  ValueReader section = root.object("tracker");
  auto& settings = app.of<TrackerSettings>();
  settings.kind = to_lower(section.trimmed_or("kind", ""));
  settings.project = section.trimmed_or("project", "");
  settings.user = section.trimmed_or("user", "");
  settings.issue_type = section.trimmed_or("issue_type", "");
  std::istringstream outcomes(section.trimmed_or("canceled_as", ""));
  settings.canceled_as.clear();
  for (std::string name; std::getline(outcomes, name, ',');) {
    if (!trim(name).empty()) settings.canceled_as.emplace_back(trim(name));
  }
  (void)section.has("allow_http");
  if (section.has("url")) settings.url = services.url(section);
  while (settings.url.ends_with('/')) settings.url.pop_back();
  const auto use_token = [&settings](const std::string& token) -> crdt::Result<void> {
    if (std::ranges::any_of(token, [](char c) { return c <= ' ' || c >= 0x7f; }))
      return crdt::Error("expected a token without spaces or special characters");
    settings.token = token;
    return {};
  };
  services.secret(section, "token", section.present(), use_token);
  section.refuse_unknown();
  if (!section.present()) return;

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

nlohmann::json copy_tracker(const AppSettings& app) {
  const auto& settings = app.of<TrackerSettings>();
  if (settings.kind.empty()) return nlohmann::json::object();
  const Tracker& tracker = trackers().at(settings.kind);
  nlohmann::json out{
      {"kind", settings.kind}, {"project", settings.project}, {"token_file", settings.token}};
  if (settings.url != tracker.url) out["url"] = settings.url;
  if (settings.url.starts_with("http://")) out["allow_http"] = true;
  if (!settings.user.empty()) out["user"] = settings.user;
  if (settings.issue_type != tracker.issue_type) out["issue_type"] = settings.issue_type;
  if (!settings.canceled_as.empty()) out["canceled_as"] = comma_list(settings.canceled_as);
  return out;
}

}  // namespace

ConfigSection tracker_config_section() {
  ConfigSection section{.key = "tracker", .load = load_tracker, .copy = copy_tracker};
  for (const char* path :
       {"tracker.kind", "tracker.url", "tracker.allow_http", "tracker.project", "tracker.user",
        "tracker.issue_type", "tracker.canceled_as", "tracker.token_file", "tracker.token_env"})
    section.settings.push_back({path, adopt_all<TrackerSettings>});
  return section;
}

}  // namespace slack::tickets
