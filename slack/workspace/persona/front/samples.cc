#include "slack/workspace/persona/front/samples.h"

#include <nlohmann/json.hpp>

#include "slack/workspace/persona/front/pair_form.h"
#include "slack/workspace/persona/front/views.h"
#include "slack/workspace/persona/input/fields.h"

namespace slack::persona {
namespace {

User sample_user() {
  User user;
  user.mode = Mode::kActive;
  for (std::size_t i = 0; i < kPairsMax; ++i)
    user.pairs[":sample_" + std::to_string(i) + ':'].name = sample_text(kNameCharsMax);
  return user;
}

nlohmann::json sample_list_message(FeatureContext& context) {
  const User user = sample_user();
  const nlohmann::json reply = list_message(Overview(context, {"T0", "U0"}, user));
  return {{"blocks", reply.at("blocks")}};
}

nlohmann::json sample_list_modal(FeatureContext& context) {
  const User user = sample_user();
  return list_modal(Overview(context, {"T0", "U0"}, user), "", "Saved.");
}

}  // namespace

std::vector<SlackSample> persona_samples() {
  return {{"persona list", sample_list_message},
          {"persona view", sample_list_modal},
          {"persona form", [](FeatureContext&) { return pair_form(sample_user(), ":sample_0:"); }}};
}

}  // namespace slack::persona
