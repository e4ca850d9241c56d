#include "node/core/sender_token.h"

#include <algorithm>

#include "node/core/admin_token.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/runtime/feature/route.h"

namespace node {
namespace {

// Returns the string of the top-level member "routing_key". Details of an alert can have that name
// too. Anybody can send this body, so no tree is built.
std::string_view routing_key_in(std::string_view body) {
  std::size_t depth = 0;
  std::string_view previous;  // The last string, until a comma.
  for (std::size_t at = 0; at < body.size(); ++at) {
    const char c = body[at];
    if (c == '"') {
      const std::size_t first = ++at;
      while (at < body.size() && body[at] != '"') at += body[at] == '\\' ? 2 : 1;
      const std::string_view text = body.substr(first, at - first);
      if (depth == 1 && previous == "routing_key") return text;
      previous = text;
    } else if (c == '{' || c == '[' || c == '}' || c == ']' || c == ',') {
      if (c != ',') c == '{' || c == '[' ? ++depth : --depth;
      previous = {};
    }
  }
  return {};
}

std::string token_in_query(std::string_view query) {
  const auto form = slack::Form::parse(query);
  for (const std::string_view name : slack::kTokenParameters) {
    if (form && form->has(name)) return std::string(form->at(name));
  }
  return {};
}

std::string token_in_header(std::string_view header) {
  const std::size_t space = std::min(header.find(' '), header.size());
  const std::string scheme = slack::to_lower(header.substr(0, space));
  const std::string_view value = slack::trim(header.substr(space));
  if (scheme == "geniekey") return std::string(value);
  if (scheme != "basic") return {};
  const std::string pair = slack::from_base64(value);
  const std::size_t colon = pair.find(':');
  return colon == std::string::npos || colon + 1 == pair.size() ? pair.substr(0, colon)
                                                                : pair.substr(colon + 1);
}

}  // namespace

std::string sender_authorization(const HttpRequest& http) {
  const std::string_view target = http.target;
  if (!slack::is_delivery_path(target) || !bearer_token(http.authorization).empty())
    return http.authorization;
  const std::string_view path = target.substr(0, target.find('?'));
  std::string token(
      slack::route_path(target) == slack::kPagerDutyEventsPath ? routing_key_in(http.body) : "");
  if (token.empty())
    token = token_in_query(target.substr(std::min(path.size() + 1, target.size())));
  if (token.empty()) token = token_in_header(http.authorization);
  return slack::trim(token).empty() ? "" : "Bearer " + std::string(slack::trim(token));
}

}  // namespace node
