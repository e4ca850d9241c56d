#include "slack/features/alerts/formats/monitors.h"

#include "crdt/base/check.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/yaml.h"

namespace slack::alerts {
namespace {

Monitor read_monitor(std::string_view file) {
  // The tests come last, and only the test suite reads them.
  const nlohmann::json json =
      parse_yaml(file.substr(0, file.find("\ntests:")), kJsonFileDepthMax).value();
  std::optional<crdt::Error> error;
  ValueReader root(json, error);
  Monitor monitor{.title = root.text("title"),
                  .hint = root.text("hint"),
                  .path = root.text_or("path", "/api/v1/alerts/generic"),
                  .snippet = root.text_or("snippet", "${url}?token=${token}"),
                  .needs_routing_key = root.flag_or("routing_key", false),
                  .has_run = root.flag_or("has_run", false)};
  if (root.has("mapping")) monitor.mapping = read_mapping(root["mapping"]);
  oncall::RegexBudget budget;
  if (root.has("when")) monitor.mapping.when = read_when(root["when"], budget);
  root.refuse_unknown();
  CHECK(!error);
  return monitor;
}

}  // namespace

const std::map<std::string, Monitor, std::less<>>& monitors() {
  static const auto kMonitors = [] {
    std::map<std::string, Monitor, std::less<>> all;
    for (const auto& [path, content] : monitor_files())
      all.emplace(path.substr(0, path.rfind('.')), read_monitor(content));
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
