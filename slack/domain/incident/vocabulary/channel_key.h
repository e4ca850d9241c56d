// Names a Slack channel and the documents of its incident.
//
// An incident's documents are named after the channel in which it began, and keep that name.
// links.h finds the first incident of a channel, and Incident::channel is where it is now. Later
// incidents in the same channel add their number to the first one's name, as in "T1/C1~2".
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "crdt/base/request_id.h"
#include "crdt/repository/keyspace.h"
#include "slack/runtime/feature/documents.h"

namespace slack::incident {

// Stands for the installation in the name of an incident that began outside Slack. Slack may be
// down then, and peers must agree on the name without asking it.
inline constexpr std::string_view kDefaultWorkspace = "default";

// No Slack id has this character, and URLs need not escape it.
inline constexpr char kNumberMark = '~';

// Reads the number at the end of a name such as "T1/C1~2". Without one, it is 1.
[[nodiscard]] inline std::uint32_t incident_number_in(std::string_view name) {
  const std::size_t mark = name.find(kNumberMark);
  return mark == name.npos ? 1
                           : crdt::parse_integer<std::uint32_t>(name.substr(mark + 1)).value_or(1);
}

struct ChannelId {
  std::string installation;
  std::string channel;

  // Parses "<installation>/<channel>".
  [[nodiscard]] static std::optional<ChannelId> from_name(std::string_view name) {
    const std::size_t slash = name.find('/');
    const bool fits =
        documents::kIncident.prefix.size() + name.size() <= crdt::keyspace::kDocumentKeyBytesMax;
    if (slash == std::string_view::npos || !fits || !crdt::keyspace::valid_document_key(name)) {
      return std::nullopt;
    }
    return ChannelId{std::string(name.substr(0, slash)), std::string(name.substr(slash + 1))};
  }

  // Parses "<prefix>/<installation>/<channel>".
  [[nodiscard]] static std::optional<ChannelId> from_key(std::string_view key) {
    return from_name(key.substr(key.find('/') + 1));
  }

  // The name of an incident that `request` declares before it has a channel.
  [[nodiscard]] static ChannelId placeholder(std::string installation,
                                             const crdt::RequestId& request) {
    return {std::move(installation), "new" + crdt::to_hex(crdt::big_endian(request.high))};
  }

  // Slack's ids are in upper case.
  [[nodiscard]] bool is_placeholder() const { return channel.starts_with("new"); }

  // The incident's position among those of its channel, from 1.
  [[nodiscard]] std::uint32_t number() const { return incident_number_in(channel); }

  // Another incident of the same channel.
  [[nodiscard]] ChannelId numbered(std::uint32_t number) const {
    std::string name = channel.substr(0, channel.find(kNumberMark));
    if (number > 1) name += kNumberMark + std::to_string(number);
    return {installation, std::move(name)};
  }

  [[nodiscard]] std::string key(std::string_view prefix) const {
    return crdt::concat(prefix, installation, "/", channel);
  }
  [[nodiscard]] std::string name() const { return key({}); }
  [[nodiscard]] std::string incident_key() const { return key(documents::kIncident.prefix); }
  [[nodiscard]] std::string board_key() const { return key(documents::kBoard.prefix); }
  [[nodiscard]] std::string notice_key() const { return key(documents::kNotices.prefix); }

  auto operator<=>(const ChannelId&) const = default;
};

}  // namespace slack::incident
