#include "simulation/core/event_trace.h"

#include <algorithm>
#include <array>
#include <variant>

namespace simulation {

constexpr std::size_t kAuthTagBytes = 16;

std::string_view kind_of(const node::Event& event) {
  static constexpr std::array<std::string_view, std::variant_size_v<node::Event>> kNames{
      "is asked",        "loses a client",  "gets a link",       "gets bytes",
      "loses a link",    "dialled in vain", "hears Slack",       "wakes",
      "measures itself", "drains",          "ends a batch",      "gets a picture",
      "drains a stream", "hears a webhook", "refuses a delivery"};
  return kNames[event.index()];
}

std::string_view bytes_of(const node::Event& event) {
  if (const auto* request = std::get_if<node::HttpRequest>(&event)) return request->body;
  if (const auto* got = std::get_if<node::LinkBytes>(&event)) {
    const std::string_view all = got->bytes;
    return all.substr(all.size() - std::min(all.size(), kAuthTagBytes));
  }
  if (const auto* opened = std::get_if<node::LinkOpened>(&event)) return opened->address;
  if (const auto* closed = std::get_if<node::LinkClosed>(&event)) return closed->reason;
  if (const auto* failed = std::get_if<node::DialFailed>(&event)) return failed->address;
  if (const auto* answer = std::get_if<node::ApiAnswer>(&event)) return answer->body;
  if (const auto* answer = std::get_if<node::PictureAnswer>(&event)) {
    return answer->outcome.picture.bytes;
  }
  return {};
}

}  // namespace simulation
