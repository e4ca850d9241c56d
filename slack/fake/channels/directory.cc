#include "slack/fake/channels/directory.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {
namespace {

using nlohmann::json;

constexpr std::string_view kChannelCursor = "from:";
constexpr std::size_t kTopicCharsMax = 250;

std::string_view channel_name_error(std::string_view name) {
  if (name.empty()) return "invalid_name_required";
  if (casefold(name) != name) return "invalid_name_specials";
  for (std::string_view rest = name; !rest.empty();
       rest.remove_prefix(first_code_point(rest).bytes)) {
    const bool allowed =
        is_word_char(first_code_point(rest).value) || rest[0] == '-' || rest[0] == '_';
    if (!allowed) return "invalid_name_specials";
  }
  if (utf8_length(name) > Directory::kNameCharsMax) return "invalid_name_maxlength";
  return name.find_first_not_of("-_") == name.npos ? "invalid_name_punctuation" : "";
}

// The channel's kind in the `types` argument of users.conversations.
std::string listed_type(const SlackChannel& channel) {
  if (channel.is_direct()) return "im";
  return channel.is_private ? "private_channel" : "public_channel";
}

bool is_visible_to_bot(const SlackChannel* channel) {
  return channel != nullptr && (!channel->is_private || channel->contains(kBotUserId));
}

}  // namespace

std::string_view SlackChannel::type() const {
  if (is_direct()) return "im";
  return is_private ? "group" : "channel";
}

void Directory::add(SlackChannel channel) {
  if (channel.name.empty()) channel.name = to_lower(channel.id);
  SlackChannel& stored = channels_[channel.id];
  stored = std::move(channel);
}

SlackChannel* Directory::find(const std::string& id) {
  if (const auto found = channels_.find(id); found != channels_.end()) return &found->second;
  if (id.size() < 2 || former_ids_.contains(id)) return nullptr;
  if (id[0] == 'C' || id[0] == 'G') {
    add({.id = id, .members = {kBotUserId}, .has_everyone = true});
  } else if (id[0] == 'D' && users_.find(id.substr(1)) != nullptr) {
    add({id, "directmessage", true, {kBotUserId, id.substr(1)}});
  } else {
    return nullptr;
  }
  return &channels_[id];
}

SlackChannel& Directory::at(const std::string& id) {
  SlackChannel* channel = find(id);
  CHECK(channel != nullptr);
  return *channel;
}

const SlackChannel* Directory::named(std::string_view name) const {
  for (const auto& [id, channel] : channels_) {
    if (channel.name == name && !channel.is_direct()) return &channel;
  }
  return nullptr;
}

void Directory::change_id(const std::string& id, const std::string& new_id) {
  SlackChannel channel = at(id);
  channel.id = new_id;
  erase(id);
  add(std::move(channel));
}

void Directory::erase(const std::string& id) {
  former_ids_.insert(id);
  channels_.erase(id);
}

std::string_view Directory::access_error(const std::string& id, bool writes) {
  const SlackChannel* channel = find(id);
  if (!is_visible_to_bot(channel)) return "channel_not_found";
  if (writes && channel->archived) return "is_archived";
  return channel->contains(kBotUserId) ? "" : "not_in_channel";
}

std::optional<json> Directory::call(std::string_view method, const json& arguments) {
  using Handled = std::optional<json>;
  if (method == "conversations.create" || method == "users.conversations") {
    if (setup_.organization_install && string_at(arguments, "team_id").empty()) {
      return Handled(refusal("missing_argument", "missing required field: team_id"));
    }
    return Handled(method == "users.conversations" ? list(arguments) : create(arguments));
  }
  if (method == "conversations.open") return Handled(open(arguments));
  const bool reads = method == "conversations.info" || method == "conversations.members";
  const bool joins = method == "conversations.join";
  const bool invites = method == "conversations.invite";
  if (!reads && !joins && !invites && method != "conversations.setTopic") return std::nullopt;
  SlackChannel* channel = find(string_at(arguments, "channel"));
  if (!is_visible_to_bot(channel)) return Handled(refusal("channel_not_found"));
  if (method == "conversations.members") return Handled(members(*channel, arguments));
  if (reads) return Handled(json{{"ok", true}, {"channel", describe(*channel)}});
  if (channel->archived) return Handled(refusal("is_archived"));
  if (joins || invites) return Handled(joins ? join(*channel) : invite(*channel, arguments));
  if (!channel->contains(kBotUserId)) return Handled(refusal("not_in_channel"));
  if (utf8_length(string_at(arguments, "topic")) > kTopicCharsMax)
    return Handled(refusal("too_long"));
  channel->topic = string_at(arguments, "topic");
  return Handled(json{{"ok", true}, {"channel", describe(*channel)}});
}

json Directory::create(const json& arguments) {
  const std::string name = string_at(arguments, "name");
  if (const auto error = channel_name_error(name); !error.empty()) return refusal(error);
  if (named(name) != nullptr) return refusal("name_taken");
  const std::string id = "CNEW" + std::to_string(setup_.first_new_channel + created_++);
  add({id, name, flag_argument(arguments, "is_private"), {kBotUserId}});
  return {{"ok", true}, {"channel", describe(at(id))}};
}

