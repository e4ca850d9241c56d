#include "slack/fake/core/users.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "crdt/base/hash64.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {
namespace {

using nlohmann::json;

constexpr std::size_t kDisplayNameCharsMax = 80;
constexpr std::size_t kAvatarHashChars = 12;
// A GIF file with one grey pixel.
constexpr std::string_view kDefaultAvatarHex =
    "47494638396101000100800000808080ffffff2c00000000010001000002024401003b";

std::string avatar_path(const SlackUser& user) { return "/avatars/" + user.avatar_hash; }

}  // namespace

void Users::add(SlackUser user) {
  host_avatar(user);
  if (user.status_expires != crdt::WallTime{}) expiries_.emplace(user.status_expires, user.id);
  SlackUser& stored = users_[user.id];
  stored = std::move(user);
}

const SlackUser* Users::find(std::string_view id) const {
  const auto found = users_.find(id);
  return found == users_.end() ? nullptr : &found->second;
}

const SlackUser& Users::at(std::string_view id) const {
  CHECK(users_.contains(id));
  return *find(id);
}

std::string Users::handle(std::string_view id) const {
  const SlackUser* user = find(id);
  return user == nullptr || user->handle.empty() ? to_lower(id) : user->handle;
}

SlackUser& Users::edit(std::string_view id) { return users_[at(id).id]; }

// The hash of a default avatar starts with "g" and is the same each time.
void Users::host_avatar(SlackUser& user) {
  const bool custom = !user.photo.empty();
  const std::uint64_t hash = custom ? crdt::mix64(++uploads_) : crdt::hash64(user.id);
  user.avatar_hash = crdt::to_hex(crdt::big_endian(hash)).substr(0, kAvatarHashChars);
  if (!custom) user.avatar_hash.front() = 'g';
  files_.put(avatar_path(user), {custom ? user.photo : crdt::from_hex(kDefaultAvatarHex)});
}

void Users::changed(crdt::WallTime now, SlackUser& user) {
  user.updated = now;
  events_.push(
      now, {{"type", "user_change"}, {"user", user_json(user)}, {"cache_ts", unix_seconds(now)}});
}

void Users::set_status(crdt::WallTime now, std::string_view id, std::string emoji,
                       crdt::WallTime expires) {
  SlackUser& user = edit(id);
  user.emoji = std::move(emoji);
  user.status_expires = std::chrono::floor<std::chrono::seconds>(expires);
  if (user.status_expires != crdt::WallTime{}) expiries_.emplace(user.status_expires, user.id);
  changed(now, user);
}

void Users::set_name(crdt::WallTime now, std::string_view id, std::string name) {
  SlackUser& user = edit(id);
  user.name = std::move(name);
  changed(now, user);
}

void Users::set_photo(crdt::WallTime now, std::string_view id, std::string photo) {
  SlackUser& user = edit(id);
  user.photo = std::move(photo);
  host_avatar(user);
  changed(now, user);
}

void Users::expire(crdt::WallTime now) {
  while (!expiries_.empty() && expiries_.begin()->first <= now) {
    const auto due = expiries_.extract(expiries_.begin());
    if (at(due.mapped()).status_expires == due.key()) set_status(now, due.mapped(), "");
  }
}

json Users::call(crdt::WallTime now, std::string_view method, const std::string& caller,
                 const json& arguments, const std::string& image) {
  std::string id = method.ends_with("Photo") ? caller : string_at(arguments, "user");
  if (id.empty()) id = caller;
  if (find(id) == nullptr) return refusal("user_not_found");
  SlackUser& user = edit(id);
  if (method == "users.profile.get") return {{"ok", true}, {"profile", profile_json(user)}};
  if (method == "users.profile.set") {
    return id == caller ? set_profile(now, user, arguments) : refusal("not_admin");
  }
  if (method == "users.deletePhoto") {
    if (!user.photo.empty()) set_photo(now, id, "");
    return {{"ok", true}};
  }
  if (method != "users.setPhoto") return refusal("unknown_method");
  if (image_format(image).empty()) return refusal("bad_image");
  set_photo(now, id, image);
  return {{"ok", true}, {"profile", avatar_json(user)}};
}

