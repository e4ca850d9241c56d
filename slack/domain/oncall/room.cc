#include "slack/domain/oncall/room.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/oncall/provider.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kRoomUrlCharsMax = 1'000;

std::string read_room_url(const ValueReader& value, bool allows_http) {
  const std::string text(trim(value.text(1, kRoomUrlCharsMax)));
  const std::size_t scheme_end = std::min(text.find("://"), text.size());
  const std::string scheme = to_lower(text.substr(0, scheme_end));
  const std::string rest = text.substr(std::min(scheme_end + 3, text.size()));
  const std::string authority = rest.substr(0, rest.find('/'));
  const bool is_valid =
      (scheme == "https" || scheme == "http") && !authority.empty() &&
      authority.size() + 1 < rest.size() && authority.find('@') == authority.npos &&
      std::ranges::all_of(rest, [](char c) { return c > ' ' && c < 0x7f && c != '#'; });
  const std::string host = authority.substr(0, authority.find(':'));
  if (!is_valid) {
    value.fail("expected the whole address of the webhook, which starts with https://");
  } else if (scheme == "http" && !allows_http && host != "localhost" && host != "127.0.0.1") {
    value.fail("must use https:// unless the host is loopback or allow_http is true");
  }
  return scheme + "://" + rest;
}

}  // namespace

Contact read_room(const ValueReader& root) {
  std::vector<std::string> kinds;
  for (const Provider& provider : providers()) {
    if (provider.is_room) kinds.emplace_back(provider.name);
  }
  std::vector<std::string> keys = kinds;
  keys.emplace_back("allow_http");
  root.refuse_other_keys(keys);
  const auto is_given = [&](const std::string& kind) { return root[kind].present(); };
  const auto count = std::ranges::count_if(kinds, is_given);
  // Concurrent edits can leave two.
  if (count == 0 || (count > 1 && !root.is_stored())) {
    root.fail("expected exactly one of " + comma_list(kinds));
    return {};
  }
  const std::string& kind = *std::ranges::find_if(kinds, is_given);
  const bool allows_http = root["allow_http"].present() && root["allow_http"].boolean();
  return {find_provider(kind), read_room_url(root[kind], allows_http)};
}

}  // namespace slack::oncall
