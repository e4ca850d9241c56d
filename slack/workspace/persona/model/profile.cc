#include "slack/workspace/persona/model/profile.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/outbound/web_api.h"
#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {
namespace {

constexpr std::size_t kProfileNameBytesMax = 1'024;          // Slack allows far less.
constexpr std::int64_t kExpirySecondsMax = 100'000'000'000;  // Does not overflow as microseconds.

// "1503435956.000247"
std::optional<crdt::WallTime> parse_event_ts(const std::string& ts) {
  if (!is_ts(ts)) return std::nullopt;
  const std::size_t dot = ts.find('.');
  const auto micros =
      crdt::parse_integer<std::int64_t>(ts.substr(0, dot) + (ts + "00000").substr(dot + 1, 6));
  if (!micros) return std::nullopt;
  return crdt::WallTime(std::chrono::microseconds(*micros));
}

}  // namespace

Avatar read_avatar(const nlohmann::json& profile) {
  std::string url;
  // image_original comes last because it lacks the user's cropping.
  for (const char* size : {"image_1024", "image_512", "image_original"}) {
    if (url.empty()) url = string_at(profile, size).substr(0, kSourceBytesMax);
  }
  const std::string hash = string_at(profile, "avatar_hash");
  const nlohmann::json& custom = child(profile, "is_custom_image");
  // Slack may omit the flag. The hash of a generated avatar starts with "g".
  const bool generated = custom.is_boolean() ? !custom.get<bool>() : hash.starts_with('g');
  if (url.empty() || generated) return {};
  return {to_string(crdt::request_id_of({hash.empty() ? url : hash})), url};
}

Sighting read_sighting(const nlohmann::json& profile, const User& user) {
  const Sighting& last = user.history.latest();
  Sighting sighting{{}, last.emoji, last.expires, last.values, last.photo_url};
  if (member(profile, "status_emoji") != nullptr) {
    const auto emoji = parse_emoji(string_at(profile, "status_emoji"));
    sighting.emoji = emoji ? *emoji : "";
    const std::int64_t expires = number_at(profile, "status_expiration").value_or(0);
    sighting.expires = crdt::WallTime(
        std::chrono::seconds(std::clamp<std::int64_t>(expires, 0, kExpirySecondsMax)));
  }
  if (member(profile, "display_name") != nullptr) {
    sighting.values[kName] = string_at(profile, "display_name").substr(0, kProfileNameBytesMax);
  }
  const Avatar avatar = read_avatar(profile);
  if (!avatar.id.empty() || member(profile, "image_512") != nullptr) {
    sighting.values[kPhoto] = avatar.id;
    sighting.photo_url = avatar.url;
  }
  sighting.expected = user.persona_for(sighting.emoji);
  return sighting;
}

crdt::WallTime change_time(const EventCallback& callback, const nlohmann::json& event,
                           crdt::WallTime latest) {
  using std::chrono::microseconds;
  const auto exact = parse_event_ts(string_at(event, "event_ts"));
  // A time far ahead would make all later events look late.
  const crdt::WallTime time =
      std::min(exact.value_or(callback.event_time), callback.signed_at + kSignatureAgeMax);
  const bool tied =
      time == latest || (!exact && time == std::chrono::floor<std::chrono::seconds>(latest));
  return tied && !callback.retry ? latest + microseconds(1) : time;
}

}  // namespace slack::persona
