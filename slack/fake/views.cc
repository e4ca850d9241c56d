#include "slack/fake/views.h"

#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/fake/core/wire.h"
#include "slack/fake/view_limits.h"

namespace slack::fake {
namespace {

using nlohmann::json;

constexpr std::size_t kViewStackMax = 3;
constexpr std::size_t kViewBytesMax = 250'000;

// Slack can show an error only under an input block.
crdt::Error field_errors(const json& view, const json& errors) {
  std::set<std::string> inputs;
  for (const json& block : json_at(view, "blocks")) {
    if (string_at(block, "type") == "input") inputs.insert(string_at(block, "block_id"));
  }
  std::string text;
  for (const auto& error : errors.items()) {
    if (!inputs.contains(error.key())) return crdt::Error("an error names no input block");
    text.append(text.empty() ? "" : "\n").append(error.key()).append(": ");
    text += string_at(errors, error.key());
  }
  return crdt::Error(text);
}

}  // namespace

json Views::top(const std::string& user) const {
  const auto stack = stacks_.find(user);
  return stack == stacks_.end() ? json() : json::parse(stack->second.back().json);
}

json Views::home(const std::string& user) const {
  const auto found = homes_.find(user);
  return found == homes_.end() ? json() : json::parse(found->second.json);
}

std::string Views::trigger(crdt::WallTime now, const std::string& user) {
  std::string id = ts_text(now) + '.' + std::to_string(++serial_);
  triggers_[id] = {user, now + kTriggerLifetime};
  return id;
}

Views::View Views::complete(json view, std::string id) {
  const std::string hash = std::to_string(++serial_);
  if (id.empty()) id = "V" + hash;
  view["id"] = id;
  view["hash"] = hash;
  view["team_id"] = setup_.team;
  view["app_id"] = kAppId;
  view["state"]["values"] = json::object();
  for (json& block : view["blocks"]) block.emplace("block_id", "b" + std::to_string(++serial_));
  return {std::move(id), hash, view.dump()};
}

json Views::call(crdt::WallTime now, std::string_view method, const json& arguments) {
  const json view = object_argument(arguments, "view");
  if (view.dump().size() > kViewBytesMax) return refusal("view_too_large");
  const bool is_home = method == "views.publish";
  if (const auto valid = is_home ? check_home(view) : check_modal(view); !valid) {
    return refusal("invalid_arguments", valid.error().message);
  }
  json answer = is_home                    ? publish(arguments, view)
                : method == "views.update" ? update(arguments, view)
                                           : open(now, method, arguments, view);
  if (true_at(answer, "ok")) payloads_.add(is_home ? "home" : "modal", method, view);
  return answer;
}

json Views::publish(const json& arguments, const json& view) {
  const std::string user = string_at(arguments, "user_id");
  if (user.empty()) return refusal("invalid_arguments", "missing required field: user_id");
  const json previous = home(user);
  const std::string hash = string_at(arguments, "hash");
  if (!hash.empty() && hash != string_at(previous, "hash")) return refusal("hash_conflict");
  homes_[user] = complete(view, string_at(previous, "id"));
  return {{"ok", true}, {"view", home(user)}};
}

json Views::open(crdt::WallTime now, std::string_view method, const json& arguments,
                 const json& view) {
  const auto found = triggers_.find(string_at(arguments, "trigger_id"));
  if (found == triggers_.end()) return refusal("invalid_trigger_id");
  Trigger& trigger = found->second;
  if (now > trigger.expires) return refusal("expired_trigger_id");
  if (std::exchange(trigger.used, true)) return refusal("exchanged_trigger_id");
  if (method == "views.push" && !stacks_.contains(trigger.user)) return refusal("not_found");
  std::vector<View>& stack = stacks_[trigger.user];
  if (method == "views.open") stack.clear();
  if (stack.size() == kViewStackMax) return refusal("push_limit_reached");
  stack.push_back(complete(view, ""));
  return {{"ok", true}, {"view", top(trigger.user)}};
}

json Views::update(const json& arguments, const json& view) {
  const std::string id = string_at(arguments, "view_id");
  const std::string external_id = string_at(arguments, "external_id");
  const std::string hash = string_at(arguments, "hash");
  for (auto& [user, stack] : stacks_) {
    for (View& open : stack) {
      const bool named = external_id.empty()
                             ? open.id == id
                             : string_at(json::parse(open.json), "external_id") == external_id;
      if (!named) continue;
      if (!hash.empty() && hash != open.hash) return refusal("hash_conflict");
      open = complete(view, open.id);
      return {{"ok", true}, {"view", json::parse(open.json)}};
    }
  }
  return refusal("not_found");
}

crdt::Result<void> Views::respond(const std::string& user, std::string_view body) {
  if (!stacks_.contains(user)) return crdt::Error("no modal is open");
  std::vector<View>& stack = stacks_[user];
  const json response = parse_json(body).value_or(json());
  const std::string action = string_at(response, "response_action");
  if (action == "errors") return field_errors(top(user), object_argument(response, "errors"));
  if (body.empty() || action == "clear") {
    stack.pop_back();
    if (stack.empty() || action == "clear") close(user);
    return {};
  }
  if (action != "update" && action != "push") return crdt::Error("unknown response_action");
  const json& view = json_at(response, "view");
  if (auto valid = check_modal(view); !valid) return valid;
  if (action == "push" && stack.size() == kViewStackMax) return crdt::Error("push_limit_reached");
  if (action == "push") stack.emplace_back();
  payloads_.add("modal", "view_submission", view);
  stack.back() = complete(view, stack.back().id);
  return {};
}

}  // namespace slack::fake