json Directory::join(SlackChannel& channel) const {
  if (channel.is_private) return refusal("method_not_supported_for_channel_type");
  json answer{{"ok", true}};
  if (!channel.members.insert(kBotUserId).second) answer["warning"] = "already_in_channel";
  answer["channel"] = describe(channel);
  return answer;
}

// Without `force`, one invalid user means that nobody is invited.
json Directory::invite(SlackChannel& channel, const json& arguments) {
  if (channel.is_direct()) return refusal("method_not_supported_for_channel_type");
  if (!channel.contains(kBotUserId)) return refusal("not_in_channel");
  const std::vector<std::string> users = split_list(string_at(arguments, "users"), ", ");
  if (users.empty()) return refusal("no_user");
  if (users.size() > kInviteesMax) return refusal("too_many_users");
  std::set<std::string> valid;
  json errors = json::array();
  for (const std::string& user : users) {
    const std::string_view error = user == kBotUserId             ? "cant_invite_self"
                                   : users_.find(user) == nullptr ? "user_not_found"
                                   : channel.contains(user)       ? "already_in_channel"
                                                                  : "";
    if (error.empty()) valid.insert(user);
    if (!error.empty()) errors.push_back({{"user", user}, {"ok", false}, {"error", error}});
  }
  if (valid.empty() || (!errors.empty() && !flag_argument(arguments, "force"))) {
    return {{"ok", false}, {"error", string_at(errors.front(), "error")}, {"errors", errors}};
  }
  channel.members.merge(valid);
  json answer{{"ok", true}, {"channel", describe(channel)}};
  if (!errors.empty()) answer["errors"] = errors;
  return answer;
}

// Group DMs are not modelled.
json Directory::open(const json& arguments) {
  const std::string user = string_at(arguments, "users");
  if (user.empty()) return refusal("users_list_not_supplied");
  const SlackChannel* channel = find(direct_channel(user));
  if (channel == nullptr) return refusal("user_not_found");
  json answer{{"ok", true}, {"channel", {{"id", channel->id}}}};
  if (flag_argument(arguments, "return_im")) answer["channel"] = describe(*channel);
  return answer;
}

json Directory::list(const json& arguments) const {
  std::string user = string_at(arguments, "user");
  if (user.empty()) user = kBotUserId;
  std::set<std::string> types;
  for (const std::string& type : split_list(string_at(arguments, "types"), ", ")) {
    if (type != "public_channel" && type != "private_channel" && type != "im" && type != "mpim") {
      return refusal("invalid_types");
    }
    types.insert(type);
  }
  if (types.empty()) types.insert("public_channel");
  std::string from = string_at(arguments, "cursor");
  if (!from.empty() && !from.starts_with(kChannelCursor)) return refusal("invalid_cursor");
  from.erase(0, kChannelCursor.size());

  json page = json::array();
  std::string next;
  for (auto entry = channels_.lower_bound(from); entry != channels_.end(); ++entry) {
    const SlackChannel& channel = entry->second;
    if (!channel.contains(user) || !is_visible_to_bot(&channel)) continue;
    if (!types.contains(listed_type(channel))) continue;
    if (channel.archived && flag_argument(arguments, "exclude_archived")) continue;
    if (page.size() == page_size(arguments)) {
      next = std::string(kChannelCursor) + channel.id;
      break;
    }
    page.push_back(describe(channel));
    page.back().erase("is_member");
  }
  return {{"ok", true}, {"channels", page}, {"response_metadata", {{"next_cursor", next}}}};
}

json Directory::members(const SlackChannel& channel, const json& arguments) const {
  std::string from = string_at(arguments, "cursor");
  if (!from.empty() && !from.starts_with(kChannelCursor)) return refusal("invalid_cursor");
  from.erase(0, kChannelCursor.size());
  std::set<std::string> all = channel.members;
  if (channel.has_everyone) {
    for (const auto& [id, user] : users_.all()) all.insert(id);
  }
  json page = json::array();
  auto next = all.lower_bound(from);
  while (next != all.end() && page.size() < page_size(arguments)) page.push_back(*next++);
  const std::string cursor = next == all.end() ? "" : std::string(kChannelCursor) + *next;
  return {{"ok", true}, {"members", page}, {"response_metadata", {{"next_cursor", cursor}}}};
}

json Directory::describe(const SlackChannel& channel) const {
  json out{{"id", channel.id},
           {"is_im", channel.is_direct()},
           {"is_archived", channel.archived},
           {"context_team_id", setup_.team}};
  if (channel.is_direct()) {
    out["user"] = channel.id.substr(1);
    return out;
  }
  const bool is_group = channel.is_private && channel.id.starts_with('G');
  out["name"] = out["name_normalized"] = channel.name;
  out["is_channel"] = !is_group;
  out["is_group"] = is_group;
  out["is_mpim"] = out["is_ext_shared"] = false;
  out["is_private"] = channel.is_private;
  out["is_member"] = channel.contains(kBotUserId);
  return out;
}

}  // namespace slack::fake
