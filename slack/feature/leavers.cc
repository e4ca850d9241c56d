#include "slack/feature/leavers.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/feature/sign_in.h"
#include "slack/inbound/slash_command.h"
#include "slack/text/json_reader.h"

namespace slack {

bool end_sign_ins_of_leaver(FeatureContext& context, const EventCallback& event) {
  const nlohmann::json body = parse_json(event.event_json).value_or(nullptr);
  const nlohmann::json& user = child(body, "user");
  const bool deactivated = true_at(user, "deleted");
  const std::string id = string_at(user, "id");
  if (!is_slack_id(id) || !(deactivated || true_at(user, "is_restricted"))) return true;
  const std::string key = Credential{subject_of({.user = id}), {}}.key();
  const auto document = context.copy_of(key);
  if (!document) return false;
  const auto is_member = [](const SignIn& session) { return !session.caller.guest; };
  const bool affected =
      deactivated ? !document->empty()
                  : std::ranges::any_of(list_sessions(*document, context.slack_time()), is_member);
  return !affected || context.update(key, context.slack_time(), revoke_sign_ins);
}

}  // namespace slack