json Users::info(const json& arguments, bool with_email) const {
  const SlackUser* user = find(string_at(arguments, "user"));
  if (user == nullptr) return refusal("user_not_found");
  json described = user_json(*user);
  if (with_email && !user->email.empty()) described["profile"]["email"] = user->email;
  return {{"ok", true}, {"user", std::move(described)}};
}

json Users::list(const json& arguments, bool with_email) const {
  constexpr std::size_t kListedUsersMax = 1'000;
  if (setup_.organization_install && !arguments.contains("team_id"))
    return refusal("missing_argument");
  const std::string cursor = string_at(arguments, "cursor");
  if (!cursor.empty() && !users_.contains(cursor)) return refusal("invalid_cursor");
  const auto limit =
      crdt::parse_integer<std::size_t>(string_at(arguments, "limit")).value_or(kListedUsersMax);
  json members = json::array();
  auto next = users_.lower_bound(cursor);
  for (; next != users_.end() && members.size() < std::min(limit, kListedUsersMax); ++next) {
    const SlackUser& user = next->second;
    members.push_back(user_json(user));
    if (with_email && !user.email.empty()) members.back()["profile"]["email"] = user.email;
  }
  return {{"ok", true},
          {"members", std::move(members)},
          {"response_metadata", {{"next_cursor", next == users_.end() ? "" : next->first}}}};
}

// A call that changes nothing causes no event.
json Users::set_profile(crdt::WallTime now, SlackUser& user, const json& arguments) {
  json fields = object_argument(arguments, "profile");
  if (fields.is_null() && arguments.contains("name")) {
    fields[string_at(arguments, "name")] = string_at(arguments, "value");
  }
  if (fields.is_null()) return refusal("invalid_profile");
  const std::string name =
      fields.contains("display_name") ? string_at(fields, "display_name") : user.name;
  if (utf8_length(name) > kDisplayNameCharsMax) return refusal("too_long");
  if (to_lower(name) == "slackbot") return refusal("reserved_name");
  const bool renamed = std::exchange(user.name, name) != name;
  if (fields.contains("status_emoji")) {
    const std::chrono::seconds expires(
        static_cast<std::uint32_t>(number_at(fields, "status_expiration").value_or(0)));
    set_status(now, user.id, string_at(fields, "status_emoji"), crdt::WallTime(expires));
  } else if (renamed) {
    changed(now, user);
  }
  return {{"ok", true}, {"username", handle(user.id)}, {"profile", profile_json(user)}};
}

// Only an uploaded photo has the two largest sizes. All sizes serve the same file.
json Users::avatar_json(const SlackUser& user) const {
  const std::string url = setup_.base_url + avatar_path(user);
  json avatar{{"avatar_hash", user.avatar_hash}};
  for (const char* size : {"24", "32", "48", "72", "192", "512"}) {
    avatar[std::string("image_") + size] = url;
  }
  if (!user.photo.empty()) avatar["image_1024"] = avatar["image_original"] = url;
  return avatar;
}

json Users::profile_json(const SlackUser& user) const {
  json profile = avatar_json(user);
  if (!user.photo.empty()) profile["is_custom_image"] = true;
  profile["display_name"] = profile["display_name_normalized"] = user.name;
  profile["real_name"] = user.real_name.empty() ? "User " + user.id : user.real_name;
  profile["status_text"] = "";
  profile["status_emoji"] = user.emoji;
  profile["status_expiration"] = unix_seconds(user.status_expires);
  return profile;
}

json Users::user_json(const SlackUser& user) const {
  json out{{"id", user.id},
           {"team_id", setup_.team},
           {"name", handle(user.id)},
           {"deleted", user.deleted},
           {"is_admin", user.admin},
           {"is_owner", false},
           {"is_bot", false},
           {"is_restricted", user.guest},
           {"is_ultra_restricted", false},
           {"tz", user.time_zone},
           {"tz_offset", user.utc_offset.count()},
           {"updated", unix_seconds(user.updated)},
           {"profile", profile_json(user)}};
  if (setup_.enterprise.empty()) return out;
  out["enterprise_user"] = {{"id", user.id},
                            {"enterprise_id", setup_.enterprise},
                            {"is_admin", user.admin && setup_.organization_install},
                            {"is_owner", false}};
  return out;
}

}  // namespace slack::fake
