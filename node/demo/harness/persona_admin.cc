#include "node/demo/harness/persona_admin.h"

#include "slack/base/text/form.h"
#include "slack/workspace/feature/picture.h"

namespace node::cli {

crdt::Result<void> PersonaAdmin::onboard(const std::vector<SamplePair>& pairs) {
  nlohmann::json file;
  for (const SamplePair& pair : pairs) file["users"][user_][pair.emoji]["name"] = pair.name;
  const auto onboarded = admin_.ask("POST", "/onboard" + team_query_, file);
  if (!onboarded) return onboarded.error();
  const std::string upload = "/personas/picture" + query_ + "&";
  for (const SamplePair& pair : pairs) {
    if (pair.picture.empty()) continue;
    const auto stored = admin_.upload(upload + slack::form_encode("emoji", pair.emoji),
                                      slack::picture_media_type(pair.picture), pair.picture);
    if (!stored) return stored.error();
  }
  return {};
}

nlohmann::json PersonaAdmin::entry() {
  const auto list = admin_.ask("GET", "/personas" + query_);
  if (!list || list->at("users").empty()) return nlohmann::json::object();
  return list->at("users").front();
}

}  // namespace node::cli
