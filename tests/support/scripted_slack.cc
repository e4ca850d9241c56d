#include "tests/support/scripted_slack.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

namespace tests {

using nlohmann::json;

std::size_t ScriptedSlack::count(std::string_view method) const {
  return static_cast<std::size_t>(std::count(called_.begin(), called_.end(), method));
}

node::ApiAnswer ScriptedSlack::answer(const node::ApiCall& call) {
  called_.emplace_back(call.method);
  const Fault now = std::exchange(fault, Fault::kNone);
  if (now == Fault::kRateLimited) return {call.call, 429, retry_after, ""};
  if (now == Fault::kCallLost) return {call.call, 0, {}, ""};
  if (!refusal.empty() && call.url.empty()) {
    return {call.call, 200, {}, json{{"ok", false}, {"error", refusal}}.dump()};
  }
  std::string body = perform(call);
  if (now == Fault::kAnswerLost) return {call.call, 0, {}, ""};
  return {call.call, 200, {}, std::move(body)};
}

std::string ScriptedSlack::perform(const node::ApiCall& call) {
  if (!call.url.empty()) return "ok";
  json asked = json::parse(call.body);
  for (const std::string& key : {std::string(call.method), asked.value("channel", "")}) {
    if (errors.contains(key)) return json{{"ok", false}, {"error", errors[key]}}.dump();
  }
  if (!asked.contains("channel")) return R"({"ok":false,"error":"unknown_method"})";
  if (call.method == "conversations.info" || call.method == "conversations.join") {
    const json channel{
        {"id", asked["channel"]}, {"name", "incident"}, {"is_private", false}, {"is_member", true}};
    return json{{"ok", true}, {"channel", channel}}.dump();
  }
  std::vector<ScriptedMessage>& messages = channels_[asked["channel"]];
  if (call.method == "conversations.history") {
    json found = json::array();
    for (const ScriptedMessage& message : messages) {
      if (message.ts < asked["oldest"]) continue;
      const json metadata = {{"event_type", "muster_effect"},
                             {"event_payload", {{"id", message.effect}}}};
      found.push_back({{"ts", message.ts}, {"metadata", metadata}});
    }
    return json{{"ok", true}, {"messages", found}}.dump();
  }
  if (call.method == "chat.postEphemeral") return R"({"ok":true})";
  if (call.method == "chat.postMessage") {
    last_micros_ = std::max(last_micros_ + 1, now.time_since_epoch().count());
    const std::string ts = std::to_string(last_micros_).insert(10, ".");
    messages.push_back({ts, asked["text"], asked["blocks"].dump(),
                        asked.value(json::json_pointer("/metadata/event_payload/id"), ""), false});
    return json{{"ok", true}, {"ts", ts}}.dump();
  }
  const std::string name = asked.value("ts", asked.value("timestamp", ""));
  const auto message = std::find_if(messages.begin(), messages.end(),
                                    [&](const ScriptedMessage& other) { return other.ts == name; });
  if (message == messages.end()) return R"({"ok":false,"error":"message_not_found"})";
  if (call.method == "chat.delete") messages.erase(message);
  if (call.method == "pins.add") message->pinned = true;
  if (call.method == "pins.remove") message->pinned = false;
  if (call.method == "chat.update") {
    message->text = asked["text"];
    message->blocks = asked["blocks"].dump();
  }
  return json{{"ok", true}, {"ts", name}}.dump();
}

}  // namespace tests
