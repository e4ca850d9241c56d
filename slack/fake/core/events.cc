#include "slack/fake/core/events.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {

using nlohmann::json;

void EventQueue::push(crdt::WallTime now, json event) {
  last_ = std::max(now, last_ + std::chrono::microseconds(1));
  event.emplace("event_ts", ts_text(last_));
  json authorization{{"enterprise_id", nullptr},
                     {"team_id", setup_.team},
                     {"user_id", kBotUserId},
                     {"is_bot", true},
                     {"is_enterprise_install", setup_.organization_install}};
  json envelope{{"type", "event_callback"},
                {"api_app_id", kAppId},
                {"team_id", setup_.sender_team()},
                {"context_team_id", setup_.sender_team()},
                {"event_id", "Ev" + std::to_string(last_.time_since_epoch().count())},
                {"event_time", unix_seconds(last_)},
                {"is_ext_shared_channel", false},
                {"event", event}};
  if (!setup_.enterprise.empty()) {
    envelope["enterprise_id"] = authorization["enterprise_id"] = setup_.enterprise;
  }
  if (setup_.organization_install) authorization["team_id"] = nullptr;
  envelope["authorizations"].push_back(std::move(authorization));
  queue_.push_back(
      {string_at(event, "type"), string_at(json_at(event, "user"), "id"), json_text(envelope)});
}

}  // namespace slack::fake
