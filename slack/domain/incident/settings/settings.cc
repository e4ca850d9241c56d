#include "slack/domain/incident/settings/settings.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::incident {
namespace {

constexpr std::size_t kSeverityCharsMax = 16;
constexpr std::size_t kPermittedUsersMax = 500;
constexpr std::int64_t kReminderMinutesMax = std::int64_t{7} * 24 * 60;
constexpr std::int64_t kArchiveDaysMax = 3650;

bool has_only(std::string_view name, std::string_view punctuation) {
  return std::ranges::all_of(
      name, [&](char c) { return is_lower(c) || is_digit(c) || punctuation.contains(c); });
}

void read_statuses(const ValueReader& list, StatusSet& statuses) {
  if (!list.present()) return;
  std::vector<Status> read;
  for (const ValueReader& item : list.items(1, kSettingListMax)) {
    item.expect_keys({"name", "emoji", "finished"});
    Status& status = read.emplace_back();
    status.name = to_lower(item["name"].text(1, kSettingNameCharsMax));
    status.emoji = item["emoji"].text(1, 40);
    status.finished = item["finished"].present() && item["finished"].boolean();
    if (const Status* usual = statuses.find(status.name)) status.spellings = usual->spellings;
  }
  auto made = StatusSet::make(std::move(read));
  if (!made) return list.fail(made.error().message);
  statuses = *std::move(made);
}

void read_severities(const ValueReader& list, std::vector<Severity>& severities) {
  if (!list.present()) return;
  severities.clear();
  for (const ValueReader& item : list.items(1, kSettingListMax)) {
    item.expect_keys({"name", "label", "description", "page"});
    Severity severity{read_severity_name(item["name"]), item["label"].text(1, kSeverityCharsMax)};
    if (item["description"].present()) severity.description = item["description"].text(0, 50);
    if (item["page"].present()) severity.page = oncall::read_name(item["page"]);
    for (const Severity& other : severities) {
      if (other.name == severity.name || equal_ignoring_case(other.label, severity.label)) {
        item.fail("another severity has the same name or label");
      }
    }
    severities.push_back(std::move(severity));
  }
}

void read_reminders(const ValueReader& object, ReminderDelays& delays) {
  object.expect_keys({"no_lead_minutes", "overdue_update_minutes", "stale_task_minutes"});
  const auto read = [&](std::string_view key, std::chrono::minutes& delay) {
    if (!object[key].present()) return;
    delay = std::chrono::minutes(object[key].integer(0, kReminderMinutesMax));
  };
  read("no_lead_minutes", delays.no_lead);
  read("overdue_update_minutes", delays.overdue_update);
  read("stale_task_minutes", delays.stale_task);
}

void read_reactions(const ValueReader& object, Reactions& reactions) {
  object.expect_keys({"add_task", "timeline", "take", "done"});
  std::set<std::string> used;
  const auto read = [&](std::string_view key, std::string& name) {
    if (object[key].present()) name = to_lower(object[key].text(0, 100));
    std::erase(name, ':');
    if (!has_only(name, "_-+'")) object[key].fail("expected an emoji's name, such as \"eyes\"");
    if (!name.empty() && !used.insert(name).second) object.fail("two actions use :" + name + ':');
  };
  read("add_task", reactions.add_task);
  read("timeline", reactions.timeline);
  read("take", reactions.take);
  read("done", reactions.done);
}

void read_announcements(const ValueReader& value, std::map<std::string, std::string>& channels) {
  constexpr std::string_view kChannel = "a channel's id, such as \"C012AB3CD\"";
  if (!value.present()) return;
  if (!value.json().is_object()) channels[""] = read_slack_id(value, "CG", kChannel);
  if (!value.json().is_object()) return;
  for (const auto& item : value.json().items()) {
    if (!item.key().starts_with('T') && !item.key().starts_with('E')) {
      value[item.key()].fail("the key must be the id of a workspace or an organization");
    }
    channels[item.key()] = read_slack_id(value[item.key()], "CG", kChannel);
  }
}

}  // namespace

const Settings& Settings::standard() {
  static const Settings kStandard;
  return kStandard;
}

std::string Settings::announcements_of(const std::string& installation) const {
  auto found = announcements.find(installation);
  if (found == announcements.end()) found = announcements.find("");
  return found == announcements.end() ? "" : found->second;
}

std::size_t Settings::severity_position(std::string_view name) const {
  const auto found = std::ranges::find(severities, name, &Severity::name);
  return static_cast<std::size_t>(found - severities.begin());
}

std::string Settings::severity_label(std::string_view name) const {
  const auto found = std::ranges::find(severities, name, &Severity::name);
  if (found != severities.end()) return found->label;
  return name.empty() ? "" : kSeverityLabelPrefix + std::string(name);
}

const Severity* find_severity(const Settings& settings, std::string_view word) {
  const auto found = std::ranges::find_if(settings.severities, [&](const Severity& severity) {
    return severity.name == word || to_lower(severity.label) == word;
  });
  return found == settings.severities.end() ? nullptr : &*found;
}

Settings read_settings(const ValueReader& root) {
  root.expect_keys({"announcements", "archive_after_days", "channel_prefix", "permissions",
                    "reactions", "reminders", "severities", "statuses"});
  Settings settings;
  read_statuses(root["statuses"], settings.statuses);
  read_severities(root["severities"], settings.severities);
  read_reminders(root["reminders"], settings.reminders);
  read_reactions(root["reactions"], settings.reactions);
  root["permissions"].expect_keys({"declare", "resolve"});
  read_permission(root["permissions"]["declare"], false, settings.declare);
  read_permission(root["permissions"]["resolve"], true, settings.resolve);
  read_announcements(root["announcements"], settings.announcements);
  if (const ValueReader prefix = root["channel_prefix"]; prefix.present()) {
    settings.channel_prefix = to_lower(prefix.text(0, 20));
    if (!has_only(settings.channel_prefix, "-_")) prefix.fail("use only a-z, 0-9, - and _");
  }
  if (const ValueReader days = root["archive_after_days"]; days.present())
    settings.archive_after = std::chrono::days(days.integer(0, kArchiveDaysMax));
  return settings;
}

void read_permission(const ValueReader& value, bool has_lead, Permission& permission) {
  // A stored permission that is not understood allows nobody.
  if (value.present() || value.has_skipped_part()) permission.allowed.clear();
  if (!value.present()) return;
  const auto read = [&](const ValueReader& item) {
    const bool word = item.json() == "anyone" || (has_lead && item.json() == "lead");
    permission.allowed.insert(word ? item.json().get<std::string>()
                                   : read_person_id(item, has_lead
                                                              ? R"("anyone", "lead" or a user's id)"
                                                              : R"("anyone" or a user's id)"));
  };
  if (value.json().is_string()) return read(value);
  for (const ValueReader& item : value.items(1, kPermittedUsersMax)) read(item);
}

std::string Settings::most_severe(const std::set<std::string>& names,
                                  std::string_view present) const {
  std::string highest(present);
  for (const std::string& name : names) {
    if (severity_position(name) < severity_position(highest)) highest = name;
  }
  return highest;
}

std::string read_severity_name(const ValueReader& value) {
  std::string name = to_lower(value.text(1, kSeverityCharsMax));
  if (!has_only(name, "")) value.fail("a severity's name has only letters and digits");
  return name;
}

}  // namespace slack::incident
