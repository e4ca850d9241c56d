#include "slack/incident/feature.h"

#include <utility>

#include "slack/incident/handler.h"
#include "slack/outbound/reply.h"

namespace slack::incident {
namespace {

constexpr std::string_view kBoardAheadText =
    "This peer has not received the change that the board showed you, so nothing was changed. "
    "Please press again in a moment.";

class IncidentFeature final : public Feature {
 public:
  // Operators may give the command any name, and board buttons have no common prefix.
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "incident",
            .commands = {{"", "Track this channel's incident tasks", "add TEXT | done 3 | help"}},
            .action_prefixes = {""},
            .bot_scopes = {"commands", "chat:write"}};
  }

  [[nodiscard]] std::string document_key(const Request& request) const override {
    if (command_in(request)->channel_id.empty()) return {};  // From a modal.
    const auto* press = std::get_if<ButtonPress>(&request);
    if (press != nullptr && (press->command.text.empty() || !decode_seen(press->block_id))) {
      return {};  // Not a board's button.
    }
    return slack::document_key(*command_in(request));
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string& key) override {
    crdt::Edit edit = context.edit(key, request_origin(request)).value();
    const auto* press = std::get_if<ButtonPress>(&request);
    const std::optional<Seen> seen = press ? decode_seen(press->block_id) : std::nullopt;
    // Another peer drew the board, and Slack can show it before this peer has the change.
    if (seen && judge(edit.document(), *seen) == Sight::kAhead) {
      return {.reply = plain_message(kBoardAheadText), .defer = true};
    }
    const ClusterView cluster = context.cluster();
    return run_command(
        *command_in(request),
        {context.now().wall, cluster.letter, cluster.partitioned(), seen ? &*seen : nullptr},
        std::move(edit));
  }
};

}  // namespace

std::unique_ptr<Feature> make_feature() { return std::make_unique<IncidentFeature>(); }

}  // namespace slack::incident
