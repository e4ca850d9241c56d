// Runs plans that a person could have written.
#include <gtest/gtest.h>
#include <re2/re2.h>

#include <sstream>

#include "simulation/run/run.h"

namespace simulation {
namespace {

// The commands of docs/reference/commands.md. A '|' ends each.
constexpr const char* kReferenceCommands =
    "|add check @ann|add check <@U2> !red|add second|+ rotate the keys|add|add one\\ntwo|"
    "purge the queue|disk full on db-3|list|mine !red|show 1|1 !red <@U1> -<@U2>|1-2 !green|"
    "1 !y|1: second|edit 1|done 1 2|Task 2 is done.|cancel 1|reopen 1|take 1|drop 1|"
    "take a heap dump|I'm on 2|assign 1 <@U1>|unassign 1 <@U2>|reassign 1 <@U1>|"
    "reassign 1 to nobody|remove 1|restore 1|top 2|declare Checkout is down sev 2 <@U2>|"
    "declare --new Search is down|declare --private Leak|"
    "declare Mail is down in a new channel|status|status identified bad deploy|"
    "status resolved|we're monitoring now|update: rolling back|publish: we are on it|"
    "unpublish|sev 1|P2|title: Payments fail|lead|lead none|role comms <@U2>|"
    "call https://meet.example/a|note seen twice|note 1: seen|timeline paged the vendor|"
    "history 1|at 1m ago|playbook rollback|playbooks|snooze 2h|snooze off|resolve|"
    "resolve: fixed|reopen|impact: orders failed|lessons: test more|export|follow-ups|"
    "previous done 1|started 20m ago|detected 10m ago|resolved 1m ago|notes|"
    "note at 5m ago: seen|edit note: better|remove note|drill|false alarm|duplicate of <#C2>|"
    "mark as real|incident sev 2 lead <@U2> status monitoring --text Fix is out|"
    "page <@U1> help|ack|unack|escalate|escalate to <@U2>|reassign <@U2>|cancel page|oncall|"
    "oncall take 2h|alerts|why|shifts|maintenance|undo|incidents|stats|settings|health|web|"
    "help|thanks|wake up <@U2>|doen 1|";

Report expect_written_plan_passes(const std::string& text,
                                  MakeWorkloads workloads = make_workloads) {
  const auto plan = parse_plan(text);
  if (!plan) {
    ADD_FAILURE() << plan.error().message;
    return {};
  }
  Report report = run(*plan, {}, workloads);
  EXPECT_FALSE(report.failure) << info_of(report.failure->check).code << ": "
                               << report.failure->detail << '\n'
                               << text.substr(0, 200);
  return report;
}

// Types each command on two nodes, once with "/ir" and once without.
void play_reference_commands(const std::string& kind, const std::string& fault) {
  std::ostringstream lines;
  lines << "options nodes=3 incidents=2 length_us=220s\n" << fault;
  std::istringstream commands(kReferenceCommands);
  std::uint64_t count = 0;
  for (std::string command; std::getline(commands, command, '|');) {
    for (const char* sender : {"user=U1 to=a text=/ir ", "user=U2 to=b text="}) {
      lines << 3 + count++ << "s " << kind << " channel=C1 " << sender << command << '\n';
    }
  }
  std::string text = lines.str();
  if (kind == "incident") RE2::GlobalReplace(&text, R"(\b([UC])(\d))", R"(\1I\2)");
  const Report report = expect_written_plan_passes(text);
  EXPECT_EQ(report.commands, count);
  EXPECT_GT(report.acknowledged, count / 4);
  const Check predicts =
      kind == "incident" ? Check::kEventsFitTheVerb : Check::kCommandWritesOnlyItsFields;
  EXPECT_GT(report.coverage.count(predicts).excused, 0U);
}

TEST(WrittenPlan, PassesWithEveryCommand) {
  for (const char* kind : {"command", "incident"}) {
    play_reference_commands(kind, "");
    play_reference_commands(kind, "12s fault partition for=3m nodes=a\n");
  }
}

TEST(WrittenPlan, ChecksThatUnpredictableChangesSpreadAndAreKept) {
  const Report report = expect_written_plan_passes(R"(options nodes=3 length_us=1m
45s command user=U1 channel=C1 to=a text=declare Outage
47s command user=U1 channel=C1 to=b text=resolve
49s command user=U1 channel=C1 to=c text=declare Another outage
51s command user=U1 channel=C1 to=a text=help)");
  EXPECT_EQ(report.coverage.count(Check::kAcknowledgedChangeIsKept), (CheckCount{3, 0}));
  EXPECT_EQ(report.coverage.count(Check::kChangeSpreadsQuickly), (CheckCount{6, 0}));
}

TEST(WrittenPlan, PassesOnLongLinks) {
  for (const std::string latency : {"100000", "300000", "390000"}) {
    const Report report =
        expect_written_plan_passes("options length_us=90s delay_min_us=" + latency + R"(
45s command user=U1 channel=C1 to=a text=add disk full
60s fault partition for=20s nodes=a
65s command user=U1 channel=C1 to=a text=done 1)");
    EXPECT_EQ(report.coverage.count(Check::kChangeSpreadsQuickly).ran, 4U);
    expect_written_plan_passes("options nodes=3 length_us=20s delay_min_us=" + latency);
  }
}

TEST(WrittenPlan, CountsWhatPeopleAskForAsCommands) {
  const auto plan = parse_plan(R"(options members=3 personas=1 models=1 alerts=1 pages=1
1s order drain about=a token= to=b
1s persona pause user=UP1 to=a
1s model show name=m1 to=a
1s alert resolve group=g1 to=a text=k1
1s paging answer name=p1 to=a
2s persona status user=UP1 emoji=:house:
2s alert deliver group=g1 to=a text=web1@1
2s paging fire name=p1 to=a
2s paging refuse to=a for=1s)");
  EXPECT_EQ(command_count(plan.value()), 5U);
}

Report run_written_fault(std::string_view fault, MakeWorkloads workloads = make_workloads) {
  std::ostringstream text;
  text << "options nodes=5 length_us=30s\n" << fault << '\n';
  for (int i = 1; i <= 8; ++i) {
    text << 12 + i << "s command user=U1 channel=C" << i << " to=a text=add job " << i << '\n';
  }
  return expect_written_plan_passes(text.str(), workloads);
}

TEST(WrittenPlan, GivesEachFaultItsEffect) {
  using enum CoveragePoint;
  const std::pair<std::string, CoveragePoint> cases[] = {
      {"bridge nodes=a", kBytesHeldBack},
      {"ring", kBytesHeldBack},
      {"resets nodes=a", kFrameBroken},
      {"flips nodes=a", kBitFlippedInTransit},
      {"lies nodes=a", kViolationSent},
      {"put-back nodes=a", kVmRollback},
      {"slack-429 nodes=a,b,c", kCallLimited},
      {"slack-5xx nodes=a,b,c", kCallFailed},
      {"slack-refusals nodes=a,b,c", kCallRefused}};
  for (const auto& [fault, point] : cases) {
    EXPECT_GT(run_written_fault("12s fault " + fault + " for=10s").coverage.count(point), 0U)
        << fault;
  }
  const Coverage replayed = run_written_fault("12s fault replay nodes=a for=10s").coverage;
  EXPECT_GT(replayed.count(kBytesReplayed) + replayed.count(kReplayedOnNewConnection), 0U);
  EXPECT_EQ(run_written_fault("12s fault crash nodes=a for=10s").answered, 0U);
  EXPECT_EQ(run_written_fault("30s fault broken nodes=a").faults, 1U);
}

TEST(WrittenPlan, SlowsLinksAndDisks) {
  run_written_fault("12s fault slow-link nodes=a for=10s\n12s fault slow-disk nodes=b for=10s",
                    [](const WorkloadContext& context) {
                      context.scheduler.at(15s, [&cluster = context.cluster] {
                        EXPECT_EQ(cluster.network().conditions(0, 1).delay_mean, 1s);
                        EXPECT_GT(cluster.machine(1).faults().commit_mean(), 250ms);
                      });
                      return Workloads();
                    });
}

}  // namespace
}  // namespace simulation
