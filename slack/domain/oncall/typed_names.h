// Finds a team, schedule, policy or service by the name that Muster shows for it.
#pragma once

#include <array>
#include <span>
#include <string>
#include <string_view>

#include "slack/base/text/known_names.h"
#include "slack/domain/oncall/names.h"

namespace slack::oncall {

// Entries of one team often share their shown name. The service then knows best whom to page.
inline constexpr std::array kPageableKeys{kServiceKeys, kPolicyKeys, kScheduleKeys, kTeamKeys};

// A renamed entry also stands under each of its former keys.
[[nodiscard]] const KnownNames& known_names(users::SharedReader& reader, std::string_view family);

// Returns the key in the first family that has an entry with this shown name, unless the text is
// itself a key or a former key. Otherwise returns the text in lower case. Fails if several entries
// of a family have the name.
[[nodiscard]] crdt::Result<std::string> entry_key(users::SharedReader& reader,
                                                  std::span<const std::string_view> families,
                                                  std::string_view typed);
[[nodiscard]] crdt::Result<std::string> entry_key(FeatureContext& context, std::string_view family,
                                                  std::string_view typed);

}  // namespace slack::oncall
