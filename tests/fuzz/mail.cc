// E-mail messages with their HTML, the answers of an IMAP server, and any server's refusal.
#include "slack/features/alerts/mail/responses.h"
#include "tests/slack/features/alerts/event_laws.h"
#include "tests/slack/runtime/feature/refusal_laws.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(mail) {
  CHECK(tests::broken_delivery_law("email", bytes).empty());
  CHECK(tests::broken_refusal_law(bytes).empty());
  const auto found = slack::alerts::search_results(bytes);
  CHECK(!found || std::ranges::is_sorted(*found));
  CHECK(!slack::alerts::selected_folder(bytes) || bytes.size() > 30);
  CHECK(slack::alerts::personal_prefix(bytes).find_first_of("\"\\%\r\n") == std::string::npos);
  CHECK(!slack::alerts::lacks_capability(bytes, "MOVE") || bytes.size() > 12);
}
