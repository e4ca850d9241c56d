// E-mail messages with their HTML, and the answers of an IMAP server.
#include "slack/features/alerts/mail/folder.h"
#include "tests/slack/features/alerts/event_laws.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(mail) {
  CHECK(tests::broken_delivery_law("email", bytes).empty());
  const auto found = slack::alerts::search_results(bytes);
  CHECK(!found || std::ranges::is_sorted(*found));
  CHECK(!slack::alerts::status_item(bytes, "MESSAGES") || bytes.size() > 9);
}
