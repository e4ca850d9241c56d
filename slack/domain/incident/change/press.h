// What a button in a reply, a notice or App Home does. It is stored in the button's value as JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "slack/domain/incident/model/click.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {

// Changes nothing.
struct Dismiss {
  bool operator==(const Dismiss&) const = default;
};

// Acts as if the user had typed `text`.
struct RunText {
  std::string text;
  // If not zero, replaces the press's request id, so that a question is answered only once.
  crdt::RequestId answer{};

  bool operator==(const RunText&) const = default;
};

struct UndoRequest {
  crdt::RequestId request;
  crdt::WallTime time;  // Of that request, in whole seconds.

  bool operator==(const UndoRequest&) const = default;
};

struct SetField {
  FieldId field;
  std::string value;
  std::optional<FieldVersion> shown{};  // If set, a field that has changed since is left alone.

  bool operator==(const SetField&) const = default;
};

// Sets the field unless it changes from what it is in `document` now.
[[nodiscard]] SetField set_if_unchanged(const crdt::Document& document, const FieldId& field,
                                        std::string_view value);

struct Press {
  std::variant<Dismiss, RunText, UndoRequest, SetField> action;
  std::string channel{};      // The incident's channel, if the button is shown elsewhere.
  std::uint32_t number = 0;   // ChannelId::number() of the incident. Zero also means the first.
  bool is_confirmed = false;  // The user has been told that alerts still fire.

  bool operator==(const Press&) const = default;
};

[[nodiscard]] std::string encode(const Press& press);
[[nodiscard]] std::optional<Press> decode_press(std::string_view value);

}  // namespace slack::incident
