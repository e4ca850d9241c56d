// Incident settings, button values, modal input and event records.
#include <nlohmann/json.hpp>

#include "slack/domain/incident/change/press.h"
#include "slack/domain/incident/render/narrate.h"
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
