#include "slack/workspace/users/leavers.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/sign_in.h"

namespace slack {

bool end_sign_ins_of_leaver(FeatureContext& context, const nlohmann::json& user) {
  const bool deactivated = true_at(user, "deleted");
  const std::string id = string_at(user, "id");
  if (!is_slack_id(id) || !(deactivated || true_at(user, "is_restricted"))) return true;
  const std::string key = sign_in_key_of(id);
  const auto document = context.copy_of(key);
  if (!document) return false;
  const auto has_member = [&](SignInKind kind) {
    return std::ranges::any_of(list_sessions(*document, context.slack_time(), kind),
                               [](const SignIn& one) { return !one.caller.guest; });
  };
  const bool affected = deactivated
                            ? !document->empty()
                            : has_member(SignInKind::kSession) || has_member(SignInKind::kLink);
  return !affected || context.update(key, context.slack_time(), revoke_sign_ins);
}

}  // namespace slack
