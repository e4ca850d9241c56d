#include "slack/workspace/persona/feature.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/inbound/slash_command.h"
#include "slack/workspace/persona/follow/follower.h"
#include "slack/workspace/persona/follow/report.h"
#include "slack/workspace/persona/front/api.h"
#include "slack/workspace/persona/front/samples.h"
#include "slack/workspace/persona/front/self_service.h"
#include "slack/workspace/persona/front/status_events.h"
#include "slack/workspace/persona/front/views.h"
#include "slack/workspace/persona/hooks.h"
#include "slack/workspace/persona/model/picture_document.h"
#include "slack/workspace/persona/work/examiner.h"
#include "slack/workspace/users/lookup.h"

namespace slack::persona {
namespace {

struct PersonaParts {
  explicit PersonaParts(FeatureContext& given) : context(given) {}

  FeatureContext& context;
  PersonaStore store{context};
  EmojiCatalog emoji{context};
  Examiner examiner{context, store, emoji};
  Follower follower{context, store};
  Onboarding onboarding{context, store, emoji};
  PersonaApi api{context, store, onboarding};
};

class PersonaFeature final : public SlackFeature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "persona",
            .version = 2,
            .initial_rows = 0,  // Examiner scans the store.
            .counters = {{"persona_requests", "Status changes queued."},
                         {"persona_requests_deferred", "Status changes refused by a full queue."},
                         {"persona_requests_dropped", "Status changes refused by both queues."},
                         {"persona_names_set", "Display names written."},
                         {"persona_photos_set", "Profile photos written."},
                         {"persona_refusals", "Profile calls that Slack refused for good."},
                         {"persona_sweep_repairs", "Missed profile changes that the sweep found."}},
            .hooks = persona_hooks()};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.commands = {{"/persona", "Match your name and picture to your status",
                          "add | pause | help"}},
            .action_prefixes = {kActionPrefix},
            .events = {"user_change"},
            .bot_scopes = {"commands", "chat:write", "users:read", "files:read", "emoji:read"},
            .user_scopes = {"users.profile:read", "users.profile:write"},
            .samples = persona_samples(),
            .prefers_oauth = true};
  }

  void start(FeatureContext& context) override { parts_.emplace(context); }

  [[nodiscard]] std::vector<Route> routes() override {
    std::vector<Route> routes = PersonaApi::routes([this]() -> PersonaApi& { return parts_->api; });
    const auto report = [this](const RouteRequest&) {
      return follow_response(read_follow_report(parts_->context));
    };
    routes.push_back(
        {"GET", kFollowRoute, Access::kReader, "The state of the followed users.json", report});
    return routes;
  }

  [[nodiscard]] std::string document_key(const Request& request) const override {
    const SlashCommand* command = command_in(request);
    const auto* event = std::get_if<EventCallback>(&request);
    const Account account{
        parts_->context.installation_of(event ? event->tenant() : command->tenant()),
        event ? changed_user(*event) : command->user_id};
    const bool valid =
        is_slack_id(account.installation) && is_slack_id(account.user) && account != account.bot();
    return valid ? account.key(documents::kPersonas.prefix) : "";
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string& key) override {
    const Account account = *Account::from_key(documents::kPersonas.prefix, key);
    const auto* event = std::get_if<EventCallback>(&request);
    if (event == nullptr) return serve_user(context, account, request);
    const nlohmann::json change = parse_json(event->event_json).value_or(nullptr);
    const nlohmann::json& user = child(change, "user");
    const bool stored = users::record_user_event(context, account.installation, user) &&
                        (!is_slack_id(string_at(user, "id")) ||
                         oncall::store_deactivation(context, string_at(user, "id"),
                                                    true_at(user, "deleted"), event->event_time));
    if (!stored) return {.overload = Overload::kRetry};
    return {.overload = record_user_change(context, parts_->store, account, *event, change)};
  }

  [[nodiscard]] work::Workers workers() override {
    return {&parts_->examiner, &parts_->follower, &parts_->onboarding, &parts_->emoji};
  }

  [[nodiscard]] Backlog backlog() const override {
    Backlog backlog = parts_->examiner.backlog();
    backlog.gauges = follow_gauges(read_follow_report(parts_->context));
    return backlog;
  }

 private:
  std::optional<PersonaParts> parts_;
};

}  // namespace

std::unique_ptr<Feature> make_feature() { return std::make_unique<PersonaFeature>(); }

}  // namespace slack::persona
