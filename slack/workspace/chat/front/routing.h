// Chooses which of a channel's incidents a request concerns. docs/design/incidents.md has the
// rules.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

// No method writes.
class IncidentRouter {
 public:
  // The sender must outlive the router. REQUIRES a sender with a channel.
  IncidentRouter(Services& services, const SlashCommand& sender);

  [[nodiscard]] const ChannelId& current() const { return series_[current_]; }
  // Returns current() if this peer does not have the incident.
  [[nodiscard]] ChannelId numbered(std::uint32_t number) const;

  [[nodiscard]] ChannelId for_text(std::string_view text, Source source) const;
  [[nodiscard]] ChannelId for_declaration() const;
  // For a pin, a reaction or an edit.
  [[nodiscard]] ChannelId for_message(const std::string& ts) const;

 private:
  [[nodiscard]] const crdt::Document& document_at(std::size_t position) const;
  [[nodiscard]] ChannelId recipient_at(std::size_t position) const;
  [[nodiscard]] std::size_t position_when_sent() const;
  [[nodiscard]] std::size_t position_of_latest_change(std::size_t current) const;
  [[nodiscard]] bool can_be_followed(std::size_t position) const;

  Services& services_;
  const SlashCommand& sender_;
  std::vector<ChannelId> series_;
  std::size_t current_;  // Its position in the series.
};

}  // namespace slack::chat
