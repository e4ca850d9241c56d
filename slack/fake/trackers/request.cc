#include "slack/fake/trackers/request.h"

#include <algorithm>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/utf8.h"

namespace slack::fake {

bool sends_header(const HttpCall& call, const std::string& name, const std::string& value) {
  return std::ranges::count(call.headers, std::pair(name, value)) == 1;
}

HttpResult tracker_answer(int status, const nlohmann::json& body) {
  return {.status = status, .body = json_text(body)};
}

std::string unknown_member(const nlohmann::json& object, const std::set<std::string>& known) {
  if (!object.is_object()) return "(no object)";
  for (const auto& item : object.items()) {
    if (!known.contains(item.key())) return item.key();
  }
  return "";
}

bool is_issue_title(const std::string& title) {
  constexpr std::size_t kIssueTitleCharsMax = 255;
  return !title.empty() && utf8_length(title) <= kIssueTitleCharsMax && !title.contains('\n');
}

}  // namespace slack::fake
