#include "slack/workspace/persona/hooks.h"

#include "slack/runtime/feature/settings_table.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/workspace/persona/follow/report.h"
#include "slack/workspace/persona/follow/source.h"
#include "slack/workspace/persona/model/settings.h"

namespace slack::persona {

Hooks persona_hooks() {
  using namespace setting;
  static const ConfigSection kSection{
      .name = "personas",
      .settings = {number("queue_size", &PersonaSettings::queue_size, 1, 100'000, kSharedAlone),
                   number("dead_letter_size", &PersonaSettings::dead_letter_size, 0, 100'000,
                          kSharedAlone),
                   number("sweep_seconds", &PersonaSettings::sweep_every, 1, 604'800, kSharedAlone),
                   flag("allow_private_addresses", &PersonaSettings::allow_private_addresses)},
      .mixes = true};
  return {.shared_keys = {{.key = kFollowKey,
                           .validate = validate_single<read_follow_source>,
                           .read = read_follow_source,
                           .section = "personas"}},
          .config_sections = {&kSection},
          .health_checks = {{kFollowRoute, check_followed_file}}};
}

}  // namespace slack::persona
