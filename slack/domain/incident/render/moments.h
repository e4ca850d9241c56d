// The timeline as users read it: activities in causal order, with pinned messages and notes
// about the past placed at their own times. Removed notes and deleted messages are left out.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/base/markup/markup.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/render/narrate.h"

namespace slack::incident {

// Slack redirects links with this address to the reader's workspace.
inline constexpr std::string_view kSlackUrl = "https://slack.com/";

struct Moment {
  std::string id;  // The same on all peers. It can be part of a path.
  crdt::WallTime time;
  std::string text;                            // A sentence in markup.
  EventType type = EventType::kMessagePinned;  // Of its activity's first event.
  std::string actor{};
  std::string note_id{};
  std::string note_text{};  // Markup.
};

struct TimelineSource {
  const crdt::Document& document;
  const Incident& incident;
  const History& history;
  std::string workspace_url{kSlackUrl};
};

// With `task`, returns only what concerns the task with that id.
[[nodiscard]] std::vector<Moment> moments_of(const TimelineSource& source, const Narrator& narrator,
                                             std::string_view task = {});

[[nodiscard]] inline bool is_key_event(const crdt::Document& document, const Moment& moment) {
  return read_field(document, FieldId{FieldKind::kKeyEvent, {}, moment.id}.path()).value() == kOn;
}

[[nodiscard]] std::string permalink(std::string_view workspace_url, const std::string& channel,
                                    std::string_view ts, std::string_view thread_ts);
// Returns the address of the incident's channel or, with `ts`, of a message in it.
[[nodiscard]] std::string permalink(const TimelineSource& source, std::string_view ts = {},
                                    std::string_view thread_ts = {});

// Returns `name_of`, except that neither an acting token nor a word in a note is taken for the
// person with that handle. `moment` must outlive the result.
[[nodiscard]] NameOf names_in_moment(const Moment& moment, NameOf name_of);

}  // namespace slack::incident
