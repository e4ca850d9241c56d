// Formats that several parts of the fake Slack share.
#pragma once

#include <chrono>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"

namespace slack::fake {

struct WebReply {
  int status = 200;
  std::chrono::seconds retry_after{0};
  std::string body;
  std::string scopes{};  // The header X-OAuth-Scopes. Muster reads it only from auth.test.
};

// The body of a failed Web API call. `detail` goes into response_metadata.messages.
[[nodiscard]] nlohmann::json refusal(std::string_view error, const std::string& detail = {});

// A Slack timestamp, such as "1790000000.000100".
[[nodiscard]] std::string ts_text(crdt::WallTime time);
[[nodiscard]] std::int64_t unix_seconds(crdt::WallTime time);

// An argument that is an object, or an object encoded as a string. Null otherwise.
[[nodiscard]] nlohmann::json object_argument(const nlohmann::json& arguments,
                                             std::string_view name);

// Arguments that are strings in a form, and may also be booleans or numbers in JSON.
[[nodiscard]] bool flag_argument(const nlohmann::json& arguments, std::string_view name);
[[nodiscard]] std::optional<std::int64_t> number_argument(const nlohmann::json& arguments,
                                                          std::string_view name);
// The `limit` argument, with Slack's default and maximum.
[[nodiscard]] std::size_t page_size(const nlohmann::json& arguments);

// The member, or null if there is none.
[[nodiscard]] const nlohmann::json& json_at(const nlohmann::json& object, std::string_view name);

// Splits at any of `separators` and drops empty pieces.
[[nodiscard]] std::vector<std::string> split_list(std::string_view text,
                                                  std::string_view separators);

// "png", "jpeg" or "gif", according to the file's signature. Empty for anything else.
[[nodiscard]] std::string_view image_format(std::string_view bytes);

}  // namespace slack::fake
