#include "slack/outbound/api_body.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/text/form.h"
#include "slack/text/json_reader.h"

namespace slack {

ApiBody api_body(std::string_view method, std::string arguments) {
  if (!method.starts_with("conversations.")) {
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
