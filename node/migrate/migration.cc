#include "node/migrate/migration.h"

#include "node/migrate/replay.h"
#include "node/migrate/report.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/yaml_writer.h"
#include "slack/base/text/sha256.h"

namespace node::migrate {
namespace {

constexpr std::string_view kChecksumPrefix =
    "# `muster migrate` replaces this file unless it was edited: ";

std::string checksum_line(std::string_view rest) {
  return std::string(kChecksumPrefix) + slack::sha256_hex(rest).substr(0, 16) + '\n';
}

std::string comments_for(const Entry& entry, const std::string& product) {
  std::string text;
  const bool is_plain =
      entry.section == Section::kPeople || entry.title.empty() || entry.title == entry.name;
  if (!is_plain || entry.value.is_null())
    text += slack::yaml_comment(entry.title + " in " + product, 2);
  for (const std::string& remark : entry.remarks)
    text += entry.value.is_null() ? "" : slack::yaml_comment(remark, 2);
  for (const std::string& note : entry.notes) text += slack::yaml_comment("REVIEW: " + note, 2);
  return text;
}

// A section without entries is left out, because `apply --prune` would delete those that exist.
std::string file_text(Account& account) {
  std::string text = slack::yaml_comment("The account in " + account.product() +
                                         ", for `muster apply`. Each REVIEW marks something that "
                                         "could not be carried over. Keep this file "
                                         "private: it has people's contacts.");
  for (const std::string& note : account.notes()) text += slack::yaml_comment("REVIEW: " + note);
  text += "version: 1\n";
  for (std::size_t section = 0; section < kSectionNames.size(); ++section) {
    std::string body;
    bool has_value = false;
    for (const auto& [name, entry] : account.entries(static_cast<Section>(section))) {
      body += (body.empty() ? "" : "\n") + comments_for(entry, account.product());
      if (!entry.value.is_null()) body += slack::yaml_entry(name, entry.value, 2);
      has_value |= !entry.value.is_null();
    }
    if (!body.empty())
      text.append(has_value ? "\n" : "\n# ").append(kSectionNames.at(section)).append(":\n") +=
          body;
  }
  return checksum_line(text) + text;
}

}  // namespace

crdt::Result<Migration> migrate(const Product& product, Fetch fetch,
                                const MigrationOptions& options) {
  FieldAudit audit(product.word);
  Reader api(std::move(fetch), audit);
  Account account(std::string(product.name), options.range, options.since, options.on_progress);
  account.recent_alerts_max = options.alerts;
  product.import(api, account);
  if (api.error()) return *api.error();
  for (const auto& [feature, status] : api.unread()) {
    account.note("The API refused to show " + feature + " (HTTP " + std::to_string(status) +
                 "). If you use them, run this again with a key that can read them.");
  }
  for (const std::string& error : api.skipped())
    account.note("A comparison of recent alerts is left out: " + error + '.');
  for (std::string& note : audit.notes()) account.note(std::move(note));
  const Verdict replayed = replay_alerts(account);  // A trial would page nobody.
  for (auto& [name, service] : account.entries(Section::kServices)) {
    if (options.is_trial && !service.value.is_null()) service.value["trial"] = true;
  }
  for (auto& [name, schedule] : account.entries(Section::kSchedules)) {
    if (!options.is_trial || !schedule.value.contains("slack_group")) continue;
    schedule.note(account.product() +
                  " still updates its Slack user group. After the trial, add `slack_group: " +
                  slack::string_at(schedule.value, "slack_group") + "`.");
    schedule.value.erase("slack_group");
  }
  Migration migration{.file = file_text(account)};
  // What is compared is the file, as `muster apply` will read it.
  const auto applied = slack::parse_edited_file(migration.file);
  if (!applied) return crdt::Error("the file would be refused: " + applied.error().message);
  const Verdict verdict = compare_schedules(account, slack::child(*applied, "schedules"));
  migration.report = summary_text(account) + notes_text(account) + verdict.text + replayed.text;
  migration.is_proven = verdict.is_proven && replayed.is_proven;
  return migration;
}

bool is_unedited(std::string_view file) {
  const std::size_t rest = file.find('\n') + 1;
  return file.substr(0, rest) == checksum_line(file.substr(rest));
}

}  // namespace node::migrate
