#include "slack/workspace/chat/front/session.h"

#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/change/channel_request.h"
#include "slack/domain/incident/links/original.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/local_time.h"
#include "slack/workspace/chat/front/routing.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {

namespace {

// Slack delivers a request within three seconds, and its timestamp drops up to one.
constexpr std::chrono::seconds kDeliveredWithin{5};

// Whether the incident is a public one of the sender's workspace, or the sender is in its audience.
bool is_shown_to(FeatureContext& context, const ChannelId& id, const SlashCommand& sender) {
  const auto document = context.copy_of(id.incident_key());
  const auto notices = context.copy_of(id.notice_key());
  if (!document || !notices) return false;
  const Incident incident = read_incident(*document, id);
  const std::string home = incident.channel.value_or(id).installation;
  return is_open_to({sender.installation()}, privacy_of(*document, incident, *notices), home,
                    context.settings()) ||
         (incident.channel && incident.channel->channel == sender.channel_id) ||
         audience_of(*document, incident, *notices).contains(sender.user_id);
}

}  // namespace

Session::Session(Services& services, SlashCommand sender, const std::string& key)
    : services_(services),
      sender_(std::move(sender)),
      key_(key),
      situation_(
          situation_of(context(), ChannelId::from_key(key).value(), settings_of(context()))) {
  situation_.user_name = sender_.user_name;
  situation_.is_member = [this](const std::string&) { return is_from_member(); };
  // Both times are Slack's, so a peer's wrong clock does not make a request late.
  const auto delay = situation_.now.slack_time - sender_.signed_at - kDeliveredWithin;
  if (delay.count() > 0) situation_.seen_until = situation_.now.cluster_time - delay;
  if (!sender_.channel_id.empty())
    situation_.channel = {sender_.installation(), sender_.channel_id};
  situation_.superseded = is_superseded(context(), situation_.id);
  situation_.find_original = [this](const std::string& name) {
    return find_original(
        context(), name, situation_.id, sender_.tenant(),
        [this](const ChannelId& id) { return is_shown_to(context(), id, sender_); });
  };
  situation_.still_ringing = [this](const std::string& person, const PageTest& is_answered) {
    return alerts::still_ringing_line(context(), *services_.shared.pages, person, is_answered);
  };
  situation_.history = [this](crdt::WallTime since) {
    return load_history(context(), situation_.id, document(), since);
  };
  // A peer that knows a channel that Muster has made reaches its incident by a placeholder.
  situation_.lacks_incident = is_new_channel_name(situation_.settings, sender_.channel_name) &&
                              !situation_.id.is_placeholder() && situation_.id.number() == 1 &&
                              may_lack_changes() &&
                              !read_incident(document(), situation_.id).declared;
}

bool Session::may_lack_changes() {
  return situation_.partitioned || context().isolation().is_returning;
}

const crdt::Document& Session::document() { return *context().document(key_).value(); }

crdt::Edit Session::edit() {
  return context().edit(key_, {sender_.id, sender_.user_id, sender_.signed_at}).value();
}

Outcome Session::change(std::string_view verb, const std::function<void(Draft&)>& write) {
  return defer_if_waiting(change_outcome(sender_, situation_, edit(), verb, write));
}

// If Slack cannot be asked, a stranger counts as a member, because a page matters more.
bool Session::is_from_member() {
  const std::string& user = sender_.user_id;
  oncall::OnCallSetup setup(context());
  if (!PersonId(user).is_person() || setup.lists(user)) return true;
  if (!setup.admits(user)) return false;
  users::Person person =
      users::find_person(context(), user, sender_.installation()).value_or(users::Person());
  if (person.account_status == users::AccountStatus::kUnknown) {
    const auto lookup = look_up_sender();
    waits_for_slack_ = !lookup;
    if (!lookup) return false;
    person = lookup->person;
  }
  const users::Membership membership{person.team, person.enterprise,
                                     person.account_status == users::AccountStatus::kGuest};
  return !membership.is_outsider(sender_.tenant()) || setup.named_people().contains(user);
}

Outcome Session::defer_if_waiting(Outcome outcome) const {
  if (!waits_for_slack_) return outcome;
  if (outcome.body.empty()) return defer_reply();
  outcome.defer = true;  // A form stays open with its error.
  return outcome;
}

std::optional<users::LookupResult> Session::look_up_sender() {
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

bool Session::look_up_time_zone() {
  const auto lookup = look_up_sender();
  if (!lookup) return false;
  const auto& member = lookup->membership;
  situation_.sender_offset =
      users::zone_offset(context(), lookup->person.time_zone,
                         member ? std::optional(member->utc_offset) : std::nullopt);
  return true;
}

std::function<void(const std::string&)> Session::late_reply() {
  return [send = late_message()](const std::string& markup) { send(*reply_with(markup).reply); };
}

std::function<void(const Message&)> Session::late_message() {
  return [&context = context(), sender = sender_, id = situation_.id](Message message) {
    bind_buttons(message, id);
    const std::string reply = to_ephemeral_json(message);
    const auto ignore = [](const ApiOutcome&) {};
    if (!sender.response_url.empty()) {
      context.slack().call_soon(
          {.installation = sender.installation(), .method = kRespond, .url = sender.response_url},
          response_arguments(reply, false), ignore);
    } else if (!sender.channel_id.empty()) {
      context.slack().call_soon({sender.installation(), kPostEphemeral},
                                ephemeral_arguments(sender.channel_id, sender.user_id, reply),
                                ignore);
    }
  };
}

}  // namespace slack::chat
