// The one grammar for durations.
#include "crdt/base/duration.h"

#include <gtest/gtest.h>

#include "tests/support/property.h"

namespace crdt {
namespace {

using namespace std::chrono_literals;

TEST(Duration, IsReadAsPeopleWriteIt) {
  const std::pair<const char*, std::chrono::milliseconds> cases[] = {
      {"0", 0ms},
      {"500ms", 500ms},
      {"1m", 1min},
      {"1 MIN", 1min},
      {"90s", 90s},
      {"1h30m", 90min},
      {" 1 hr 5 mins", 65min},
      {"2 Weeks", 14 * 24h},
      {"7d", 7 * 24h},
      {"1s 1 milli", 1001ms},
      {"4294967295w4294967295w", kDurationMax}};
  for (const auto& [text, duration] : cases) EXPECT_EQ(parse_duration(text), duration) << text;
  for (const char* text :
       {"", "5", "m", "-1s", "+1s", "1.5h", "1h30", "2 20m", "6mo", "4294967296s"})
    EXPECT_EQ(parse_duration(text), std::nullopt) << text;
}

TEST(Duration, CanBeRequiredToBeWhole) {
  EXPECT_EQ(parse_whole<std::chrono::minutes>("120s"), 2min);
  EXPECT_EQ(parse_whole<std::chrono::minutes>("90s"), std::nullopt);
}

TEST(Duration, TheCompactFormIsReadBackExactly) {
  EXPECT_EQ(compact_duration(8 * 24h + 90s), "8d1m30s");
  const auto law = [](std::uint32_t count) {
    const std::chrono::seconds duration(count);
    RC_ASSERT(parse_duration(compact_duration(duration)) == std::chrono::milliseconds(duration));
  };
  EXPECT_EQ(tests::counterexample(1000, law), "");
}

}  // namespace
}  // namespace crdt
