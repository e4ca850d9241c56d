// The answers of trackers, and users' text on its way into a ticket.
#include "tests/slack/features/tickets/ticket_laws.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(tickets) {
  CHECK(tests::broken_answer_law(std::string(bytes)).empty());
  CHECK(tests::broken_redirect_law(std::string(bytes)).empty());
  CHECK(tests::broken_text_law(std::string(bytes.substr(0, 2'000))).empty());
}
