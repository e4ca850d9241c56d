#include "slack/chat/front/session.h"

#include <utility>

#include "slack/incident/change/apply.h"
#include "slack/incident/respond.h"

namespace slack::chat {

Session::Session(Services& services, SlashCommand sender, const std::string& key)
    : services_(services),
      sender_(std::move(sender)),
      key_(key),
      situation_(situation_of(context(), ChannelId::from_key(key).value(),
                              services.shared.settings.get(context()))) {
  situation_.user_name = sender_.user_name;
  situation_.history = [this](crdt::WallTime since) {
    return load_history(context(), situation_.id, document(), since);
  };
}

const crdt::Document& Session::document() { return *context().document(key_).value(); }

crdt::Edit Session::edit() {
  return context().edit(key_, {sender_.id, sender_.user_id, sender_.signed_at}).value();
}

Outcome Session::change(std::string_view verb, const std::function<void(Draft&)>& write) {
  return change_outcome(sender_, situation_, edit(), verb, write);
}

std::optional<users::Answer> Session::look_up_sender() {
  const users::Query query{sender_.installation(), sender_.user_id};
  const auto unanswered = [&](const char* cause) {
    return users::finish_lookup(context(), query, {ApiVerdict::kUnsent, cause});
  };
  if (!services_.shared.calls_slack) return unanswered("no bot token");
  const crdt::Instant now = context().now().steady;
  const auto& slot = services_.senders.get(
      sender_.id, now, [&](const auto& deliver) { users::lookup(context(), query, deliver); });
  if (slot.result || slot.waiting(now)) return slot.result;
  return unanswered("no answer");
}

std::function<void(const std::string&)> Session::late_reply() {
  return [send = late_message()](const std::string& markup) { send(*reply_with(markup).reply); };
}

std::function<void(const Message&)> Session::late_message() {
  return [&context = context(), sender = sender_](const Message& message) {
    const std::string reply = to_ephemeral_json(message);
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
