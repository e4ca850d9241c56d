#include "slack/features/alerts/formats/monitors.h"

#include "crdt/base/check.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/yaml.h"

namespace slack::alerts {
namespace {

// The tests come last, and only the test suite reads them.
nlohmann::json parse_monitor_file(std::string_view file) {
  return parse_yaml(file.substr(0, file.find("\ntests:")), kJsonFileDepthMax).value();
}

// Every monitor's mail has the title, the description and the labels of any other.
MailFormat read_mail_format(const nlohmann::json& section, const nlohmann::json& any_mail) {
  nlohmann::json merged{{"title", any_mail.at("title")},
                        {"description", any_mail.at("description")},
                        {"labels", any_mail.at("labels")}};
  merged.merge_patch(section);
  merged.erase("has_run");
  merged.erase("members");
  std::optional<crdt::Error> error;
  ValueReader own(section, error);
  MailFormat format{read_mapping(ValueReader(merged, error)), own.flag_or("has_run", false)};
  if (own.has("members")) {
    oncall::RegexBudget budget;
    format.members = read_mapped_field(own["members"]["in"], budget);
    format.member = oncall::read_regex(own["members"]["each"], budget);
  }
  CHECK(!error);
  return format;
}

Monitor read_monitor(const nlohmann::json& json, const nlohmann::json& any_mail) {
  std::optional<crdt::Error> error;
  ValueReader root(json, error);
  Monitor monitor{.title = root.text("title"),
                  .hint = root.text("hint"),
                  .path = root.text_or("path", "/api/v1/alerts/generic"),
                  .snippet = root.text_or("snippet", "${url}?token=${token}"),
                  .needs_routing_key = root.flag_or("routing_key", false),
                  .has_run = root.flag_or("has_run", false),
                  .has_vague_key = root.flag_or("vague_key", false),
                  .is_generic = root.flag_or("generic", false)};
  if (root.has("mapping")) monitor.mapping = read_mapping(root["mapping"]);
  oncall::RegexBudget budget;
  if (root.has("when")) monitor.mapping.when = read_when(root["when"], budget);
  if (root.has("mail")) monitor.mail = read_mail_format(root["mail"].json(), any_mail);
  root.refuse_unknown();
  CHECK(!error);
  return monitor;
}

}  // namespace

crdt::Result<AlertEvent> Monitor::read(const nlohmann::json& body) const {
  auto event = apply_mapping(mapping, body);
  if (event) event->has_own_key &= !has_vague_key;
  return event;
}

const std::map<std::string, Monitor, std::less<>>& monitors() {
  static const auto kMonitors = [] {
    std::map<std::string_view, nlohmann::json> files;
    for (const auto& [path, content] : monitor_files())
      files.emplace(path.substr(0, path.rfind('.')), parse_monitor_file(content));
    const nlohmann::json& any_mail = files.at(kMailSource);
    std::map<std::string, Monitor, std::less<>> all;
    for (const auto& [name, file] : files) {
      Monitor& monitor =
          all.emplace(name, read_monitor(file, any_mail.at("mapping"))).first->second;
      if (!monitor.only_mails()) continue;
      monitor.path = any_mail.at("path");
      monitor.snippet = any_mail.at("snippet");
    }
    return all;
  }();
  return kMonitors;
}

nlohmann::json monitors_json() {
  nlohmann::json out;
  for (const auto& [name, one] : monitors()) {
    out["monitors"].push_back({{"name", name},
                               {"title", one.title},
                               {"hint", one.hint},
                               {"path", one.path},
                               {"snippet", one.snippet},
                               {"routing_key", one.needs_routing_key}});
  }
  return out;
}

}  // namespace slack::alerts
