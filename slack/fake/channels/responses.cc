#include "slack/fake/channels/responses.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"

namespace slack::fake {

using nlohmann::json;

std::string Responses::issue_url(crdt::WallTime now, const std::string& user,
                                 const std::string& channel, const std::string& ts) {
  const std::string path = std::string(kPath) + std::to_string(urls_.size() + 1);
  urls_[path] = {user, channel, ts, now + kLifetime};
  return setup_.base_url + path;
}

WebReply Responses::post(crdt::WallTime now, std::string_view path, std::string_view body) {
  const auto found = urls_.find(path);
  if (found == urls_.end()) return {404, {}, "invalid_url"};
  Url& url = found->second;
  if (now > url.expires) return {404, {}, "expired_url"};
  if (url.uses == kUsesMax) return {404, {}, "used_url"};
  const json message = parse_json(body).value_or(json());
  if (!message.is_object()) return {400, {}, "invalid_payload"};
  ChannelMessage* original = channels_.find(url.channel, url.ts);
  if (flag_argument(message, "delete_original")) {
    if (original != nullptr) channels_.remove(url.channel, url.ts);
    ++url.uses;
    return {200, {}, "ok"};
  }
  if (const json refused = message_refusal(message); !refused.is_null()) {
    return {400, {}, string_at(refused, "error")};
  }
  ++url.uses;
  payloads_.add("message", "response_url", message);
  if (original != nullptr && flag_argument(message, "replace_original")) {
    original->text.clear();
    original->blocks.clear();
    write_message(*original, message);
    channels_.mark_edited(now, *original);
  } else {
    show(now, url.user, url.channel, message);
  }
  return {200, {}, "ok"};
}

crdt::Result<void> Responses::accept_reply(std::string_view body) {
  const json message = parse_json(body).value_or(json());
  if (const json refused = message_refusal(message); !refused.is_null()) {
    return crdt::Error("Slack would not show the reply: " + refused.dump());
  }
  payloads_.add("message", "command_response", message);
  return {};
}

crdt::Result<std::string> Responses::show_reply(crdt::WallTime now, const std::string& user,
                                                const std::string& channel, std::string_view body) {
  if (const auto accepted = accept_reply(body); !accepted) return accepted.error();
  return show(now, user, channel, json::parse(body));
}

std::string Responses::show(crdt::WallTime now, const std::string& user, const std::string& channel,
                            const json& message) {
  ChannelMessage shown{.user = kBotUserId, .thread_ts = string_at(message, "thread_ts")};
  if (string_at(message, "response_type") != "in_channel") shown.seen_by = user;
  write_message(shown, message);
  return channels_.append(now, channel, std::move(shown)).ts;
}

}  // namespace slack::fake
