// Encodes the arguments of a Web API method. Methods that write take JSON. Those that only read
// take a form, and answer JSON with "invalid_arguments".
// Reference: docs.slack.dev/apis/web-api, "methods supporting JSON".
#pragma once

#include <string>
#include <string_view>

namespace slack {

struct ApiBody {
  std::string_view content_type;  // Static.
  std::string bytes;
};

// `arguments` is one JSON object; for a reading method, of texts, numbers and truth values.
[[nodiscard]] ApiBody api_body(std::string_view method, std::string arguments);

}  // namespace slack
