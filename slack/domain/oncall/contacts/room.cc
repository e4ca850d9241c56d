#include "slack/domain/oncall/contacts/room.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {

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
  return {find_provider(kind), read_web_url(root[kind], allows_http, true)};
}

}  // namespace slack::oncall
