#include "node/cli/cluster/risks.h"

#include <iostream>

#include "node/admin/apply_review.h"
#include "node/cli/cluster/prompt.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {

crdt::Result<void> confirm_risks(const std::vector<std::string>& risks) {
  for (const std::string& risk : risks) std::cerr << "! " << slack::escape_control(risk) << ".\n";
  if (risks.empty() || is_confirmed_at_terminal()) return {};
  return crdt::Error("nothing was changed; if this is what you want, add --yes");
}

crdt::Result<HttpAnswer> send_confirmed(bool yes, const SendChange& send) {
  auto answer = send(yes);
  if (!answer || answer->status != kNeedsConfirmation) return answer;
  const nlohmann::json body = slack::parse_json(answer->body).value_or(nullptr);
  std::vector<std::string> risks;
  for (const nlohmann::json& risk : slack::child(body, "risks"))
    risks.push_back(risk.get<std::string>());
  if (risks.empty()) return answer;
  if (const auto agreed = confirm_risks(risks); !agreed) return agreed.error();
  return send(true);
}

}  // namespace node::cli
