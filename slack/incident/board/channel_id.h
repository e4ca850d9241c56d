// Names a channel and its two documents.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/repository/keyspace.h"
#include "slack/incident/model/channel_key.h"

namespace slack::incident {

inline constexpr std::string_view kBoardKeyPrefix = "board/";

struct ChannelId {
  std::string installation;
  std::string channel;

  // Parses "<prefix>/<installation>/<channel>".
  [[nodiscard]] static std::optional<ChannelId> from_key(std::string_view key) {
    key.remove_prefix(key.find('/') + 1);
    const std::size_t slash = key.find('/');
    const bool fits = kChannelKeyPrefix.size() + key.size() <= crdt::keyspace::kDocumentKeyBytesMax;
    if (slash == std::string_view::npos || !fits || !crdt::keyspace::valid_document_key(key)) {
      return std::nullopt;
    }
    return ChannelId{std::string(key.substr(0, slash)), std::string(key.substr(slash + 1))};
  }

  [[nodiscard]] std::string name() const { return installation + '/' + channel; }
  [[nodiscard]] std::string tasks_key() const { return std::string(kChannelKeyPrefix) + name(); }
  [[nodiscard]] std::string board_key() const { return std::string(kBoardKeyPrefix) + name(); }

  auto operator<=>(const ChannelId&) const = default;
};

}  // namespace slack::incident
