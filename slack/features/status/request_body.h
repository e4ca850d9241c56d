// Reads the body of a request that publishes an update.
#pragma once

#include <string>
#include <string_view>

#include "slack/domain/status/publishing.h"

namespace slack::status_page {

struct PublishRequest {
  Publication publication{};
  std::string source{};  // The id of an internal incident, or empty.
  bool is_preview = false;
};

// Accepts any bytes. An error names the field.
[[nodiscard]] crdt::Result<PublishRequest> parse_publish_request(std::string_view body);
[[nodiscard]] crdt::Result<Correction> parse_correction(std::string_view body);

}  // namespace slack::status_page
