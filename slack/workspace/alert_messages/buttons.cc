#include "slack/workspace/alert_messages/buttons.h"

#include <algorithm>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/alert/commands.h"
#include "slack/domain/alert/model/present_config.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/admission.h"
#include "slack/workspace/alert_messages/view.h"
#include "slack/workspace/feature/pending.h"
#include "slack/workspace/outbound/block_limits.h"
#include "slack/workspace/users/lookup.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::alert_messages {
namespace {

constexpr std::size_t kIncidentsOffered = 5;
constexpr std::size_t kOfferedTitleCharsMax = 60;

struct VisibleIncident {
  ChannelId id;
  crdt::WallTime declared_at;
  std::string title;  // Markup.
};

std::optional<VisibleIncident> find_visible(FeatureContext& context, const Caller& caller,
                                            const ChannelId& id) {
  const auto document = context.copy_of(id.incident_key());
  const auto notices = context.copy_of(id.notice_key());
  if (!document || !notices) return std::nullopt;
  const Incident incident = read_incident(*document, id);
  if (incident.merged_into ||
      !is_visible_to(caller, privacy_of(*document, incident, *notices),
                     incident.channel.value_or(id).installation,
                     join_names(audience_of(*document, incident, *notices)), context.settings())) {
    return std::nullopt;
  }
  return VisibleIncident{id, incident.declared_at, std::string(incident.title.value())};
}

// Returns the alerts that the message showed, that have not changed since, and that the caller may
// see.
std::vector<alerts::AlertRecord> pressed_alerts(FeatureContext& context,
                                                const alerts::Moment& moment, const Caller& caller,
                                                const std::string& key, const AlertPress& press) {
  const auto document = context.copy_of(key);
  if (!document) return {};
  std::set<std::string> ids;
  for (const PostedMessage& message : read_ledger(*document)) {
    if (message.topic == press.topic) ids.insert(message.members.begin(), message.members.end());
  }
  std::vector<alerts::AlertRecord> records;
  std::map<Home, bool> visible;
  for (const std::string& id : ids) {
    auto record = alerts::load_record(context, alerts::record_key(id));
    if (!record || !record->details || record->details->is_private) continue;
    const alerts::Routing routing = routing_of(*record, moment.around().config);
    if (!press.has(stamp_of(*record, routing.severity))) continue;
    const Home& home = moment.incident(record->current().incident).id;
    if (!visible.contains(home))
      visible[home] = home.is_service() || find_visible(context, caller, home.as_incident());
    if (visible[home]) records.push_back(*std::move(record));
  }
  return records;
}

// A refusal offers other answers to the same alerts.
Message message_of_reply(const alerts::AlertReply& reply, AlertPress press) {
  ReplyBuilder out;
  out.line(reply.text);
  if (!reply.is_refused) out.offer(reply.offers);
  Message message = to_message(out.finish());
  if (!reply.is_refused || reply.offers.empty()) return message;
  Block choices{BlockKind::kActions, ""};
  for (const Offer& offer : reply.offers) {
    press.command = std::get<RunText>(offer.press.action).text;
    choices.buttons.push_back({.label = escaped(offer.label, kButtonCharsMax),
                               .value = press.encode(),
                               .action_prefix = kAlertActionPrefix});
  }
  message.blocks.push_back(std::move(choices));
  return message;
}

class AlertButtonFeature final : public SlackFeature {
 public:
  AlertButtonFeature(ListIncidents open_incidents, std::shared_ptr<alerts::PageDirectory> pages)
      : open_incidents_(std::move(open_incidents)), pages_(std::move(pages)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "alert_buttons", .is_announced = false};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.action_prefixes = {kAlertActionPrefix}, .bot_scopes = {"users:read"}};
  }

  [[nodiscard]] std::string document_key(const Request& request) const override {
    const auto* press = std::get_if<ButtonPress>(&request);
    const bool fits = press != nullptr && !press->command.channel_id.empty();
    return fits ? ledger_key(press->command.channel_id) : "";
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string& key) override {
    const SlashCommand& sender = std::get<ButtonPress>(request).command;
    const auto press = AlertPress::decode(sender.text);
    if (!press) return {};
    const auto caller = identify(context, sender);
    if (!caller) return defer_reply();
    const alerts::AlertConfig* config = alerts::latest_config(context);
    if (config == nullptr) return reply_with(std::string(alerts::kAlertNotStored));
    alerts::Moment moment(context, *config, future_times_);
    if (caller->guest || !moment.setup().admits(sender.user_id))
      return reply_with("Only full members of this workspace can answer alerts here.");
    const auto records = pressed_alerts(context, moment, *caller, key, *press);
    if (records.empty()) {
      return reply_with(
          "Nothing was done. The alert has ended or changed since the message showed it, or is in "
          "an incident that you may not see.");
    }
    if (press->command == kChooseIncident) return offer_incidents(context, *caller, *press);
    const auto find = [&](std::string_view name) {
      const auto id = ChannelId::from_name(name);
      return id && find_visible(context, *caller, moment.incident(id->name()).id.as_incident())
                 ? id
                 : std::nullopt;
    };
    const alerts::AlertRequest asked{context, settings_of(context), sender.user_id, sender.id,
                                     sender.tenant()};
    alerts::AlertReply reply = run_alert_command(asked, moment, records, press->command, find);
    if (const std::size_t left = press->stamps.size() / kStampBytes - records.size(); left > 0)
      reply.text += " This leaves out " + count_of(left, "alert") + " that changed meanwhile.";
    if (is_answer(parse_answer(asked, press->command)))
      add_still_ringing(reply, context, *pages_, sender.user_id);
    Outcome outcome{.reply = message_of_reply(reply, *press)};
    outcome.verb = "alert";
    return outcome;
  }

 private:
  // Returns nothing while Slack is being asked. Without its answer, what is stored decides.
  std::optional<Caller> identify(FeatureContext& context, const SlashCommand& sender) {
    std::optional<users::Membership> member;
    if (context.slack().calls_slack()) {
      const crdt::Instant now = context.now().steady;
      const auto& slot = senders_.get(sender.id, now, [&](const auto& deliver) {
        users::lookup(context, {sender.installation(), sender.user_id}, deliver);
      });
      if (slot.waiting(now)) return std::nullopt;
      if (slot.result) member = slot.result->membership;
    }
    const auto stored = oncall::admit_user(context, sender.user_id);
    return Caller{Role::kResponder,
                  sender.user_id,
                  sender.user_id,
                  sender.team_id,
                  sender.enterprise_id,
                  !stored || (member ? member->is_outsider(sender.tenant()) : stored->guest)};
  }

  Outcome offer_incidents(FeatureContext& context, const Caller& caller, AlertPress press) const {
    std::vector<VisibleIncident> open;
    for (const ChannelId& id : open_incidents_()) {
      if (auto found = find_visible(context, caller, id)) open.push_back(*std::move(found));
    }
    if (open.empty()) return reply_with("There is no open incident that you may see.");
    std::ranges::stable_sort(open, std::greater(), &VisibleIncident::declared_at);
    Outcome outcome = reply_with("Attach it to which incident?");
    Block choices{BlockKind::kActions, ""};
    for (std::size_t i = 0; i < std::min(open.size(), kIncidentsOffered); ++i) {
      press.command = crdt::concat(kChooseIncident, " ", open[i].id.name());
      const std::string title = plain_text(excerpt(open[i].title, kOfferedTitleCharsMax));
      choices.buttons.push_back(
          {.label = escaped(title.empty() ? "Incident" : title, kButtonCharsMax),
           .value = press.encode(),
           .action_prefix = kAlertActionPrefix});
    }
    if (outcome.reply) outcome.reply->blocks.push_back(std::move(choices));
    return outcome;
  }

  ListIncidents open_incidents_;
  std::shared_ptr<alerts::PageDirectory> pages_;
  alerts::FutureTimes future_times_;
  Pending<users::LookupResult> senders_;
};

}  // namespace

std::unique_ptr<Feature> make_button_feature(ListIncidents open_incidents,
                                             std::shared_ptr<alerts::PageDirectory> pages) {
  return std::make_unique<AlertButtonFeature>(std::move(open_incidents), std::move(pages));
}

}  // namespace slack::alert_messages
