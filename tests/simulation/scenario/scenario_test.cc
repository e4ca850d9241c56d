// muster-sim --scenario, as its users run it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "node/demo/interpreter/session.h"
#include "simulation/scenario/variations.h"
#include "simulation/scenario/virtual_backend.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

namespace scenario_runs {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class SimulatedScenario : public testing::Test {
 protected:
  std::string write(const std::string& name, const std::string& text) {
    std::ofstream(folder.path() / name) << text;
    return folder.path() / name;
  }
  static std::string example(const std::string& name) {
    return tests::source_dir() + "/simulation/examples/" + name + ".txt";
  }
  static std::string run_file(int code, const std::string& file,
                              std::vector<std::string> words = {}) {
    words.insert(words.begin(), {tests::muster_binary() + "-sim", "--jobs=1", "--scenario", file});
    tests::Process process(words);
    EXPECT_EQ(process.finish(), code) << process.output();
    return process.output();
  }
  std::string run(int code, const std::string& text, const std::vector<std::string>& words = {}) {
    return run_file(code, write("scenario.txt", text), words);
  }
  static std::string text_of(const std::string& path) {
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  tests::TemporaryFolder folder;
};

TEST_F(SimulatedScenario, AFailedExpectationShowsItsLineAndBothTexts) {
  EXPECT_THAT(run(1, "/ir add disk full\n\nexpect disk empty\n/ir add never sent\n"),
              AllOf(HasSubstr("line 3: expect disk empty"), HasSubstr("it is:\nAdded #1"),
                    Not(HasSubstr("never sent"))));
}

TEST_F(SimulatedScenario, AMalformedFileIsRefusedBeforeItRuns) {
  EXPECT_THAT(run(2, "/ir add x\ncut 1 9\n"), AllOf(HasSubstr("line 2"), Not(HasSubstr("Added"))));
  EXPECT_THAT(run(2, "begin 03:00 Mars/Olympus\nwait\n"), HasSubstr("not a time zone"));
  EXPECT_THAT(run(2, "wait\n", {"--nodes", "4"}), HasSubstr("--nodes does not apply"));
}

TEST_F(SimulatedScenario, RunsTheScriptsOfEarlierReleases) {
  for (const char* script : {"/tests/cluster/first_demo.txt", "/tests/cluster/persona/demo.txt"})
    run_file(0, tests::source_dir() + script);
}

TEST_F(SimulatedScenario, RepeatsExactlyAndAReportChangesNothing) {
  const std::string page = folder.path() / "report.html";
  EXPECT_EQ(run_file(0, example("night")), run_file(0, example("night"), {"--html", page}));
  EXPECT_THAT(text_of(page), HasSubstr("raj was woken by sms"));
}

TEST_F(SimulatedScenario, TheReportListsShiftsAbsencesWindowsAndTextsThatDiffer) {
  const std::string page = folder.path() / "report.html";
  run(0,
      "/ir declare Slow search\nsleep 10s\npartition 3\n3> /ir oncall swap\n"
      "3> /ir oncall give @dana 2h\n3> /ir away tomorrow\n3> /ir maintenance checkout 1h\n"
      "3> /ir impact: few\n3> /ir publish \"Errors\": we look\n3> press Publish\nheal\n",
      {"--html", page});
  const std::string text = text_of(page);
  for (const std::string subject :
       {"The shift of @dana in primary", "The offered shift of @ann in primary",
        "The absence of @ann", "The maintenance of ", "The postmortem's impact",
        "The public update"})
    EXPECT_NE(text.find("\"subject\":\"" + subject), text.npos) << subject;
  EXPECT_NE(text.find("missing on peers 1 and 2, from Mon 21 Sep 2026 14:00 UTC until Mon 21 Sep "
                      "2026 15:00 UTC on 3"),
            text.npos);
}

TEST_F(SimulatedScenario, TheReadmeShowsAnExampleInFull) {
  EXPECT_THAT(text_of(tests::source_dir() + "/README.md"),
              HasSubstr(text_of(example("partition"))));
}

TEST_F(SimulatedScenario, WorksAtItsLimits) {
  run(0, "peers 1\n/ir add x\nadd peer\nremove peer 1\n/ir list\nexpect #1 x\n");
  run(0, "peers 26\npartition 26\n26> /ir add x\nheal\n1> /ir list\nexpect #1z x\n");
  run(0, "latency 1 | 2 3 800ms\nkill 1\n2> /ir add x\nstart 1\n1> /ir list\nexpect x\n");
}

TEST_F(SimulatedScenario, AWrongClockHasItsEffect) {
  run(0,
      "peers 1\nclock 1 +1h\ntry /ir add x\nexpect-not Added\nclock 1 0\n/ir add y\nexpect "
      "Added\n");
}

TEST_F(SimulatedScenario, SaysWhatAForcedRemovalHasLost) {
  EXPECT_THAT(run(0, "partition 3\n3> /ir add x\nremove peer 3 force\n"),
              HasSubstr("lost the change of line 2"));
}

TEST_F(SimulatedScenario, PeopleReactToTheNewestAlert) {
  run(0,
      "alert DiskFull a=1\nchannel #inc-*\nalert Latency a=2\nchannel #inc-*\n/ir status\n"
      "expect Latency\nalert Third a=3\n/ir incidents\nexpect Third\n");
}

TEST_F(SimulatedScenario, AnAlertKeepsItsSenderAndAFileKnowsTheSamplePeople) {
  write("own.yaml",
        "policies: {people: {steps: [{notify: [{person: lee}, {pagerduty: shop}]}]}}\n"
        "services: {db: {policy: people}}\n");
  run(0,
      "alert A service=db\nexpect no service db\napply own.yaml\nalert resolve A\n"
      "expect-not unmatched\nalert B service=db\nphones\nexpect lee was woken\n"
      "expect pagerduty-shop was woken\nalert resolved B\nexpect-not unmatched\n");
}

TEST_F(SimulatedScenario, AnInvalidAddressIsRefusedAlthoughItIsReplaced) {
  write("own.yaml", "people: {raj: {contacts: [{webhook: false}]}}\n");
  EXPECT_THAT(run(1, "apply own.yaml\n"), HasSubstr("raj.contacts[0].webhook"));
  write("own.yaml", "rooms: {ops: {}}\n");
  EXPECT_THAT(run(1, "apply own.yaml\n"), HasSubstr("rooms.ops"));
}

TEST_F(SimulatedScenario, AFailedAdditionCanBeRepeated) {
  run(0, "disk 1 full\ntry 1> add peer 4\ntry 4> /ir\nexpect not a peer\nadd peer 4\n4> /ir\n");
  run(0, "peers 2\ndisk 2 full\nadd peer 3\nfinally\n3> /ir\n", {"--explore"});
}

using ExploredScenario = SimulatedScenario;

TEST_F(ExploredScenario, PrintsItsFirstFailureAsAScenario) {
  const std::string output =
      run(1, "1> /ir add x\n2> /ir done 1\nfinally\n/ir list all\nexpect !done\n", {"--explore"});
  EXPECT_THAT(output, HasSubstr("fails with \"cut 1 | 2 3\" before its line 1"));
  EXPECT_THAT(run(1, output.substr(output.find("\ncut 1 | 2 3") + 1)),
              HasSubstr("line 6: expect !done"));
  EXPECT_THAT(output, HasSubstr("# line 6: expect !done"));
}

TEST_F(ExploredScenario, ListsWhatAForcedRemovalHasLost) {
  EXPECT_THAT(run(0, "peers 2\n2> /ir add x\nremove peer 2 force\n", {"--explore"}),
              HasSubstr("before its line 2, a forced removal lost the change of: 2> /ir add x"));
}

TEST_F(ExploredScenario, TriesEachSplitAndCrashOrElseASample) {
  const auto of = [](const char* text) {
    return simulation::variations_of(node::cli::parse_scenario(text, {}).value(), 1);
  };
  // The last step has one split already.
  const simulation::Variations few = of("peers 4\n/ir\nexpect x\npartition 1\n/ir\nfinally\n/ir");
  EXPECT_EQ(few.chosen.size(), 3 * (7 + 4) - 1U);
  EXPECT_FALSE(few.is_sample);
  const simulation::Variations many = of("peers 26\n/ir\n/ir");
  EXPECT_EQ(many.chosen.size(), simulation::kVariationsMax);
  EXPECT_TRUE(many.is_sample);
}

TEST_F(ExploredScenario, EveryShortExamplePasses) {
  for (const char* name : {"colliding-edits", "retry", "persona", "deleted-user", "replace-peer",
                           "sick-peers", "three-regions"})
    EXPECT_THAT(run_file(0, example(name), {"--explore"}), HasSubstr("final expectations held"));
}

#ifdef MUSTER_PLANTED
TEST_F(ExploredScenario, FindsInjectedBugsThatNeedAnAddedFault) {
  for (const char* bug : {"task-id-from-peer", "core-missing", "cr-sqlite-299"})
    EXPECT_THAT(run_file(1, example("retry"), {"--explore", "--inject", bug}),
                HasSubstr("before its line"));
}
#endif

TEST(ConfirmedChanges, FindAChangeOrAValueThatIsLost) {
  simulation::VirtualBackend backend(
      {.start = node::cli::Situation(2), .machines = 2, .begins = simulation::kRunBegins});
  std::ostringstream out;
  node::cli::DemoSession session(backend, 2, {}, {.out = out, .is_script = true});
  int number = 0;
  for (const char* line : {"1> /ir add x", "partition 1", "1> /ir 1 !red", "2> /ir 1 !yellow"}) {
    backend.confirmed().begin_line(++number, false);
    session.perform(line).value();
  }
  const auto view = [&] { return simulation::view_of(backend.cluster().machine(0).store()); };
  const auto verdict = [&](const simulation::StoreView& store) {
    const auto checked = backend.confirmed().check(store);
    return checked ? "kept" : checked.error().message;
  };
  EXPECT_THAT(verdict(view()), HasSubstr("line 4 was confirmed, but no member has it"));
  for (const char* line : {"heal", "wait"}) session.perform(line).value();
  simulation::StoreView healed = view();
  EXPECT_EQ(verdict(healed), "kept");
  for (auto& [key, document] : healed.documents) {
    for (auto& [path, siblings] : document.leaves) siblings.resize(1);
  }
  EXPECT_THAT(verdict(healed), HasSubstr("has vanished"));

  backend.confirmed().add(0, view(), {.body = R"({"text":"Added *#2*"})"});
  EXPECT_THAT(verdict(view()), HasSubstr("was not stored"));
}

}  // namespace scenario_runs

}  // namespace
