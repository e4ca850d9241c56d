// The parser of `/ir` commands.
#include "tests/slack/domain/incident/grammar/parse_laws.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(command) { CHECK(tests::broken_parse_law(bytes).empty()); }
