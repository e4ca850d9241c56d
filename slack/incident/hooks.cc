#include "slack/incident/hooks.h"

#include <string_view>

#include "crdt/repository/repository.h"
#include "slack/incident/links/links.h"
#include "slack/incident/model/purge.h"
#include "slack/incident/settings/store.h"

namespace slack::incident {
namespace {

// A channel has several incidents after a merge, and one under another name if its id has changed
// or Muster has created it.
crdt::Result<std::vector<std::string>> incident_keys_of(crdt::Repository& repository,
                                                        const std::string& installation,
                                                        const std::string& channel) {
  const auto links = repository.copy_of(std::string(kLinkKeyPrefix) + channel);
  if (!links) return links.error();
  std::vector<std::string> keys{ChannelId{installation, channel}.incident_key()};
  for (const ChannelId& id : linked_incidents(*links, {installation})) {
    keys.push_back(id.incident_key());
  }
  return keys;
}

}  // namespace

Hooks incident_hooks() {
  const auto settings = [](std::string_view, std::string_view json) {
    return error_of(parse_settings(json));
  };
  const auto playbook = [](std::string_view name, std::string_view json) {
    return error_of(parse_playbook(name, json));
  };
  return {.shared_keys = {{kSettingsKey, settings, "settings"},
                          {kPlaybookKeyPrefix, playbook, "playbooks", kPlaybooksMax}},
          .purge_rules = {{kChannelKeyPrefix, incident_keys_of, newest_content, purge_incident}}};
}

void warn_unless_severity(const Settings& settings, const std::string& path,
                          const std::string& value, std::vector<std::string>& warnings) {
  if (value.empty() || find_severity(settings, value) != nullptr) return;
  warnings.push_back(path + ": \"" + value + "\" is not a configured severity");
}

}  // namespace slack::incident
