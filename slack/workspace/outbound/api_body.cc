#include "slack/workspace/outbound/api_body.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack {

ApiBody api_body(std::string_view method, std::string arguments) {
  if (method == kUploadBytes) return {"application/octet-stream", std::move(arguments)};
  const bool takes_form = method.starts_with("conversations.") || method == kOAuthAccess ||
                          method.starts_with("files.") || method == kGetReactions ||
                          method == kListEmoji || method == kValidateBlocks ||
                          method.starts_with("usergroups.") ||
                          (method.starts_with("users.") && method != kSetProfile);
  if (!takes_form) {
    return {"application/json; charset=utf-8", std::move(arguments)};
  }
  ApiBody body{"application/x-www-form-urlencoded", {}};
  const auto parsed = parse_json(arguments);
  if (!parsed || !parsed->is_object()) return body;
  for (const auto& [name, value] : parsed->items()) {
    if (!body.bytes.empty()) body.bytes += '&';
    body.bytes += form_encode(name, value.is_string() ? value.get<std::string>() : value.dump());
  }
  return body;
}

}  // namespace slack
