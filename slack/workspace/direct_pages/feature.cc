#include "slack/workspace/direct_pages/feature.h"

#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/setup.h"
#include "slack/workspace/direct_pages/provider.h"
#include "slack/workspace/view/respond.h"

namespace slack::direct_pages {
namespace {

constexpr std::size_t kAnswerCharsMax = 300;

class DirectPageFeature final : public SlackFeature {
 public:
  explicit DirectPageFeature(Acknowledge acknowledge) : acknowledge_(acknowledge) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "direct_pages", .is_announced = false};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.action_prefixes = {kAcknowledgeAction}, .bot_scopes = {"chat:write"}};
  }

  [[nodiscard]] std::string document_key(const Request& request) const override {
    const auto* press = std::get_if<ButtonPress>(&request);
    return press == nullptr ? "" : oncall::person_key(press->command.user_id);
  }

  [[nodiscard]] Outcome handle(FeatureContext& context, const Request& request,
                               const std::string&) override {
    const SlashCommand& press = std::get<ButtonPress>(request).command;
    Outcome outcome = incident::reply_with(
        incident::escaped(acknowledge_(context, press.text, press.user_id), kAnswerCharsMax));
    outcome.verb = "ack";
    return outcome;
  }

 private:
  Acknowledge acknowledge_;
};

}  // namespace

std::unique_ptr<Feature> make_feature(Acknowledge acknowledge) {
  return std::make_unique<DirectPageFeature>(acknowledge);
}

}  // namespace slack::direct_pages
