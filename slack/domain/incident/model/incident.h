// An incident's own state: everything in its document other than tasks and messages.
//
// field.h lists the paths that users change. These say where the incident is:
//
//   c/address         "<installation>/<channel>", if that differs from the document's name
//   c/archived        present while the channel is archived
//   c/deleted         present, beside c/archived, if the channel has been deleted
//   c/left/<user>     present if the user has left the channel
//   c/direct          present if the channel is a group DM
//   c/merged          the incident that has taken over this one's data (merge.h)
//   c/from/<name>     an incident that was merged into this one: its channel, if people had used it
//   i/alert/<name>    see seen_flags.h
//   i/firing          see firing_alerts.h
//   i/unconfirmed     see firing_alerts.h
//   i/page/<id>/...   see pages.h
//   i/inherited/...   see labels.h
//   i/run/<playbook>  see playbook_runs.h
//   i/visitor/<user>  present if the user has changed the incident from outside its channel
//   i/channel         the name of the channel, as Slack last reported it
//   i/origin          an Origin, if the incident was declared in another channel
//   i/wanted          a ChannelRequest, until the channel exists
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/request_id.h"
#include "slack/domain/incident/model/field.h"
#include "slack/domain/incident/vocabulary/channel_key.h"

namespace slack::incident {

inline constexpr std::string_view kAddressPath = "c/address";
inline constexpr std::string_view kArchivedPath = "c/archived";
inline constexpr std::string_view kChannelNamePath = "i/channel";
inline constexpr std::string_view kDeletedPath = "c/deleted";
inline constexpr std::string_view kDirectPath = "c/direct";
inline constexpr std::string_view kMergedPath = "c/merged";
inline constexpr std::string_view kOriginPath = "i/origin";
inline constexpr std::string_view kSourcesPath = "c/from";
inline constexpr std::string_view kWantedPath = "i/wanted";

// The channel to create for an incident.
struct ChannelRequest {
  std::string name;
  bool is_private = false;
  std::string user;  // Who declared the incident, or "" if that was no Slack user.
  std::string team;  // Empty for the default workspace.
  std::string enterprise;

  static auto fields(auto& self) {
    return std::tie(self.name, self.is_private, self.user, self.team, self.enterprise);
  }
};

// Where an incident with a new channel was declared.
struct Origin {
  std::string channel;
  std::string thread;
  bool gets_link = false;  // Unless the new channel is private.

  static auto fields(auto& self) { return std::tie(self.channel, self.thread, self.gets_link); }
};

// The values of FieldKind::kMark. An incident that has one is left out of statistics.
inline constexpr std::string_view kDrill = "drill";
inline constexpr std::string_view kFalseAlarm = "false_alarm";
inline constexpr std::string_view kDuplicate = "duplicate";

// Stored as the kind and, for a duplicate, the other incident's name and channel, with spaces.
struct Mark {
  std::string_view kind;  // Empty for a real incident.
  std::string_view original{};
  std::string_view channel{};

  [[nodiscard]] static Mark from_value(std::string_view value);
  [[nodiscard]] std::string value() const;
  // Whether the mark says that there is nothing to work on.
  [[nodiscard]] bool closes() const { return kind == kFalseAlarm || kind == kDuplicate; }
};

// Valid until the document changes.
struct Incident {
  std::optional<ChannelId> channel;  // Absent until the channel is created.
  bool direct = false;               // The channel is a DM or a group DM.
  bool archived = false;
  bool deleted = false;
  std::optional<ChannelId> merged_into;

  bool declared = false;
  crdt::WallTime declared_at;
  std::string_view declared_by;
  Field title;
  Field severity;
  Field lead;
  Field phase;
  Field update;
  std::string_view service;
  std::string_view call;                                             // A web address, or empty.
  std::vector<std::pair<std::string_view, std::string_view>> roles;  // Name and user.
  crdt::WallTime snoozed_until;
  Mark mark;

  // These follow corrections. `declared_at` and the times of fields never change.
  crdt::WallTime started_at;  // By default, the detection or the declaration.
  std::optional<crdt::WallTime> detected_at;
  crdt::WallTime resolved_at;   // This and the next are set only if resolved().
  crdt::RequestId resolved_in;  // The request that made the resolution.

  [[nodiscard]] std::string_view phase_name() const;
  [[nodiscard]] bool resolved() const;
  [[nodiscard]] bool open() const { return declared && !resolved() && !archived; }
};

// `id` is the document's name.
[[nodiscard]] Incident read_incident(const crdt::Document& document, const ChannelId& id);

[[nodiscard]] inline FieldId resolution_field(const crdt::RequestId& resolved_in) {
  return {FieldKind::kResolvedAt, {}, to_string(resolved_in)};
}

[[nodiscard]] inline std::string left_path(std::string_view user) {
  return "c/left/" + std::string(user);
}

[[nodiscard]] inline std::string visitor_path(std::string_view user) {
  return "i/visitor/" + std::string(user);
}

[[nodiscard]] inline std::string source_path(const ChannelId& source) {
  return std::string(kSourcesPath) + '/' + source.name();
}

// Returns the incidents that were merged into this one.
[[nodiscard]] std::vector<ChannelId> sources_of(const crdt::Document& document);

}  // namespace slack::incident
