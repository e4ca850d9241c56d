// Reads the JSON of GET /status. A missing or mistyped field reads as zero or empty, because the
// status omits many fields that have those values.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "node/findings/finding.h"
#include "slack/base/json/json_reader.h"

namespace node::fields {

using Names = std::vector<std::string>;
using slack::child;
using slack::true_at;

// Negative numbers read as zero.
[[nodiscard]] std::uint64_t count_at(const nlohmann::json& object, std::string_view key);
// Control characters are escaped, so the result is safe to print.
[[nodiscard]] std::string text_at(const nlohmann::json& object, std::string_view key);
// The strings of an array, escaped like text_at().
[[nodiscard]] Names texts_at(const nlohmann::json& object, std::string_view key);

// Reads a finding as the API writes it, escaped like text_at().
[[nodiscard]] Finding finding_in(const nlohmann::json& object);

// False in a static cluster, whose configuration files list the peers.
[[nodiscard]] bool has_roster(const nlohmann::json& status);
// Whether an entry of "peers" has neither a direct link nor one through other peers.
[[nodiscard]] bool is_unlinked(const nlohmann::json& peer);
// Takes the status itself or an entry of "peers".
[[nodiscard]] bool is_drained(const nlohmann::json& peer);
// The names of all drained peers, including the one that reported `status`.
[[nodiscard]] Names drained_peers(const nlohmann::json& status);

// "a, b, c".
[[nodiscard]] std::string comma_list(const Names& names);
// "Peer b is" or "Peers b, c are", given "is" and "are".
[[nodiscard]] std::string peers_subject(const Names& names, std::string_view one,
                                        std::string_view several);
// "45 s", "3 min" or "2 h 5 min".
[[nodiscard]] std::string seconds_text(std::uint64_t seconds);

}  // namespace node::fields
