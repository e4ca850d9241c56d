// Runs what a person says about certain alerts. Slack's buttons and the API share it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/alert/attachment.h"
#include "slack/domain/alert/moment.h"

namespace slack::alerts {

struct AlertReply {
  std::string text;  // Markup.
  bool is_refused = false;
  bool changed = false;
  std::optional<ChannelId> incident{};  // That was declared, or that the alerts were attached to.
  std::vector<Offer> offers{};          // Each runs a command.
};

// Returns the incident with this name if the actor may see it.
using IncidentFinder = std::function<std::optional<ChannelId>(std::string_view name)>;

// Takes the answers to a page, such as `ack` or `snooze 30m`, and `resolve`, `declare`, `attach
// INCIDENT` and `note TEXT`. `text` is markup. Only a note applies to an alert that does not fire.
// `still_rings` is a sentence about the other alerts of their pages, which an answer leaves alone.
// REQUIRES records with details, which the actor may see.
[[nodiscard]] AlertReply run_alert_command(const AlertRequest& request, const Moment& moment,
                                           const std::vector<AlertRecord>& records,
                                           std::string_view text, const IncidentFinder& find,
                                           std::string_view still_rings = {});

// Parses a command that is not meant for one incident.
[[nodiscard]] Command parse_answer(const AlertRequest& request, std::string_view text);

}  // namespace slack::alerts
