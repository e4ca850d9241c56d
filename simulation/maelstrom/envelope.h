// One message of Maelstrom's protocol (Maelstrom's doc/protocol.md).
//
// Each line is a JSON object: {"src": ..., "dest": ..., "body": {"type": ..., ...}}. An invalid
// line has no known sender, so it cannot be answered.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace simulation::maelstrom {

using Json = nlohmann::json;

struct Envelope {
  std::string src;
  std::string dest;
  Json body;  // An object with a string "type".

  bool operator==(const Envelope&) const = default;
};

// Maelstrom's error codes. All but kTimeout and kCrash guarantee that nothing was changed.
enum class ErrorCode {
  kTimeout = 0,
  kNotSupported = 10,
  kTemporarilyUnavailable = 11,
  kMalformedRequest = 12,
  kCrash = 13,
};

[[nodiscard]] crdt::Result<Envelope> parse(std::string_view line);

// The result has no trailing newline.
[[nodiscard]] std::string to_line(const Envelope& envelope);

[[nodiscard]] std::string type_of(const Envelope& envelope);

// Whether this is a reply or an error. It may lack `in_reply_to`, if its request had no `msg_id`.
[[nodiscard]] bool is_reply(const Envelope& envelope);

// Addresses `body` to the sender of `request`. Sets in_reply_to if the request has a msg_id.
[[nodiscard]] Envelope reply(const Envelope& request, Json body);
[[nodiscard]] Envelope refusal(const Envelope& request, ErrorCode code, const std::string& text);

}  // namespace simulation::maelstrom
