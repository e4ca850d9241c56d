// The tools that an agent can call. Each makes requests to the API's own routes, which decide what
// the caller may do, and shortens their responses.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "node/admin/api.h"

namespace node::mcp {

// Has a value for each of the tool's parameters, which is empty if it was not given.
using Arguments = std::map<std::string_view, std::string>;
// The bodies of the responses so far.
using Answers = std::vector<nlohmann::json>;
// The next request, the result or a failure.
using ToolStep = std::variant<RouteCall, nlohmann::json, crdt::Error>;

// Every parameter is a string.
struct Parameter {
  std::string_view name;
  std::string_view description;
  bool is_required = false;
  // If set, the value is an id that goes into a path, and must match this regular expression.
  std::string_view pattern{};
};

struct Tool {
  std::string_view name;
  std::string_view description;
  std::vector<Parameter> parameters;
  ToolStep (*next)(const Arguments&, const Answers&) = nullptr;
  slack::Access access = slack::Access::kViewer;  // To whom it is listed.
};

[[nodiscard]] std::span<const Tool> tools();

// Returns the tool as `tools/list` shows it.
[[nodiscard]] nlohmann::json describe(const Tool& tool);
[[nodiscard]] crdt::Result<Arguments> read_arguments(const Tool& tool, const nlohmann::json& given);

}  // namespace node::mcp
