#include "node/cli/diagnose/status_details.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <utility>
#include <vector>

#include "node/cli/common/status_table.h"
#include "node/findings/fields.h"
#include "node/state/metrics.h"
#include "slack/features.h"

namespace node::cli {
namespace {

class StatusSection {
 public:
  explicit StatusSection(std::string title) : title_(std::move(title)) {}

  // Skips the row if `value` is empty.
  void add(std::string label, std::string value) {
    if (!value.empty()) rows_.push_back({std::move(label), std::move(value)});
  }

  [[nodiscard]] std::string text() const {
    return rows_.empty() ? "" : "\n" + title_ + "\n" + draw_rows(rows_);
  }

 private:
  std::string title_;
  std::vector<std::vector<std::string>> rows_;
};

std::string count_text(const nlohmann::json& object, const char* key) {
  return std::to_string(fields::count_at(object, key));
}

std::string bytes_text(const nlohmann::json& object, const char* key) {
  return size_text(fields::count_at(object, key));
}

std::string clock_offset_text(const nlohmann::json& status) {
  const auto ahead_ms = slack::number_at(status, "clock_ahead_ms");
  if (!ahead_ms) return {};
  const std::int64_t tenths = std::abs(*ahead_ms / 100);
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s " +
         (*ahead_ms < 0 ? "behind" : "ahead of") + " Slack's";
}

std::string own_section(const nlohmann::json& status) {
  StatusSection section("This peer");
  section.add("Version", fields::text_at(status, "software"));
  section.add("Membership",
              fields::is_drained(status) ? "drained" : fields::text_at(status, "member_state"));
  section.add("Task-number suffix", fields::text_at(status, "task_suffix"));
  const nlohmann::json& config = fields::child(status, "config");
  section.add("Configuration", fields::text_at(config, "file"));
  section.add("Reload failed", fields::text_at(config, "error"));
  section.add("Restart needed for", fields::comma_list(fields::texts_at(config, "restart_needed")));
  section.add("Clock", clock_offset_text(status));
  if (const nlohmann::json* system = slack::member(status, "system")) {
    section.add("Memory", bytes_text(*system, "memory_bytes"));
    section.add("Open files", count_text(*system, "descriptors") + " of " +
                                  count_text(*system, "descriptors_max"));
    section.add("Peer traffic", bytes_text(*system, "link_bytes_sent") + " sent, " +
                                    bytes_text(*system, "link_bytes_received") + " received");
  }
  return section.text();
}

std::string retention_summary(const nlohmann::json& retention) {
  if (!retention.contains("days")) return {};
  std::string text = plural(fields::count_at(retention, "days"), "day");
  if (retention.contains("since")) text += ", purged before " + fields::text_at(retention, "since");
  if (retention.contains("oldest"))
    text += ", oldest record " + fields::text_at(retention, "oldest");
  return text;
}

std::string backup_summary(const nlohmann::json& status) {
  const nlohmann::json* backup = slack::member(status, "backup");
  if (backup == nullptr) return {};
  const std::uint64_t interval = fields::count_at(*backup, "interval_seconds");
  if (interval == 0) return "not scheduled";
  const std::uint64_t last = fields::count_at(*backup, "last_success");
  const std::uint64_t age = std::max(fields::count_at(status, "time"), last) - last;
  return (last == 0 ? "none yet" : fields::seconds_text(age) + " ago") + " (scheduled every " +
         fields::seconds_text(interval) + ")";
}

std::string corruption_summary(const nlohmann::json& status) {
  const auto any = [&status](const char* key) { return fields::count_at(status, key) > 0; };
  if (!any("corruption_found") && !any("corruption_lost") && !any("unreadable")) return {};
  return count_text(status, "corruption_found") + " found, " +
         count_text(status, "corruption_repaired") + " repaired, " +
         count_text(status, "corruption_lost") + " unrecoverable, " +
         count_text(status, "unreadable") + " awaiting repair";
}

std::string store_section(const nlohmann::json& status) {
  StatusSection section("Store");
  if (status.contains("documents")) {
    section.add("Contents", plural(fields::count_at(status, "documents"), "document") + ", " +
                                plural(fields::count_at(status, "records"), "record") + ", " +
                                plural(fields::count_at(status, "log_head"), "logged change"));
  }
  if (const std::string hash = fields::text_at(status, "state_hash"); !hash.empty()) {
    section.add("State hash", hash + " (equal on peers with the same data)");
  }
  if (const nlohmann::json* system = slack::member(status, "system")) {
    section.add("Size", bytes_text(*system, "store_bytes"));
    section.add("Free disk space", bytes_text(*system, "disk_free_bytes") + " of " +
                                       bytes_text(*system, "disk_bytes"));
  }
  section.add("Catching up", fields::text_at(status, "catching_up"));
  section.add("Corruption", corruption_summary(status));
  if (const std::uint64_t conflicts = fields::count_at(status, "conflicts"); conflicts > 0) {
    section.add("Conflicts", plural(conflicts, "task") + " for users to resolve");
  }
  const nlohmann::json& retention = fields::child(status, "retention");
  section.add("Retention", retention_summary(retention));
  section.add("Purge waits for", fields::comma_list(fields::texts_at(retention, "waits_for")));
  section.add("Last backup", backup_summary(status));
  section.add("Backup error", fields::text_at(fields::child(status, "backup"), "error"));
  section.add("Export error", fields::text_at(fields::child(status, "system"), "export_error"));
  return section.text();
}

std::string backlog_summary(const nlohmann::json& backlog) {
  if (backlog.contains("why_not")) return "off: " + fields::text_at(backlog, "why_not");
  std::string text = count_text(backlog, "waiting") + " waiting";
  const nlohmann::json& refused = fields::child(backlog, "refused");
  for (const auto& entry : refused.items()) {
    text.append("; ").append(escape_control(entry.key())).append(": ");
    text += fields::text_at(refused, entry.key());
  }
  const fields::Names scopes = fields::texts_at(backlog, "missing_scopes");
  return scopes.empty() ? text : text + "; missing scopes: " + fields::comma_list(scopes);
}

std::string backlog_section(const nlohmann::json& status) {
  StatusSection section("Updates to Slack");
  if (const nlohmann::json* boards = slack::member(status, "boards")) {
    section.add("boards", backlog_summary(*boards));
  }
  for (const auto& entry : fields::child(status, "backlogs").items()) {
    section.add(escape_control(entry.key()), backlog_summary(entry.value()));
  }
  return section.text();
}

// Lists each distinct message once, with its count.
std::string rejected_section(const nlohmann::json& status) {
  StatusSection section("Recently rejected (see the log for times)");
  const fields::Names messages = fields::texts_at(status, "roster_refused");
  for (auto message = messages.begin(); message != messages.end(); ++message) {
    if (std::find(messages.begin(), message, *message) != message) continue;
    section.add(std::to_string(std::count(message, messages.end(), *message)), *message);
  }
  return section.text();
}

std::string describe_counter(const slack::Features& features, const std::string& name) {
  for (const auto& feature : features) {
    for (const slack::CounterInfo& counter : feature->manifest().counters) {
      if (counter.name == name) return std::string(counter.help);
    }
  }
  return counter_help(name);
}

std::string counters_section(const nlohmann::json& status) {
  StatusSection section("Counters since startup (zeros omitted)");
  const nlohmann::json& counters = fields::child(status, "counters");
  const slack::Features features = slack::make_features();
  for (const auto& entry : counters.items()) {
    const std::uint64_t value = fields::count_at(counters, entry.key());
    if (value == 0) continue;
    std::string description = describe_counter(features, entry.key());
    if (description.ends_with('.')) description.pop_back();
    section.add(std::to_string(value),
                description.empty() ? escape_control(entry.key()) : description);
  }
  return section.text();
}

}  // namespace

std::string status_details(const nlohmann::json& status) {
  return own_section(status) + store_section(status) + backlog_section(status) +
         rejected_section(status) + counters_section(status);
}

}  // namespace node::cli
