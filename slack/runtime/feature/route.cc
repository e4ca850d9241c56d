#include "slack/runtime/feature/route.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"

namespace slack {

std::optional<std::vector<std::string_view>> match_path(std::string_view pattern,
                                                        std::string_view path) {
  std::vector<std::string_view> parts;
  const bool takes_rest = pattern.size() > 1 && pattern.ends_with('/');
  const bool takes_any = pattern.ends_with('*');
  if (takes_any) pattern.remove_suffix(1);
  for (std::size_t at = 0; (at = pattern.find("{}")) != std::string_view::npos;) {
    if (!path.starts_with(pattern.substr(0, at))) return std::nullopt;
    parts.push_back(path.substr(at, path.find('/', at) - at));
    if (parts.back().empty()) return std::nullopt;
    path.remove_prefix(at + parts.back().size());
    pattern.remove_prefix(at + 2);
  }
  if (!path.starts_with(pattern)) return std::nullopt;
  path.remove_prefix(pattern.size());
  if (!takes_any && path.empty() == takes_rest) return std::nullopt;
  if (takes_any || takes_rest) parts.push_back(path);
  return parts;
}

std::optional<std::string> decode_path_part(std::string_view part) {
  std::string field = "part=";
  for (const char c : part) field += c == '+' ? "%2B" : c == '&' ? "%26" : std::string(1, c);
  const auto form = Form::parse(field);
  return form ? std::optional<std::string>(form->at("part")) : std::nullopt;
}

crdt::Result<void> QueryNames::check(const Form& query) const {
  if (takes_others) return {};
  for (const auto& [name, value] : query.fields()) {
    if (std::ranges::contains(names, name)) continue;
    return crdt::Error("unknown parameter " + quote_typed(name) + "; this route takes " +
                       (names.empty() ? "none" : comma_list(names)));
  }
  return {};
}

crdt::RequestId keyed_request_id(const RouteRequest& request) {
  std::string path(request.route.path);
  for (const std::string_view part : request.parts) path.append(" ").append(part);
  const std::string actor = request.caller.actor();
  return {crdt::request_id_of({"api", actor, request.idempotency_key}).high,
          crdt::request_id_of(
              {actor, request.idempotency_key, request.route.method, path, request.body})
              .low};
}

RouteResponse json_response(const nlohmann::json& body, int status) {
  return {status, "application/json", json_text(body)};
}

RouteResponse error_response(int status, std::string_view message) {
  return {status, "application/json", json_text({{"error", message}})};
}

}  // namespace slack
