#include "slack/incident/notify/stray_incident.h"

#include <set>

#include "crdt/document/context_hash.h"
#include "slack/incident/model/links.h"

namespace slack::incident {

void link_stray_incidents(FeatureContext& context, const std::string& channel) {
  const auto exists = [&](const std::string& key) {
    const auto version = context.version(key);
    return version && *version != crdt::context_hash({});
  };
  const std::string key = std::string(kLinkKeyPrefix) + channel;
  if (!exists(key)) return;
  const auto links = context.copy_of(key);
  if (!links) return;
  std::set<std::string> missing;
  for (const crdt::Leaf& link : links->leaves()) {
    const ChannelId stray{link.path.substr(0, link.path.find('/')), channel};
    const std::string path = stray.installation + '/' + stray.name();
    if (links->at(path).empty() && exists(stray.incident_key())) missing.insert(path);
  }
  if (missing.empty()) return;
  context.update(key, context.slack_time(), [&](crdt::Edit& edit) {
    for (const std::string& path : missing) edit.write(path, "");
  });
}

}  // namespace slack::incident
