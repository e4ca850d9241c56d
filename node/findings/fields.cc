#include "node/findings/fields.h"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <chrono>

#include "crdt/base/duration.h"
#include "node/core/display_text.h"

namespace node::fields {

std::uint64_t count_at(const nlohmann::json& object, std::string_view key) {
  return static_cast<std::uint64_t>(
      std::max<std::int64_t>(0, slack::number_at(object, key).value_or(0)));
}

std::string text_at(const nlohmann::json& object, std::string_view key) {
  return escape_control(slack::string_at(object, key));
}

Names texts_at(const nlohmann::json& object, std::string_view key) {
  const nlohmann::json& array = child(object, key);
  Names texts;
  if (!array.is_array()) return texts;
  for (const nlohmann::json& item : array) {
    if (item.is_string()) texts.push_back(escape_control(item.get_ref<const std::string&>()));
  }
  return texts;
}

Finding finding_in(const nlohmann::json& object) {
  return {text_at(object, "name"), text_at(object, "what"), text_at(object, "todo"),
          true_at(object, "wrong")};
}

bool has_roster(const nlohmann::json& status) { return !text_at(status, "member_state").empty(); }

bool is_unlinked(const nlohmann::json& peer) {
  const std::string state = text_at(peer, "state");
  return !state.empty() && state != "linked" && state != "relayed";
}

bool is_drained(const nlohmann::json& peer) { return text_at(peer, "member_state") == "draining"; }

Names drained_peers(const nlohmann::json& status) {
  Names names;
  if (is_drained(status)) names.push_back(text_at(status, "name"));
  for (const nlohmann::json& peer : child(status, "peers")) {
    if (is_drained(peer)) names.push_back(text_at(peer, "name"));
  }
  std::ranges::sort(names);
  return names;
}

std::string comma_list(const Names& names) { return boost::join(names, ", "); }

std::string peers_subject(const Names& names, std::string_view one, std::string_view several) {
  const bool single = names.size() == 1;
  return (single ? "Peer " : "Peers ") + comma_list(names) + " " +
         std::string(single ? one : several);
}

std::string seconds_text(std::uint64_t seconds) {
  constexpr std::uint64_t kSecondsMax = std::uint64_t{1} << 40;  // Fits in microseconds.
  return crdt::duration_text(std::chrono::seconds(std::min(seconds, kSecondsMax)));
}

}  // namespace node::fields
