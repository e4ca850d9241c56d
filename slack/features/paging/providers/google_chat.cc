// Posts a card to the webhook of a Google Chat space.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/paging/providers/rooms.h"

namespace slack::paging {
namespace {

// A card's paragraph is HTML, which can be escaped. A message's own text has markup that cannot.
std::string google_chat_html(std::string_view text, std::size_t bytes_max) {
  const std::string cut = cut_to_bytes(text, bytes_max);
  std::string html;
  for (std::string_view rest = cut; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    html.append(html.empty() ? "" : "<br>").append(escape_xml(line));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
  return html;
}

HttpCall google_chat_call(const Outgoing& outgoing) {
  const Notification& notification = outgoing.notification;
  nlohmann::json message{{"fallbackText", cut_to_bytes(notification.title, kPushTitleBytesMax)}};
  message["cardsV2"][0]["cardId"] = "page";
  nlohmann::json& widgets = message["cardsV2"][0]["card"]["sections"][0]["widgets"];
  widgets[0]["textParagraph"]["text"] =
      "<b>" + google_chat_html(notification.title, kPushTitleBytesMax) + "</b><br>" +
      google_chat_html(notification.text, kPushTextBytesMax);
  for (const Notification::Link& link : notification.actions()) {
    nlohmann::json& button = widgets[1]["buttonList"]["buttons"].emplace_back();
    button["text"] = link.label;
    button["onClick"]["openLink"]["url"] = link.url;
  }
  const std::string& url = notification.contact.address;
  // With the same id, a repeated request posts nothing.
  return {.url = url + (!url.contains('?') ? '?' : '&') + "requestId=" + notification.id,
          .body = json_text(message)};
}

// A space takes one message a second. The pause doubles if that was not the limit.
SendResult read_google_chat_result(const Notification& notification, const HttpResult& response) {
  SendResult result = read_room_result(notification, response);
  if (response.status == 429) result.backoff = std::chrono::seconds(1);
  return result;
}

}  // namespace

Provider google_chat_provider() {
  return room_provider<google_chat_call, read_google_chat_result>("google_chat");
}

}  // namespace slack::paging
