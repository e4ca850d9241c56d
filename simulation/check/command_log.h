// What the Oracle has learned about the plan's commands from their deliveries and answers. Commands
// are identified by their index in the plan.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "simulation/cluster/affected_documents.h"
#include "simulation/plan/plan.h"
#include "slack/domain/incident/model/click.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/fake/workspace.h"

namespace simulation {

struct CommandLog {
  [[nodiscard]] std::string document_of(std::size_t command) const {
    return slack::fake::SlackWorkspace::document_key(plan.commands[command].channel);
  }
  [[nodiscard]] crdt::RequestId request_of(std::size_t command) const {
    return slack::fake::SlackWorkspace::request_id(plan.commands[command].trigger);
  }
  [[nodiscard]] bool is_forgotten(std::size_t command) const {
    return forgotten_channels.contains(plan.commands[command].channel);
  }
  // Returns "C1" for "channel/T1/C1", and for its later incidents such as "channel/T1/C1~2".
  [[nodiscard]] static std::string_view channel_in(std::string_view document) {
    document.remove_prefix(document.rfind('/') + 1);
    return document.substr(0, document.find(slack::incident::kNumberMark));
  }
  [[nodiscard]] bool in_unpredictable_channel(std::size_t command) const {
    return unpredictable_channels.contains(plan.commands[command].channel);
  }
  // Whether the request records do not describe the document: it is forgotten or forked, or is one
  // of several incidents in its channel.
  [[nodiscard]] bool is_unmodelled(std::string_view document) const {
    return forgotten_channels.contains(document.substr(document.rfind('/') + 1)) ||
           affected.forked.contains(document) || reused_channels.contains(channel_in(document));
  }

  const Plan& plan;
  const AffectedDocuments& affected;
  std::map<crdt::RequestId, std::set<std::int64_t>> signed_at{};
  // By command: the first acknowledgement.
  std::map<std::size_t, std::pair<Time, NodeIndex>> acknowledged{};
  // By command that one node answered twice: both answers if they differ, or "".
  std::map<std::size_t, std::string> repeated_answers{};
  // By command: the task state that the board showed next to the pressed button.
  std::map<std::size_t, slack::incident::Seen> pressed{};
  // By command: the label that an added task was first shown with.
  std::map<std::size_t, std::string> labels{};
  std::set<std::string, std::less<>> forgotten_channels{};
  // Channels with a command that is not is_predictable(). It may remove tasks or start an incident.
  std::set<std::string, std::less<>> unpredictable_channels{};
  // The unpredictable channels that had several incidents at the end of the run.
  std::set<std::string, std::less<>> reused_channels{};
};

}  // namespace simulation
