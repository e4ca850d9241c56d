#include "slack/workspace/direct_pages/feature.h"

#include "slack/domain/oncall/latest_change.h"
#include "slack/domain/oncall/setup.h"
#include "slack/workspace/direct_pages/provider.h"
#include "slack/workspace/view/respond.h"

namespace slack::direct_pages {
namespace {

class DirectPageFeature final : public SlackFeature {
 public:
  explicit DirectPageFeature(std::shared_ptr<const alerts::PageDirectory> pages)
      : pages_(std::move(pages)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "direct_pages", .is_announced = false};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.action_prefixes = {kAcknowledgeAction},
            .bot_scopes = {"chat:write"},
            .samples = {sample_of_page()}};
  }

  [[nodiscard]] std::string document_key(const Request& request) const override {
    const auto* press = std::get_if<ButtonPress>(&request);
    return press == nullptr ? "" : oncall::person_key(press->command.user_id);
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string&) override {
    const SlashCommand& press = std::get<ButtonPress>(request).command;
    const RequestOrigin origin{press.id, press.user_id, press.signed_at};
    const std::uint64_t head = context.log_head();
    Outcome outcome = incident::reply_with(pages_->press(press.text, origin));
    if (context.log_head() != head)
      oncall::store_latest_change(context, origin, oncall::LatestChange::Kind::kAnswer);
    outcome.verb = "ack";
    return outcome;
  }

 private:
  std::shared_ptr<const alerts::PageDirectory> pages_;
};

}  // namespace

std::unique_ptr<Feature> make_feature(std::shared_ptr<const alerts::PageDirectory> pages) {
  return std::make_unique<DirectPageFeature>(std::move(pages));
}

}  // namespace slack::direct_pages
