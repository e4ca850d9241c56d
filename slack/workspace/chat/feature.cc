#include "slack/workspace/chat/feature.h"

#include <optional>
#include <utility>

#include "slack/domain/incident/hooks.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/merge_repairs.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/work/after_start.h"
#include "slack/workspace/chat/archiver.h"
#include "slack/workspace/chat/board/feature.h"
#include "slack/workspace/chat/front/commands.h"
#include "slack/workspace/chat/front/interactions.h"
#include "slack/workspace/chat/front/mentions.h"
#include "slack/workspace/chat/front/message_events.h"
#include "slack/workspace/chat/front/routing.h"
#include "slack/workspace/chat/notify/feature.h"
#include "slack/workspace/view/message.h"

namespace slack::chat {
namespace {

class IncidentFeature final : public SlackFeature {
 public:
  explicit IncidentFeature(std::shared_ptr<Shared> shared) : shared_(std::move(shared)) {}

  // Operators may give the command any name, and board buttons have no common prefix.
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "incident",
            .version = 3,
            .initial_rows = 10'000,  // As for boards.
            .hooks = incident_hooks()};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {
        .commands = {{"", "Run this channel's incident", "declare TITLE | add TEXT | help"}},
        .action_prefixes = {""},
        .shortcuts = {{kAddTaskShortcut, "Add as task", "Make this message an incident task"},
                      {kTimelineShortcut, "Add to timeline", "Put this message on the timeline"},
                      {kDeclareShortcut, "Declare an incident", "Open an incident in a new channel",
                       false}},
        .events = {"app_home_opened", "app_mention", "channel_archive", "channel_deleted",
                   "channel_id_changed", "channel_unarchive", "group_archive", "group_deleted",
                   "group_unarchive", "member_left_channel", "member_joined_channel",
                   "message.channels", "message.groups", "message.im", "pin_added", "pin_removed",
                   "reaction_added", "reaction_removed"},
        .bot_scopes = {"app_mentions:read", "channels:history", "channels:read", "chat:write",
                       "commands", "files:write", "groups:history", "groups:read", "im:history",
                       "im:write", "pins:read", "reactions:read", "users:read"}};
  }

  void start(FeatureContext& context) override {
    services_ = std::make_unique<Services>(context, *shared_);
    repairs_.emplace(context, "incident", work::Workers{&merges_.emplace(context)});
  }

  // This feature runs on every peer, with and without Slack.
  [[nodiscard]] work::Workers workers() override { return {&repairs_.value()}; }

  [[nodiscard]] std::string document_key(const Request& request) const override {
    const auto id = incident_for(request);
    return id ? id->incident_key() : "";
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string& key) override {
    Outcome outcome = run(context, request, key);
    if (outcome.reply) bind_buttons(*outcome.reply, ChannelId::from_key(key).value());
    return outcome;
  }

 private:
  Outcome run(FeatureContext& context, const Request& request, const std::string& key) {
    if (const auto* command = std::get_if<SlashCommand>(&request)) {
      prepare_channel(context, *command, key);
      Session session(*services_, *command, key);
      return run_text(session, command->text, Source::kSlashCommand);
    }
    if (const auto* callback = std::get_if<EventCallback>(&request)) {
      const ChannelEvent event = read_channel_event(*callback).value();
      if (event.type == "app_mention") prepare_channel(context, event.sender, key);
      Session session(*services_, event.sender, key);
      return handle_event(session, event);
    }
    const Interaction interaction = read_interaction(request).value();
    Session session(*services_, interaction.sender, key);
    if (interaction.number > 0 && interaction.number != session.situation().id.number())
      return wait_for_incident(request);
    if (const auto* button = std::get_if<ButtonPress>(&request))
      return handle_press(session, *button, *interaction.press);
    if (const auto* shortcut = std::get_if<Shortcut>(&request)) {
      if (!shortcut->command.channel_id.empty()) mark_group_dm(context, shortcut->command, key);
      return handle_shortcut(session, *shortcut);
    }
    return handle_submission(session, std::get<ViewSubmission>(request));
  }

  [[nodiscard]] std::optional<ChannelId> incident_for(const Request& request) const {
    if (const auto* command = std::get_if<SlashCommand>(&request)) {
      return IncidentRouter(*services_, *command).for_text(command->text, Source::kSlashCommand);
    }
    if (const auto* callback = std::get_if<EventCallback>(&request)) {
      const auto event = read_channel_event(*callback);
      return event ? std::optional(incident_for(*event)) : std::nullopt;
    }
    const auto interaction = read_interaction(request);
    if (!interaction) return std::nullopt;
    const SlashCommand& sender = interaction->sender;
    // A request without a channel can only declare an incident in a new one.
    if (sender.channel_id.empty()) return ChannelId::placeholder(sender.installation(), sender.id);
    const IncidentRouter router(*services_, sender);
    if (interaction->number > 0) return router.numbered(interaction->number);
    if (const auto* shortcut = std::get_if<Shortcut>(&request))
      return router.for_message(shortcut->message.ts);
    if (!interaction->press) return router.for_declaration();
    return router.for_text(std::get<RunText>(interaction->press->action).text,
                           Source::kSlashCommand);
  }

  [[nodiscard]] ChannelId incident_for(const ChannelEvent& event) const {
    const SlashCommand& sender = event.sender;
    if (sender.channel_id.empty()) return ChannelId::placeholder(sender.installation(), sender.id);
    const IncidentRouter router(*services_, sender);
    if (event.type != "app_mention") return router.for_message(message_ts_in(event));
    return router.for_text(command_text_in(event).value_or(""), source_of(event));
  }

  // Only commands create links. Other requests can come from outsiders in a shared channel.
  static void prepare_channel(FeatureContext& context, const SlashCommand& sender,
                              const std::string& key) {
    claim_channel(context, sender.tenant(), sender.channel_id);
    mark_group_dm(context, sender, key);
  }

  // A group DM's id looks like a channel's.
  static void mark_group_dm(FeatureContext& context, const SlashCommand& sender,
                            const std::string& key) {
    if (!sender.channel_name.starts_with("mpdm-")) return;
    context.update(key, sender.signed_at, [](crdt::Edit& edit) {
      if (edit.document().at(kDirectPath).empty()) edit.write(kDirectPath, "");
    });
  }

  std::shared_ptr<Shared> shared_;
  std::unique_ptr<Services> services_;
  std::optional<MergeRepairs> merges_;
  std::optional<work::AfterStart> repairs_;
};

}  // namespace

OpenIncidents add_features(Features& features, StatsSource* stats,
                           std::shared_ptr<alerts::PageDirectory> pages) {
  const auto shared = std::make_shared<Shared>();
  shared->stats = stats;
  shared->pages = std::move(pages);
  features.push_back(std::make_unique<IncidentFeature>(shared));
  features.push_back(make_board_feature());
  features.push_back(make_notice_feature(shared));
  features.push_back(make_archiver());
  return [shared] {
    std::vector<ChannelId> open;
    for (const auto& [id, entry] : shared->directory.entries()) {
      if (entry.open) open.push_back(id);
    }
    return open;
  };
}

std::unique_ptr<SlackFeature> make_feature() {
  return std::make_unique<IncidentFeature>(std::make_shared<Shared>());
}

}  // namespace slack::chat
