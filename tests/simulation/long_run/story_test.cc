// The text of a story.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "simulation/long_run/story/draw_story.h"

namespace simulation::long_run {
namespace {

TEST(StoryText, EveryDrawnStoryReadsBackAsItself) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Story story = draw_story(seed, 24h * 10);
    const auto read = parse_story(to_text(story));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_TRUE(*read == story) << "seed " << seed;
  }
}

TEST(StoryText, TakesOrdinaryVariations) {
  const auto story = parse_story(
      "\xEF\xBB\xBFlength: 2 Hours\r\nsenders: {mon: {format: Generic}}\r\n"
      "problems: {Disk: {sender: mon}}\r\nevents:\r\n"
      "  - {at: 1h, do: RECOVER, what: Disk, via: Lost}\r\n  - {at: 5m, do: break, what: Disk "
      "}\r\n");
  ASSERT_TRUE(story) << story.error().message;
  EXPECT_EQ(story->length, 2h);
  EXPECT_THAT(story->events,
              testing::ElementsAre(Event{5min, Verb::kBreak, "", "Disk"},
                                   Event{1h, Verb::kRecover, "", "Disk", "", "lost"}));
}

TEST(StoryText, AnErrorNamesItsCause) {
  const auto error_in = [](const std::string& event) {
    const auto story = parse_story(
        "length: 1h\nsenders: {mon: {format: generic}}\nproblems: {Disk: {sender: mon}}\nevents: "
        "[" +
        event + ']');
    return story ? "" : story.error().message;
  };
  using testing::HasSubstr;
  EXPECT_THAT(error_in("{at: 1m, do: brake}"), HasSubstr("[0].do: expected one of break, recover"));
  EXPECT_THAT(error_in("{at: 1m, do: break, what: Disc}"), HasSubstr("is not under problems"));
  EXPECT_THAT(error_in("{at: 2h, do: back-up}"), HasSubstr("is after the story's length"));
  EXPECT_THAT(error_in("{at: soon, do: back-up}"), HasSubstr("expected a duration"));
  EXPECT_THAT(error_in("{at: 1m, do: stall, what: mon}"), HasSubstr(".for: is missing"));
  EXPECT_THAT(error_in("{at: 1m, do: restore, who: ann}"), HasSubstr(".who: unknown key"));
  EXPECT_THAT(error_in("{at: 1m, do: say, who: ann, what: Disk, with: ack, via: fax}"),
              HasSubstr(".via: expected one of alert,"));
}

}  // namespace
}  // namespace simulation::long_run
