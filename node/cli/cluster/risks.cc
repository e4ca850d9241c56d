#include "node/cli/cluster/risks.h"

#include <iostream>

#include "node/cli/cluster/prompt.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {

std::vector<std::string> risks_of(const nlohmann::json& plan) {
  std::vector<std::string> risks;
  for (const nlohmann::json& effect : slack::child(plan, "effects")) {
    if (slack::true_at(effect, "silences") || slack::string_at(effect, "kind") == "published")
      risks.push_back(slack::string_at(effect, "message"));
  }
  for (const char* list : {"unpageable", "overwrites"}) {
    for (const nlohmann::json& text : slack::child(plan, list))
      risks.push_back(text.get<std::string>());
  }
  return risks;
}

crdt::Result<void> confirm_risks(const std::vector<std::string>& risks) {
  for (const std::string& risk : risks) std::cerr << "! " << slack::escape_control(risk) << ".\n";
  if (risks.empty() || is_confirmed_at_terminal()) return {};
  return crdt::Error("nothing was changed; if this is what you want, add --yes");
}

}  // namespace node::cli
