// The messages of the Model Context Protocol, in its revisions from 2025-03-26 to 2026-07-28.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <variant>

#include "node/mcp/tools.h"

namespace node::mcp {

// Each is empty if the request lacks it.
struct Headers {
  std::string_view version;
  std::string_view method;
  std::string_view name;
};

struct Reply {
  int status = 200;
  std::string body{};
};

// What a reply must know of its request.
struct Envelope {
  nlohmann::json id{};
  bool is_stateless = false;  // The revision is 2026-07-28, which has no `initialize`.
};

struct ToolCall {
  Envelope envelope;
  const Tool* tool = nullptr;
  Arguments arguments;
};

// Returns the reply, unless the message is a valid call of a tool.
[[nodiscard]] std::variant<Reply, ToolCall> read_message(std::string_view body,
                                                         const Headers& headers, slack::Role role);

[[nodiscard]] Reply reply_to_call(const ToolCall& call, const crdt::Result<nlohmann::json>& outcome,
                                  const slack::ClusterView& cluster);

}  // namespace node::mcp
