#include "slack/fake/web_api.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/base/text/media_type.h"
#include "slack/base/text/utf8.h"
#include "slack/fake/core/wire.h"
#include "slack/fake/multipart.h"
#include "slack/fake/view_limits.h"
#include "slack/features.h"
#include "slack/workspace/outbound/api_body.h"
#include "slack/workspace/outbound/block_limits.h"

namespace slack::fake {
namespace {

using nlohmann::json;

struct DecodedCall {
  json arguments = json::object();
  std::string image{};
  std::string_view error{};
};

DecodedCall decode_form_call(std::string_view body) {
  const auto form = Form::parse(body);
  if (!form) return {.error = "invalid_form_data"};
  DecodedCall decoded;
  constexpr std::string_view kTextArguments =
      "channel channel_id client_id client_secret code cursor exclude_archived external_id "
      "filename force grant_type hash include_all_metadata include_categories inclusive "
      "initial_comment is_private "
      "latest length limit message name oldest profile redirect_uri refresh_token return_im "
      "team_id text "
      "thread_ts timestamp topic trigger_id ts types user user_id usergroup users value view "
      "view_id";
  for (const std::string& name : split_list(kTextArguments, " ")) {
    if (!form->at(name).empty()) decoded.arguments[name] = to_valid_utf8(form->at(name));
  }
  for (const char* name : {"blocks", "files", "metadata"}) {
    if (auto value = parse_json(form->at(name))) decoded.arguments[name] = std::move(*value);
  }
  return decoded;
}

DecodedCall decode_call(const WebCall& call, const MethodInfo& method) {
  if (!call.image.empty() || call.body.empty()) return {.image = call.image};
  if (is_media_type(call.content_type, "multipart/form-data")) {
    auto parts = parse_multipart(call.content_type, call.body);
    if (!parts) return {.error = "invalid_form_data"};
    return {.image = std::move((*parts)["image"])};
  }
  if (is_media_type(call.content_type, "application/x-www-form-urlencoded")) {
    return decode_form_call(call.body);
  }
  if (!is_media_type(call.content_type, "application/json")) return {.error = "invalid_post_type"};
  if (!method.accepts_json) return {.error = "invalid_arguments"};
  auto parsed = parse_json(call.body);
  if (!parsed) return {.error = "invalid_json"};
  if (!parsed->is_object()) return {.error = "json_not_object"};
  return {.arguments = std::move(*parsed)};
}

// The fallback `text` is no part of what blocks.validate takes as a message.
crdt::Result<void> check_bare_message(const json& message) {
  for (const auto& item : message.items()) {
    if (item.key() != "blocks" && item.key() != "attachments")
      return crdt::Error("invalid additional property: " + item.key());
  }
  return check_parsed_message({{"text", "-"}, {"blocks", child(message, "blocks")}});
}

json validate_blocks(const json& arguments) {
  constexpr std::size_t kPayloadCharsMax = 100'000;
  const auto has = [&](const char* name) { return arguments.contains(name) ? 1 : 0; };
  if (has("blocks") + has("message") + has("view") != 1) return refusal("invalid_arguments");
  const std::string kind = has("view") == 1 ? "view" : has("message") == 1 ? "message" : "blocks";
  const std::string text =
      kind == "blocks" ? json_text(arguments["blocks"]) : string_at(arguments, kind);
  if (utf8_length(text) > kPayloadCharsMax) return refusal("invalid_arguments");
  const json payload =
      kind == "blocks" ? json{{"blocks", arguments["blocks"]}} : parse_json(text).value_or(nullptr);
  const auto valid = kind != "view"                         ? check_bare_message(payload)
                     : string_at(payload, "type") == "home" ? check_home(payload)
                                                            : check_modal(payload);
  if (valid) return {{"ok", true}};
  json answer = refusal("invalid_" + kind);
  answer["errors"].push_back(
      {{"pointer", "/blocks"}, {"code", "failed_constraint"}, {"message", valid.error().message}});
  return answer;
}

std::string listed_scopes(const TokenGrant& grant) {
  ScopeSet scopes = grant.scopes;
  if (scopes.erase("*") > 0) {
    static const Scopes kAll = app_scopes();
    for (const std::string_view scope : grant.is_bot() ? kAll.bot : kAll.user)
      scopes.emplace(scope);
  }
  std::string list;
  for (const std::string& scope : scopes) list.append(list.empty() ? "" : ",").append(scope);
  return list;
}

}  // namespace

WebReply SlackWebApi::call(crdt::WallTime now, const WebCall& call) {
  const auto reply = [](const json& body) { return WebReply{200, {}, json_text(body)}; };
  ++calls_[call.method];
  users_.expire(now);
  const MethodInfo* method = find_method(call.method);
  if (method == nullptr) return reply(refusal("unknown_method"));
  crdt::Result<TokenGrant> grant = TokenGrant{};
  if (call.method != "oauth.v2.access" && call.method != "api.test")
    grant = oauth_.authenticate(now, call.authorization);
  if (!grant) return reply(refusal(grant.error().message));
  if (method->scope == "users.profile:write" && grant->is_bot()) {
    return reply(refusal("not_allowed_token_type"));
  }
  const DecodedCall decoded = decode_call(call, *method);
  if (!decoded.error.empty()) return reply(refusal(decoded.error));
  if (const auto needed = missing_scope(*method, *grant, decoded.arguments); !needed.empty()) {
    return reply({{"ok", false}, {"error", "missing_scope"}, {"needed", needed}});
  }
  if (setup_.rate_limits) {
    const std::string channel = string_at(decoded.arguments, "channel");
    const auto wait = limits_.take(now, call.method, channel.empty() ? grant->user : channel);
    if (wait.count() > 0) return {429, wait, refusal("ratelimited").dump()};
  }
  if (!refusals_[call.method].empty()) return reply(refusal(refusals_[call.method]));
  WebReply answered = reply(answer(now, call.method, *grant, decoded.arguments, decoded.image));
  if (call.method == "auth.test") answered.scopes = listed_scopes(*grant);
  return answered;
}

WebReply SlackWebApi::perform(crdt::WallTime now, std::string_view method, std::string arguments,
                              std::string_view token, std::string image, std::string_view url) {
  if (!url.empty()) return post(now, url, arguments);
  ApiBody body = api_body(method, std::move(arguments));
  return call(now, {std::string(method), bearer(token), std::string(body.content_type),
                    std::move(body.bytes), std::move(image)});
}

WebReply SlackWebApi::post(crdt::WallTime now, std::string_view url, std::string_view body) {
  if (url.starts_with(setup_.base_url)) url.remove_prefix(setup_.base_url.size());
  const bool uploads = url.starts_with(Uploads::kPath);
  const std::string method = uploads ? "upload_url" : "response_url";
  ++calls_[method];
  if (!refusals_[method].empty()) return {400, {}, refusals_[method]};
  return uploads ? uploads_.post(url, body) : responses_.post(now, url, body);
}

std::string SlackWebApi::missing_scope(const MethodInfo& method, const TokenGrant& grant,
                                       const json& arguments) {
  const auto unless_granted = [&](const std::string& scope) {
    return scope.empty() || grant.allows(scope) ? std::string() : scope;
  };
  const std::string types = string_at(arguments, "types");
  if (method.name == "users.conversations" && !types.empty()) {
    for (const std::string& type : split_list(types, ", ")) {
      const std::string kind = type == "public_channel"    ? "channels"
                               : type == "private_channel" ? "groups"
                                                           : type;
      if (!grant.allows(kind + ":read")) return kind + ":read";
    }
    return {};
  }
  if (!method.scope.starts_with("channels:") || method.name == "conversations.join") {
    return unless_granted(std::string(method.scope));
  }
  const SlackChannel* channel = directory_.find(string_at(arguments, "channel"));
  std::string kind = flag_argument(arguments, "is_private") ? "groups" : "channels";
  if (channel != nullptr && channel->is_private) kind = channel->is_direct() ? "im" : "groups";
  if (method.name == "conversations.invite" && grant.allows(kind + ":write.invites")) return {};
  const std::string action(method.scope.substr(method.scope.find(':')));
  return unless_granted(kind + (action == ":manage" && kind != "channels" ? ":write" : action));
}

json SlackWebApi::answer(crdt::WallTime now, const std::string& method, const TokenGrant& grant,
                         const json& arguments, const std::string& image) {
  if (method == "oauth.v2.access") return oauth_.access(now, arguments);
  if (method == "api.test") return {{"ok", true}};
  if (method == "auth.test") return identify(now, grant);
  if (method == "auth.revoke") {
    oauth_.revoke(now, grant.user);
    return {{"ok", true}, {"revoked", true}};
  }
  if (method == "blocks.validate") return validate_blocks(arguments);
  if (method == "conversations.invite" && setup_.own_events) return invite_users(now, arguments);
  if (auto answered = directory_.call(method, arguments)) return *std::move(answered);
  if (method == "conversations.archive") {
    const std::string channel = string_at(arguments, "channel");
    const std::string_view error = directory_.access_error(channel, true);
    if (!error.empty()) return refusal(error == "is_archived" ? "already_archived" : error);
    if (directory_.at(channel).is_direct()) return refusal("method_not_supported_for_channel_type");
    people_.set_archived(now, channel, grant.user, true);
    return {{"ok", true}};
  }
  if (method == "files.getUploadURLExternal") return uploads_.start(arguments);
  if (method == "files.completeUploadExternal") return uploads_.complete(now, arguments);
  if (method == "emoji.list") return emoji_.list(flag_argument(arguments, "include_categories"));
  if (method.starts_with("usergroups.")) return user_groups_.call(method, arguments, users_);
  if (method == "users.list") return users_.list(arguments, grant.allows("users:read.email"));
  if (method == "users.info") return users_.info(arguments, grant.allows("users:read.email"));
  if (method.starts_with("users.")) return users_.call(now, method, grant.user, arguments, image);
  if (method.starts_with("views.")) return views_.call(now, method, arguments);
  return channels_.call(now, method, arguments);
}

json SlackWebApi::invite_users(crdt::WallTime now, const json& arguments) {
  const std::string id = string_at(arguments, "channel");
  const SlackChannel* channel = directory_.find(id);
  const std::set<std::string> before =
      channel == nullptr ? std::set<std::string>() : channel->members;
  json answer = directory_.call("conversations.invite", arguments).value();
  if (channel == nullptr) return answer;
  for (const std::string& user : channel->members) {
    if (!before.contains(user)) people_.report_member(now, id, user, true);
  }
  return answer;
}

json SlackWebApi::identify(crdt::WallTime now, const TokenGrant& grant) const {
  json out{{"ok", true},
           {"url", setup_.base_url + "/"},
           {"team", "Workspace"},
           {"team_id", setup_.organization_install ? setup_.enterprise : setup_.team},
           {"user", grant.is_bot() ? "muster" : grant.user},
           {"user_id", grant.user},
           {"is_enterprise_install", setup_.organization_install}};
  if (grant.is_bot()) out["bot_id"] = kBotId;
  if (!setup_.enterprise.empty()) out["enterprise_id"] = setup_.enterprise;
  if (grant.expires > now) out["expires_in"] = unix_seconds(grant.expires) - unix_seconds(now);
  return out;
}

WebReply SlackWebApi::download(crdt::WallTime now, std::string_view url,
                               std::string_view authorization) const {
  const HostedFile* file = files_.find(url);
  if (file == nullptr) return {404, {}, "Not Found"};
  if (file->is_private) {
    const auto grant = oauth_.authenticate(now, authorization);
    if (!grant || !grant->allows("files:read")) return {403, {}, "Forbidden"};
  }
  return {200, {}, file->bytes};
}

std::string SlackWebApi::bearer(std::string_view token) const {
  if (token.empty()) token = token_;
  return token.empty() ? "" : "Bearer " + std::string(token);
}

std::uint64_t SlackWebApi::calls(const std::string& method) const {
  const auto found = calls_.find(method);
  return found == calls_.end() ? 0 : found->second;
}

}  // namespace slack::fake
