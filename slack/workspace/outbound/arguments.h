// The arguments of the Web API methods for channels, files and views. web_api.h has those for
// messages. The self-test calls the same functions as the features, so it sends what they send.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace slack {

inline constexpr const char* kEmojiArguments = R"({"include_categories":true})";
inline constexpr std::size_t kInviteesPerCallMax = 100;

// Adds the workspace, unless it is empty. An organization-wide token needs to be told it.
[[nodiscard]] std::string team_arguments(std::string_view team, nlohmann::json arguments);
// These two are for team_arguments(). The second lists public and private channels.
[[nodiscard]] nlohmann::json creation_arguments(std::string_view name, bool is_private);
[[nodiscard]] nlohmann::json channel_list_arguments(std::string_view cursor);

[[nodiscard]] std::string channel_arguments(std::string_view channel);
[[nodiscard]] std::string member_arguments(std::string_view channel, std::string_view cursor);
// One who cannot be invited keeps no other out. REQUIRES at most kInviteesPerCallMax users.
[[nodiscard]] std::string invitation_arguments(std::string_view channel,
                                               const std::vector<std::string>& users);
[[nodiscard]] std::string topic_arguments(std::string_view channel, std::string_view plain);
[[nodiscard]] std::string direct_channel_arguments(std::string_view user);
[[nodiscard]] std::string reaction_arguments(std::string_view channel, std::string_view ts,
                                             std::string_view emoji);

[[nodiscard]] std::string upload_arguments(std::string_view file_name, std::size_t bytes);
[[nodiscard]] std::string sharing_arguments(std::string_view file_id, std::string_view title,
                                            std::string_view channel, std::string_view comment);

// `id_name` is "trigger_id", "view_id" or "user_id".
[[nodiscard]] std::string view_arguments(const char* id_name, std::string_view id,
                                         const nlohmann::json& view);

}  // namespace slack
