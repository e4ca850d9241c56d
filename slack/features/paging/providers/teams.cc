// Posts an Adaptive Card to a Workflows webhook of Microsoft Teams.
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/features/paging/providers/rooms.h"

namespace slack::paging {
namespace {

// A TextRun has no Markdown, but does evaluate "{{DATE(...)}}".
nlohmann::json teams_paragraph(std::string text, const char* weight) {
  for (std::size_t at = 0; (at = text.find("{{", at)) != text.npos;) text.insert(++at, " ");
  const nlohmann::json run{{"type", "TextRun"}, {"text", text}, {"weight", weight}};
  return {{"type", "RichTextBlock"}, {"inlines", nlohmann::json::array({run})}};
}

HttpCall teams_call(const Outgoing& outgoing) {
  const Notification& notification = outgoing.notification;
  nlohmann::json actions = nlohmann::json::array();
  for (const auto& [label, url] : notification.actions())
    actions.push_back({{"type", "Action.OpenUrl"}, {"title", label}, {"url", url}});
  const nlohmann::json card{
      {"type", "AdaptiveCard"},
      {"version", "1.4"},
      {"body",
       nlohmann::json::array(
           {teams_paragraph(cut_to_bytes(notification.title, kPushTitleBytesMax), "Bolder"),
            teams_paragraph(cut_to_bytes(notification.text, kPushTextBytesMax), "Default")})},
      {"actions", actions}};
  const nlohmann::json attachment{{"contentType", "application/vnd.microsoft.card.adaptive"},
                                  {"content", card}};
  return {.url = notification.contact.address,
          .body = json_text(
              {{"type", "message"}, {"attachments", nlohmann::json::array({attachment})}})};
}

}  // namespace

Provider teams_provider() { return room_provider<teams_call>("teams"); }

}  // namespace slack::paging
