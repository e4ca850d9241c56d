#include "slack/workspace/persona/hooks.h"

#include "slack/base/json/value_reader.h"
#include "slack/runtime/feature/settings.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/workspace/persona/follow/report.h"
#include "slack/workspace/persona/follow/source.h"
#include "slack/workspace/persona/model/settings.h"

namespace slack::persona {
namespace {

void load_persona_section(ValueReader& root, ConfigServices&, AppSettings& app) {
  ValueReader section = root.object("personas");
  PersonaSettings& personas = app.of<PersonaSettings>();
  personas.queue_size = section.number_or("queue_size", personas.queue_size, 1, 100'000);
  personas.dead_letter_size =
      section.number_or("dead_letter_size", personas.dead_letter_size, 0, 100'000);
  personas.sweep_every = section.seconds_or("sweep_seconds", personas.sweep_every, 1, 604'800);
  personas.allow_private_addresses = section.flag_or("allow_private_addresses", false);
  section.refuse_unknown();
}

template <auto Member>
void adopt_persona_setting(AppSettings& running, const AppSettings& loaded) {
  running.of<PersonaSettings>().*Member = loaded.of<PersonaSettings>().*Member;
}

}  // namespace

Hooks persona_hooks() {
  const ConfigSection section{
      "personas",
      load_persona_section,
      {{"personas.queue_size", adopt_persona_setting<&PersonaSettings::queue_size>},
       {"personas.dead_letter_size", adopt_persona_setting<&PersonaSettings::dead_letter_size>},
       {"personas.sweep_seconds", adopt_persona_setting<&PersonaSettings::sweep_every>},
       {"personas.allow_private_addresses"}}};
  return {.shared_keys = {{.key = kFollowKey,
                           .validate = validate_single<read_follow_source>,
                           .read = read_follow_source,
                           .section = "personas"}},
          .config_sections = {section},
          .health_checks = {{kFollowRoute, check_followed_file}}};
}

}  // namespace slack::persona
