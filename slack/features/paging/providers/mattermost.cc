// Posts to an incoming webhook of Mattermost.
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/features/paging/providers/rooms.h"

namespace slack::paging {
namespace {

constexpr std::size_t kMattermostCharsMax = 16'383;

HttpCall mattermost_call(const Outgoing& outgoing) {
  const Notification& notification = outgoing.notification;
  return {.url = notification.contact.address,
          .body = json_text({{"text", markdown_message(notification, kMattermostCharsMax)}})};
}

}  // namespace

Provider mattermost_provider() { return room_provider<mattermost_call>("mattermost"); }

}  // namespace slack::paging
