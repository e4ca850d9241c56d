// The parser of `/ir` commands.
#include "tests/fuzz/target.h"
#include "tests/slack/domain/incident/grammar/parse_laws.h"

FUZZ_TARGET(command) { CHECK(tests::broken_parse_law(bytes).empty()); }
