#include "slack/workspace/inbound/request.h"

namespace slack {

const SlashCommand* command_in(const Request& request) {
  if (const auto* view = std::get_if<ViewSubmission>(&request)) return &view->command;
  if (const auto* shortcut = std::get_if<Shortcut>(&request)) return &shortcut->command;
  const auto* press = std::get_if<ButtonPress>(&request);
  return press != nullptr ? &press->command : std::get_if<SlashCommand>(&request);
}

RequestOrigin request_origin(const Request& request) {
  if (const SlashCommand* command = command_in(request)) {
    return {command->id, command->user_id, command->signed_at};
  }
  const auto& event = std::get<EventCallback>(request);
  return {event.id, {}, event.signed_at};
}

}  // namespace slack
