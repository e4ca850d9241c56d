#include "node/mcp/endpoint.h"

#include <memory>
#include <optional>
#include <utility>

#include "node/mcp/protocol.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/runtime/feature/long_work.h"

namespace node::mcp {
namespace {

constexpr slack::LongKind kToolCalls{"this peer is serving too many agents; try again"};

// Makes a tool's requests one after the other, with the rights of its caller.
struct ToolRun {
  ToolCall call;
  slack::Caller caller;
  ExchangeId exchange;
  Answers answers{};
  std::shared_ptr<std::optional<slack::RouteResponse>> awaited{};

  // Returns whether it has replied.
  bool operator()(AdminContext& context, slack::Budget& budget) {
    const std::uint64_t head = context.repository.head();
    const std::optional<crdt::Result<nlohmann::json>> outcome = advance(context, budget);
    if (!outcome) return false;
    Reply reply = reply_to_call(call, *outcome, context.cluster());
    // After a change, this waits for the other peers, because the next call can go to any of them.
    context.hold_reply(head + 1, {exchange, reply.status, kJson, std::move(reply.body)});
    return true;
  }

  std::optional<crdt::Result<nlohmann::json>> advance(AdminContext& context,
                                                      slack::Budget& budget) {
    for (;; awaited.reset()) {
      if (awaited == nullptr) {
        ToolStep step = call.tool->next(call.arguments, answers);
        if (auto* result = std::get_if<nlohmann::json>(&step))
          return crdt::Result<nlohmann::json>(std::move(*result));
        if (auto* error = std::get_if<crdt::Error>(&step))
          return crdt::Result<nlohmann::json>(*error);
        awaited = std::make_shared<std::optional<slack::RouteResponse>>();
        call_route(
            context, caller, std::get<RouteCall>(step),
            [into = awaited](slack::RouteResponse response) { *into = std::move(response); });
      }
      if (!awaited->has_value()) return std::nullopt;
      const slack::RouteResponse& response = awaited->value();
      budget.spend(slack::Budget::kItem + response.body.size() / 20);
      answers.push_back(slack::parse_json(response.body).value_or(nullptr));
      if (response.status / 100 != 2)
        return crdt::Result<nlohmann::json>(crdt::Error(slack::string_at(answers.back(), "error")));
    }
  }
};

std::string_view header_in(const HttpRequest& http, std::string_view wanted) {
  for (const auto& [name, value] : http.other_headers) {
    if (slack::equal_ignoring_case(name, wanted)) return value;
  }
  return {};
}

}  // namespace

void serve(AdminContext& context, const AdminRequest& request) {
  const HttpRequest& http = request.http;
  if (!http.origin.empty() && !http.origin.ends_with("://" + http.host))
    return refuse(context, request, 403, "a page of another origin cannot use this address");
  auto read = read_message(http.body,
                           {header_in(http, "MCP-Protocol-Version"), header_in(http, "Mcp-Method"),
                            header_in(http, "Mcp-Name")},
                           request.caller.role);
  if (auto* reply = std::get_if<Reply>(&read)) {
    context.effects.replies.push_back(
        {http.exchange, reply->status, kJson, std::move(reply->body)});
    return;
  }
  ToolRun run{std::get<ToolCall>(std::move(read)), request.caller, http.exchange};
  if (slack::Budget first; run(context, first)) return;
  if (!context.queue_long(kToolCalls, std::move(run)))
    refuse(context, request, 503, kToolCalls.refusal);
}

}  // namespace node::mcp
