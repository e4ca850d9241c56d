// Checks the laws of every replicated type on kLawCases random schedules
// (tests/support/crdt/schedule.h). They also run under RapidCheck, which shrinks a failing
// schedule.
#include <gtest/gtest.h>

#include "tests/support/case_count.h"
#include "tests/support/crdt/schedule.h"
#include "tests/support/property.h"

namespace tests {
namespace {

constexpr std::size_t kScriptBytes = 160;  // Enough choices for an average schedule.

class ScheduleLaw : public testing::TestWithParam<const Subject*> {};

TEST_P(ScheduleLaw, HoldsInEveryRandomSchedule) { EXPECT_EQ(run_law_cases(*GetParam()), ""); }

TEST_P(ScheduleLaw, HoldsInEveryShrinkableSchedule) {
  const Subject& subject = *GetParam();
  EXPECT_EQ(counterexample(kShrinkingCases,
                           [&] {
                             const auto script = *rc::gen::container<std::vector<std::uint8_t>>(
                                 kScriptBytes, rc::gen::arbitrary<std::uint8_t>());
                             ScriptedChoices choices(script);
                             run_schedule(subject, choices);
                           }),
            "");
}

INSTANTIATE_TEST_SUITE_P(EveryType, ScheduleLaw,
                         testing::Values(&kDocumentSubject, &kMvRegisterSubject,
                                         &kAddWinsSetSubject, &kRemoveWinsSetSubject,
                                         &kCounterSubject, &kIdempotencySubject, &kEntitySubject),
                         [](const auto& info) { return std::string(info.param->name); });

}  // namespace
}  // namespace tests
