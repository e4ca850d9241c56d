// The exported postmortem, as Markdown or JSON. docs/reference/http-api.md lists the JSON keys.
#pragma once

#include <string>

#include "slack/base/markup/markup.h"
#include "slack/domain/incident/render/moments.h"
#include "slack/domain/sites/place.h"

namespace slack::incident {

struct PostmortemSource {
  TimelineSource timeline;
  const Settings& settings;
  crdt::WallTime now;
  NameOf name_of;
  EntryNames entries{};
};

// The address of the console's page on which the postmortem is written.
[[nodiscard]] inline std::string postmortem_url(const AppSettings& settings, const ChannelId& id) {
  return sites::console_url(settings) + "/ui/#/incidents/" + id.name() + "/postmortem";
}

[[nodiscard]] std::string postmortem_markdown(const PostmortemSource& source);
[[nodiscard]] std::string postmortem_json(const PostmortemSource& source);

}  // namespace slack::incident
