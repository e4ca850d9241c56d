// Bodies of any monitor, forms, and what is shown of those that cannot be read.
#include "tests/slack/features/alerts/event_laws.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(monitors) { CHECK(tests::broken_delivery_law("generic", bytes).empty()); }
