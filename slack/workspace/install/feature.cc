#include "slack/workspace/install/feature.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/install/oauth_flow.h"
#include "slack/workspace/install/token_keeper.h"

namespace slack::install {
namespace {

// Returns false if a change could not be stored.
bool record_revocation(FeatureContext& context, const Account& bot, const EventCallback& event) {
  TokenStore tokens(context);
  // Slack gives whole seconds. A token that was granted within that second counts as revoked.
  const crdt::WallTime time = event.event_time + std::chrono::microseconds(999'999);
  if (event.event_type == "app_uninstalled") return tokens.uninstall(bot.installation, time);
  const nlohmann::json revoked = child(parse_json(event.event_json).value_or(nullptr), "tokens");
  bool stored = child(revoked, "bot").empty() || tokens.revoke(bot, time);
  const std::string installation = context.installation_of(event.tenant());
  for (const auto& user : child(revoked, "oauth")) {
    if (!user.is_string() || !is_slack_id(user.get<std::string>())) continue;
    stored = tokens.revoke({installation, user.get<std::string>()}, time) && stored;
  }
  return stored;
}

class InstallFeature final : public SlackFeature {
 public:
  explicit InstallFeature(Scopes scopes) : scopes_(std::move(scopes)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "install",
            .initial_rows = 0,  // TokenKeeper scans the store.
            .counters = {{"oauth_grants", "Installations and user consents."},
                         {"oauth_refreshes", "Tokens rotated."}}};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.events = {"app_uninstalled", "tokens_revoked"}, .prefers_oauth = true};
  }

  void start(FeatureContext& context) override {
    flow_.emplace(context, scopes_);
    keeper_.emplace(context);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    const auto with_flow = [this](const OAuthFlow::Step& step) {
      return [this, step](const RouteRequest& request, const Respond& respond) {
        flow_->serve(step, request, respond);
      };
    };
    return {{"GET", kInstallPath, Access::kPublic, "", with_flow(&OAuthFlow::redirect),
             any_parameters({"for", "team"})},
            {"GET", kOAuthCallbackPath, Access::kPublic, "", with_flow(&OAuthFlow::redeem_code),
             any_parameters({"code", "state"})}};
  }

  [[nodiscard]] std::string document_key(const Request& request) const override {
    const Tenant tenant = std::get<EventCallback>(request).tenant();
    const Account bot{tenant.organization_wide || tenant.team.empty() ? tenant.enterprise
                                                                      : tenant.team};
    return is_slack_id(bot.installation) ? bot.key(documents::kSlackToken.prefix) : "";
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string& key) override {
    const bool stored =
        record_revocation(context, *Account::from_key(documents::kSlackToken.prefix, key),
                          std::get<EventCallback>(request));
    return {.overload = stored ? Overload::kNone : Overload::kRetry};
  }

  [[nodiscard]] work::Workers workers() override { return {&*keeper_}; }

  [[nodiscard]] Backlog backlog() const override { return keeper_->backlog(); }

 private:
  Scopes scopes_;
  std::optional<OAuthFlow> flow_;
  std::optional<TokenKeeper> keeper_;
};

}  // namespace

std::unique_ptr<Feature> make_feature(Scopes scopes) {
  return std::make_unique<InstallFeature>(std::move(scopes));
}

}  // namespace slack::install
