// Any responses of another pager's API give a file that can be read, and any value survives YAML.
#include <nlohmann/json.hpp>

#include "node/migrate/migration.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/yaml_writer.h"
#include "tests/support/fuzz_target.h"

// The input is an object with a response for each path.
FUZZ_TARGET(migrate) {
  const auto responses = slack::parse_json(bytes);
  if (!responses) return;
  const nlohmann::json none = nlohmann::json::array();
  const auto fetch = [&](const std::string& target) -> crdt::Result<node::HttpAnswer> {
    nlohmann::json body = slack::child(*responses, target.substr(0, target.find('?')));
    if (!body.is_object()) body = nlohmann::json::object();
    for (const char* key :
         {"custom_shifts", "data", "escalation_policies", "integrations", "log_entries",
          "maintenance_windows", "members", "notification_rules", "orchestrations", "overrides",
          "results", "rulesets", "schedules", "services", "teams", "users"})
      body.emplace(key, none);
    body.erase("more");
    return node::HttpAnswer{200, {}, slack::json_text(body)};
  };
  const crdt::WallTime from(std::chrono::days(20'900));
  for (const node::migrate::Product& product : node::migrate::kProducts) {
    const auto result =
        node::migrate::migrate(product, fetch, {{from, from + std::chrono::days(3)}, from});
    CHECK(result ? node::migrate::is_unedited(result->file)
                 : result.error().message.starts_with("cannot read"));
  }
  const nlohmann::json texts{
      {"a", responses->is_string() ? *responses : nlohmann::json(slack::json_text(*responses))}};
  const auto read =
      slack::parse_edited_file(slack::yaml_comment(bytes) + slack::yaml_entry("a", texts["a"]));
  CHECK(read && *read == texts);
}
