#include "simulation/run/persona_audit.h"

#include <gtest/gtest.h>

#include "simulation/plan/personas.h"
#include "simulation/report/report.h"
#include "simulation/report/shrink.h"
#include "tests/support/case_count.h"

namespace {

using namespace simulation;

Plan drawn_persona_plan(std::uint64_t seed) {
  Options options =
      draw_options({.seed = seed,
                    .nodes = 3,
                    .length = 4min,
                    .personas = 3,
                    .faults = *parse_faults("partition,crash,slack-429,slack-timeout")},
                   true);
  focus_on_personas(options);
  return draw_plan(options);
}

TEST(PersonaRun, SurvivesPartitionsCrashesAndRateLimits) {
  Coverage coverage;
  for (std::uint64_t seed = 1; seed <= tests::case_count(4u, 60u); ++seed) {
    const Report report = run(drawn_persona_plan(seed), {});
    ASSERT_FALSE(report.failure) << line_of(*report.failure, seed, "");
    coverage.add(report.coverage);
  }
  for (const CoveragePoint point : {CoveragePoint::kConsentGiven, CoveragePoint::kPairSavedInModal,
                                    CoveragePoint::kPersonaApplied, CoveragePoint::kOwnRestored}) {
    EXPECT_GT(coverage.count(point), 0u) << name_of(point);
  }
}

TEST(PersonaRun, ShrinksToTheStepsThatAFailureNeeds) {
  const Failure failure{Check::kProfileMatchesEmoji, "UP2", 1h};
  const auto needed = [](const PersonaStep& step) {
    return step.user == "UP2" && step.action == PersonaAction::kConsent;
  };
  const auto attempt = [&](const std::vector<Plan>& plans) {
    Failures failures(1);
    if (std::ranges::any_of(plans.front().personas, needed)) failures.front() = failure;
    return failures;
  };
  EXPECT_EQ(events_of(shrink(drawn_persona_plan(1), failure, attempt, 1).plan), 1u);
}

// Returns the check that the audit finds violated if Slack refuses `method` from `start` on.
std::optional<Check> violated_by_refusing(const char* method, Time start) {
  const Plan plan =
      parse_plan(
          "options nodes=1 personas=1 length_us=20000000\n"
          "0:01.000000 persona onboard user=UP1 to=a emoji=:house: name=Home photo=house\n"
          "0:02.000000 persona consent user=UP1 to=a\n"
          "0:09.000000 persona status user=UP1 emoji=:house:\n")
          .value();
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  Verdict verdict;
  Cluster cluster(plan.options, scheduler, trace, coverage);
  PersonaWorkload workload(plan, cluster, scheduler, coverage);
  const auto pass = [&](Duration time) {
    const Time until = scheduler.now() + time;
    while (scheduler.step(until)) continue;
  };
  scheduler.at(start, [&] { cluster.api().slack().refuse(method, "no_permission"); });
  workload.schedule();
  pass(plan.options.length);
  PersonaAudit(workload, cluster, scheduler, coverage, verdict, pass).run();
  EXPECT_EQ(coverage.count(Check::kProfileMatchesEmoji), (CheckCount{.ran = 1}));  // The last poll.
  return check_of(verdict.failure());
}

TEST(PersonaAudit, FindsAPersonaThatIsNotAppliedOrNotRemoved) {
  EXPECT_EQ(violated_by_refusing("pins.add", 0s), std::nullopt);
  EXPECT_EQ(violated_by_refusing("users.setPhoto", 0s), Check::kProfileMatchesEmoji);
  EXPECT_EQ(violated_by_refusing("users.profile.set", 20s), Check::kOwnProfileIsRestored);
}

}  // namespace
