// An escalation that continues in another page keeps its timing.
#include "slack/domain/alert/decide/resume.h"

#include <gtest/gtest.h>

namespace slack::alerts {
namespace {

TEST(ResumeStep, AMoveNeverShortensTheWaitAndAFlapNeverExtendsIt) {
  using namespace std::chrono_literals;
  const crdt::WallTime start(1000h);
  const Reach reach{oncall::Policy{{{.wait = 10s}, {}}}};
  for (const bool is_move : {true, false}) {
    Progress page;
    page.steps = 1;
    page.last_step = {start, 10, "U1 "};
    page.is_waiting = is_move;
    PageNeed need;
    resume_step(page, reach, start + 2500ms, need);
    EXPECT_EQ(need.wait_left, is_move ? 8s : 7s);
  }
}

// With only the rest of the wait, it would go to the fallback before its own message has arrived.
TEST(ResumeStep, AQuietPageThatMovesGetsTheWholeWait) {
  using namespace std::chrono_literals;
  const crdt::WallTime start(1000h);
  Progress page;
  page.steps = 2;
  page.last_step = {start, 10, "U1 "};
  page.is_waiting = true;
  PageNeed need;
  need.is_quiet = true;
  resume_step(page, Reach{oncall::Policy{{{}, {.wait = 10s}}}}, start + 9s, need);
  EXPECT_EQ(need.step, 1U);
  EXPECT_EQ(need.wait_left, std::nullopt);
}

}  // namespace
}  // namespace slack::alerts
