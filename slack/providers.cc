// The paging providers of this release. To add one, include its header and list it here.
#include <algorithm>
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/alerts/mail/settings.h"
#include "slack/features/paging/providers/email.h"
#include "slack/features/paging/providers/ntfy.h"
#include "slack/features/paging/providers/pagerduty.h"
#include "slack/features/paging/providers/pushover.h"
#include "slack/features/paging/providers/rooms.h"
#include "slack/features/paging/providers/telegram.h"
#include "slack/features/paging/providers/twilio.h"
#include "slack/features/paging/providers/webhook.h"
#include "slack/workspace/direct_pages/provider.h"

namespace slack {

const std::vector<oncall::Provider>& oncall::providers() {
  // clang-format off
  static const std::vector<Provider> kProviders{
      direct_pages::provider(),
      paging::ntfy_provider(),
      paging::pushover_provider(),
      paging::email_provider(),
      paging::sms_provider(),
      paging::voice_provider(),
      paging::webhook_provider(),
      paging::pagerduty_provider(),
      paging::telegram_provider(),
      paging::teams_provider(),
      paging::mattermost_provider(),
      paging::discord_provider(),
      paging::google_chat_provider(),
  };
  // clang-format on
  return kProviders;
}

std::vector<const ConfigSection*> oncall::provider_sections() {
  std::vector<const ConfigSection*> sections;
  for (const Provider& provider : providers()) {
    for (const ConfigSection* section : {provider.section, provider.alternative}) {
      if (section != nullptr && !std::ranges::contains(sections, section))
        sections.push_back(section);
    }
  }
  sections.push_back(alerts::mailbox_section());
  return sections;
}

}  // namespace slack
