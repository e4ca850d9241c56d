#include "slack/chat/front/session.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/incident/respond.h"
#include "slack/json/json_reader.h"
#include "slack/users/people.h"
#include "slack/users/user_info.h"

namespace slack::chat {

Session::Session(Services& services, SlashCommand sender, const std::string& key)
    : services_(services),
      sender_(std::move(sender)),
      key_(key),
      situation_{.id = ChannelId::from_key(key).value(),
                 .now = context().now().wall,
                 .settings = services.shared.settings.get(context()),
                 .user_name = sender_.user_name,
                 .playbooks = [this] { return read_playbooks(context()); },
                 .history =
                     [this](crdt::WallTime since) {
                       return load_history(context(), situation_.id, document(), since);
                     }} {
  const ClusterView cluster = context().cluster();
  situation_.letter = cluster.letter;
  situation_.split = cluster.partitioned();
}

const crdt::Document& Session::document() { return *context().document(key_).value(); }

crdt::Edit Session::edit() {
  return context().edit(key_, {sender_.id, sender_.user_id, sender_.signed_at}).value();
}

Outcome Session::change(std::string_view verb, const std::function<void(Draft&)>& write) {
  return change_outcome(sender_, situation_, edit(), verb, write);
}

const Pending<crdt::Result<UserFacts>>::Slot& Session::look_up_sender() {
  return services_.users.get(sender_.id, context().now().steady, [&](const auto& deliver) {
    if (!services_.shared.calls_slack) return deliver(crdt::Error("no bot token"));
    const auto on_result = [deliver, tenant = sender_.tenant()](const ApiOutcome& outcome) {
      if (outcome.verdict != ApiVerdict::kDone) return deliver(crdt::Error(outcome.error));
      const nlohmann::json user = child(outcome.json(), "user");
      const auto offset =
          std::clamp<std::int64_t>(number_at(user, "tz_offset").value_or(0), -86'400, 86'400);
      deliver(UserFacts{string_at(user, "tz"), std::chrono::seconds(offset),
                        users::is_outsider(user, tenant), users::real_name_of(user)});
    };
    context().call_soon({sender_.installation(), kUserInfo}, json_text({{"user", sender_.user_id}}),
                        on_result);
  });
}

std::function<void(const std::string&)> Session::late_reply() {
  return [&context = context(), sender = sender_](const std::string& markup) {
    const std::string reply = to_ephemeral_json(*reply_with(markup).reply);
    const auto ignore = [](const ApiOutcome&) {};
    if (!sender.response_url.empty()) {
      context.call_soon(
          {.installation = sender.installation(), .method = kRespond, .url = sender.response_url},
          response_arguments(reply, false), ignore);
    } else if (!sender.channel_id.empty()) {
      context.call_soon({sender.installation(), kPostEphemeral},
                        ephemeral_arguments(sender.channel_id, sender.user_id, reply), ignore);
    }
  };
}

}  // namespace slack::chat
