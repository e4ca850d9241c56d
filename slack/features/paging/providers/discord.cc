// Posts to the webhook of a Discord channel.
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/features/paging/providers/rooms.h"

namespace slack::paging {
namespace {

constexpr std::size_t kDiscordCharsMax = 2'000;
constexpr int kDiscordNoPreviews = 1 << 2;

HttpCall discord_call(const Outgoing& outgoing) {
  const Notification& notification = outgoing.notification;
  std::string url = notification.contact.address;
  // Discord hands out addresses without a version, and those count Retry-After in milliseconds.
  if (const std::size_t at = url.find("/api/webhooks/"); at != url.npos)
    url.replace(at, 4, "/api/v10");
  // Without "wait", Discord answers before it knows whether it can post the message.
  return {.url = url + (!url.contains('?') ? '?' : '&') + "wait=true",
          .body = json_text({{"content", markdown_message(notification, kDiscordCharsMax)},
                             {"allowed_mentions", {{"parse", nlohmann::json::array()}}},
                             {"flags", kDiscordNoPreviews}})};
}

}  // namespace

Provider discord_provider() { return room_provider<discord_call>("discord"); }

}  // namespace slack::paging
