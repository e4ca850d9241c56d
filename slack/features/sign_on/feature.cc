#include "slack/features/sign_on/feature.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/admission.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/features/sign_on/find_user.h"
#include "slack/features/sign_on/oidc_flow.h"
#include "slack/runtime/feature/settings_table.h"
#include "slack/runtime/feature/web_page.h"

namespace slack::sign_on {
namespace {

constexpr std::string_view kOperatorLinkPath = "/api/v1/sign-ins";

void check_oidc(ValueReader& section, ConfigServices&, OidcSettings& oidc) {
  if (oidc.issuer.contains('?') || oidc.issuer.contains("/.well-known/")) {
    section.fail("url", "expected the issuer, without /.well-known and without a query");
  }
  if (oidc.client_id.empty()) section.fail("client_id", "is missing");
  if (oidc.email_claim != "email" && !oidc.trust_email)
    section.fail("email_claim", "needs trust_email, because providers verify only the claim email");
}

crdt::Result<void> check_oidc_secret(const std::string& secret) {
  if (escape_control(secret) != secret) return crdt::Error("expected one line");
  return {};
}

Hooks sign_on_hooks() {
  using namespace setting;
  static const ConfigSection kSection{
      "oidc",
      {web_url(&OidcSettings::issuer, kShared | kRequired), flag("allow_http", {}, kShared),
       text("client_id", &OidcSettings::client_id, kShared),
       secret("client_secret", &OidcSettings::client_secret, kShared | kRequired,
              {check_oidc_secret}),
       text("user_claim", &OidcSettings::user_claim, kShared),
       text("email_claim", &OidcSettings::email_claim, kShared),
       flag("trust_email", &OidcSettings::trust_email, kShared),
       list("sites", &OidcSettings::sites, kSharedAlone)},
      if_present(check_oidc)};
  return {.config_sections = {&kSection}, .requests_max = OidcFlow::kRequestsMax};
}

RouteResponse serve_operator_link(FeatureContext& context, const RouteRequest& request) {
  const std::string typed(
      trim_typed(string_at(parse_json(request.body).value_or(nullptr), "user")));
  if (typed.empty())
    return error_response(
        400, R"(the body needs a "user": a handle, a Slack id, a name or an e-mail address)");
  const auto user = find_known_user(context, typed);
  if (!user) return error_response(404, user.error().message);
  const auto caller = oncall::admit_user(context, *user);
  if (!caller) return error_response(422, caller.error().message);
  const auto url = oncall::create_link_to_pass_on(context, *caller);
  if (!url) return error_response(503, url.error().message);
  request.audit({"signin.link", subject_of(*caller)});
  return json_response({{"url", *url},
                        {"user", {{"id", *user}, {"name", caller->name}, {"guest", caller->guest}}},
                        {"expires_at", timestamp_text(context.slack_time() + kLinkLifetime)}},
                       201);
}

class SignOnFeature final : public Feature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "sign_on", .hooks = sign_on_hooks()};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    flow_.emplace(context);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    return {
        {"POST", kOperatorLinkPath, Access::kOperator, "Create a sign-in link: {user}",
         [this](const RouteRequest& request) { return serve_operator_link(*context_, request); }},
        {"GET", kOidcStartPath, Access::kOpen, "Start single sign-on", with_flow(&OidcFlow::start),
         any_parameters()},
        {"GET", kOidcCallbackPath, Access::kOpen, "Finish single sign-on",
         with_flow(&OidcFlow::finish), any_parameters({"state", "code", "iss", "error"})}};
  }

 private:
  RouteHandler with_flow(const HandlerOf<OidcFlow&, const RouteRequest&>& serve) {
    return [this, serve](const RouteRequest& request, const Respond& respond) {
      if (!context_->settings().of<OidcSettings>().issuer.empty())
        return serve(*flow_, request, respond);
      respond(web_page(404, "Single sign-on is not set up", "An operator must configure oidc."));
    };
  }

  FeatureContext* context_ = nullptr;
  std::optional<OidcFlow> flow_;
};

}  // namespace

std::unique_ptr<Feature> make_feature() { return std::make_unique<SignOnFeature>(); }

}  // namespace slack::sign_on
