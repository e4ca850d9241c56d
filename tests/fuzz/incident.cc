// Incident settings, button values, modal input and event records.
#include <nlohmann/json.hpp>

#include "slack/domain/incident/change/press.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/settings/fields.h"
#include "slack/domain/incident/settings/playbook.h"
#include "slack/domain/incident/settings/reviews.h"
#include "slack/workspace/view/forms.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(incident) {
  using namespace slack::incident;
  const auto settings = slack::parse_input(bytes, read_settings);
  CHECK(settings || settings.error().message.starts_with('$'));
  const auto reviews = slack::parse_input(bytes, read_review_settings);
  CHECK(!reviews || reviews->postmortem_after <= kPostmortemDelayMax);
  const auto playbook = slack::parse_input(bytes, read_playbook);
  CHECK(!playbook || playbook->tasks.size() <= kPlaybookTasksMax);
  if (playbook) {
    const IncidentTraits traits{.service = "shop", .labels = {{"region", std::string(bytes)}}};
    for (const PresetTask& task : playbook->tasks)
      CHECK(!fill_text(task.pattern, traits, Settings::standard()).contains('<'));
    const std::string call = fill_address(playbook->call, traits, Settings::standard());
    CHECK(call.empty() || call.starts_with("http"));
  }
  if (const auto fields = slack::parse_input(bytes, read_fields)) {
    for (const LabelField& field : *fields) {
      CHECK(objection_to_label(field.name).empty());
      for (const std::string& choice : field.choices)
        CHECK(checked_label_value(*fields, field.name, choice).value() == choice);
    }
  }
  if (const auto press = decode_press(bytes)) CHECK(decode_press(encode(*press)) == press);
  const FormState state = decode_form_state(bytes).value_or(FormState{});
  const auto view =
      draw_form(state, read_form_values(bytes), settings ? *settings : Settings::standard());
  CHECK(view["blocks"].is_array());
  if (const auto activity = decode_activity(bytes)) {
    CHECK(decode_activity(activity_record("channel/T1/C1", *activity).value).value() == *activity);
    CHECK(Narrator{Settings::standard()}.deeds(*activity).size() <= activity->events.size());
  }
}
