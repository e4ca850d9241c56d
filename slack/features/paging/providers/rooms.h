// What the providers of rooms have in common.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

// A webhook's address is its credential, so a refusal is about one room only.
[[nodiscard]] SendResult read_room_result(const Notification& notification,
                                          const HttpResult& response);

template <auto kWrite, auto kRead = read_room_result>
[[nodiscard]] Provider room_provider(std::string_view name) {
  return {.name = name,
          .is_room = true,
          .failure_advice = "Check the room's address under `rooms`, then send it a test page",
          .send = send_request<kWrite, kRead>,
          .limits_each_address = true};
}

// Escapes plain text for Markdown, so that it has no formatting and mentions nobody. Web addresses
// stay links.
[[nodiscard]] std::string to_inert_markdown(std::string_view text);

// Returns the title, as much of the text as fits into `bytes_max`, and the link.
[[nodiscard]] std::string markdown_message(const Notification& notification, std::size_t bytes_max);

// Each is in a file of its name.
[[nodiscard]] Provider discord_provider();
[[nodiscard]] Provider google_chat_provider();
[[nodiscard]] Provider mattermost_provider();
[[nodiscard]] Provider teams_provider();

}  // namespace slack::paging
