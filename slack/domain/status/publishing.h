// Publishes, corrects and withdraws updates. Slack and the API share it.
//
// Every public text comes from the publisher's request. Nothing here reads an internal one.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/domain/status/public_incident.h"
#include "slack/domain/status/settings.h"

namespace slack::status_page {

inline constexpr std::size_t kPublicTitleCharsMax = 150;
inline constexpr std::size_t kPublicBodyCharsMax = 3000;
inline constexpr std::size_t kPublicUpdatesMax = 200;

inline constexpr std::string_view kNoStatusPage =
    "there is no status page; an operator can declare one as `status_page` with `muster apply`";

// What a publisher asks for. What is absent stays as it is.
struct Publication {
  std::optional<std::string> title{};
  std::optional<Stage> stage{};
  std::string body{};
  Healths components{};
  std::optional<crdt::WallTime> at{};  // In the past.
  std::optional<crdt::WallTime> starts{};
  std::optional<crdt::WallTime> ends{};
};

// New words for what has been published. What is absent stays as it is.
struct Correction {
  std::optional<std::string> title{};  // Replaces the incident's present title.
  std::optional<std::string> body{};
};

struct Publisher {
  std::string actor;  // See Caller::actor().
  bool is_operator = false;
  bool is_guest = false;
  bool is_in_channel = false;  // The request comes from the internal incident's channel.
};

// Returns the update that the request would add, without an id. An error is for the publisher, and
// starts with the name of the field.
[[nodiscard]] crdt::Result<PublicUpdate> next_update(const PageSettings& settings,
                                                     const PublicIncident& current,
                                                     const Publication& request,
                                                     crdt::WallTime now);

// Returns the texts as they would be shown. An error is like that of next_update().
[[nodiscard]] crdt::Result<Correction> checked_correction(Correction request);

// Returns the id of the component with this id or name.
[[nodiscard]] crdt::Result<std::string> component_named(const PageSettings& settings,
                                                        std::string_view typed);

// `incident` says who the lead is.
[[nodiscard]] crdt::Result<void> check_publisher(FeatureContext& context,
                                                 const PageSettings& settings,
                                                 const PublicIncident& incident,
                                                 const Publisher& publisher);

// Returns the public incidents that report an internal one, the one to update first. There is
// always one, which need not exist yet. There are more after a merge. Both sides of a partition
// choose the same id.
[[nodiscard]] crdt::Result<std::vector<PublicIncident>> public_incidents_of(
    FeatureContext& context, const incident::ChannelId& id, const crdt::Document& document);

// The id of the update that a request publishes.
[[nodiscard]] std::string update_id_of(const crdt::RequestId& request);

// These return false if the store refused the change. They also record it on the timeline of the
// internal incident.
[[nodiscard]] bool publish(FeatureContext& context, const PublicIncident& incident,
                           PublicUpdate update, const Publisher& publisher,
                           const crdt::RequestId& request);
// REQUIRES a checked correction of an update that is shown.
[[nodiscard]] bool correct(FeatureContext& context, const PublicIncident& incident,
                           const std::string& update, const Correction& correction,
                           const Publisher& publisher);
// Without `update`, it withdraws all that are shown.
[[nodiscard]] bool withdraw(FeatureContext& context, const PublicIncident& incident,
                            const std::optional<std::string>& update, const Publisher& publisher,
                            const crdt::RequestId& request);

// Returns the time from which an active incident lacks an update. Returns nothing for any other,
// and if reminders are off.
[[nodiscard]] std::optional<crdt::WallTime> stale_from(const PageSettings& settings,
                                                       const PublicIncident& incident);

}  // namespace slack::status_page
