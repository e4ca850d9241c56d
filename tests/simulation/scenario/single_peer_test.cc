// The comparison with a single peer, and the pairs of commands that it runs on.
#include "simulation/scenario/single_peer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "simulation/scenario/command_pairs.h"
#include "simulation/scenario/retarget.h"
#include "simulation/scenario/run.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/grammar/verbs.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

namespace single_peer_tests {

namespace grammar = slack::incident::grammar;
using simulation::Difference;
using simulation::Observable;
using testing::HasSubstr;

Difference lost(const Observable& wanted, const std::string& found) {
  return simulation::differences_between({{"it", wanted}}, {{"it", {found}}},
                                         {{"it", {{"bob"}, 1}}})
      .at(0);
}

Difference lost_severity() { return lost({"SEV1", {"severity"}, {}, "incident"}, "SEV3"); }

bool is_told(const Difference& difference, const std::string& message,
             const std::string& reader = "bob", int period = 2) {
  return std::ranges::any_of(simulation::disagreements_in(message), [&](const std::string& text) {
    return simulation::tells_of({text, {reader}, period}, difference);
  });
}

TEST(Telling, AMessageMustReachSomeoneConcernedAfterTheChange) {
  const std::string message = "The severity was set to SEV3 and SEV1. Which is right?";
  EXPECT_TRUE(is_told(lost_severity(), message));
  EXPECT_FALSE(is_told(lost_severity(), message, "lee"));
  EXPECT_FALSE(is_told(lost_severity(), message, "bob", 1));
}

TEST(Telling, AGeneralWarningOrTheUsualAnnouncementDoesNotCount) {
  for (const char* message :
       {"Some peers are out of reach, so changes made there don't show here yet.",
        "Some changes crossed while peers were out of reach.", "@bob set the severity to SEV1."})
    EXPECT_FALSE(is_told(lost_severity(), message)) << message;
}

TEST(Telling, AMessageAboutSomethingElseDoesNotCount) {
  for (const char* message :
       {"The title was set to SEV1 and Outage. Which is right?",
        "The severity was set to SEV3 and SEV2. Which is right?",
        "The severity is SEV3 or SEV2. Which is right?\nThe title is SEV1. Which is right?"})
    EXPECT_FALSE(is_told(lost_severity(), message)) << message;
  const Difference task = lost({"done", {"#1"}, {}, "incident", "task"}, "red");
  EXPECT_TRUE(is_told(task, "#1 was set to !red and !done. Which is right?"));
  EXPECT_FALSE(is_told(task, "#12 was set to !red and !done. Which is right?"));
  const Difference answer = lost({"snoozed", {"DiskFull"}}, "acknowledged");
  EXPECT_TRUE(is_told(answer, "These crossed:\nNow: DiskFull is acknowledged."));
  EXPECT_FALSE(is_told(answer, "These crossed:\nNow: Latency is snoozed."));
}

TEST(Telling, AConflictCountsOnlyInItsOwnIncident) {
  EXPECT_TRUE(
      tells_of({.text = "severity: SEV3, SEV1", .conflict_in = "incident"}, lost_severity()));
  EXPECT_FALSE(tells_of({.text = "severity: SEV3, SEV1", .conflict_in = "other"}, lost_severity()));
}

TEST(Telling, AReplyThatCallsTheWishMetRefusesNothing) {
  EXPECT_TRUE(simulation::is_refusing_reply("There is no task #7.\nNothing was changed."));
  for (const char* reply :
       {"The incident is still open.\nNothing was changed.", "The incident already has no lead.",
        "The severity is already SEV1.", "Some peers are out of reach."})
    EXPECT_FALSE(simulation::is_refusing_reply(reply)) << reply;
}

TEST(SinglePeer, GetsTheTaskAndTheIncidentThatTheOwnPeerChose) {
  const simulation::VisibleIncident own{"first", {{"y", "1b"}}};
  const simulation::VisibleIncident single{"first", {{"x", "1"}, {"y", "2"}}};
  EXPECT_EQ(simulation::retargeted("done 1", {own}, {own}, {single}), "done 2");
  EXPECT_EQ(simulation::retargeted("done 1b", {own}, {own}, {single, {"second"}}),
            "previous done 2");
  EXPECT_EQ(simulation::retargeted("oncall", {own}, {own}, {single, {"second"}}), "oncall");
  EXPECT_EQ(simulation::retargeted("done 1", {own}, {own}, {{"first"}}), std::nullopt);
}

simulation::Comparison compared(const std::string& text) {
  std::ostringstream transcript;
  const auto result = simulation::run_scenario(node::cli::parse_scenario(text, {}).value(),
                                               {.compares = true}, transcript);
  EXPECT_EQ(result.account.failure, "") << transcript.str();
  return result.comparison.value();
}

TEST(SinglePeer, TasksThatShareANumberAreNoDifference) {
  EXPECT_TRUE(
      compared("partition 1\n1> /ir add x\n2> /ir add y\n2> /ir done 1\n").differences.empty());
}

TEST(SinglePeer, ARefusedCommandIsLeftOut) {
  const auto result = compared("partition 1\n1> /ir add x\n2> /ir done 1\n");
  EXPECT_TRUE(result.has_refusal);
  EXPECT_TRUE(result.differences.empty());
}

TEST(SinglePeer, ACommandThatAFullDiskRefusesIsLeftOut) {
  for (const std::string command :
       {"add x", "away tomorrow", "oncall give @bob", "oncall swap", "maintenance checkout 1h"}) {
    const auto result = compared("disk 1 full\n1> /ir " + command + "\n");
    EXPECT_TRUE(result.has_refusal) << command;
    EXPECT_TRUE(result.differences.empty()) << command;
  }
}

TEST(SinglePeer, AConflictTellsOfADifference) {
  EXPECT_THAT(compared("partition 1\n1> /ir declare Slow search\n@bob 2> /ir declare Lost mail\n")
                  .told_text(),
              HasSubstr("a single peer has \"Slow search\"\n    told by: a conflict"));
}

TEST(SinglePeer, AnAlertThatThePersonHasNotSeenKeepsPaging) {
  EXPECT_TRUE(
      compared("1> alert Down host=a\nsleep 5s\npartition 1\n2> alert Slow host=b\n1> /ir ack all\n"
               "finally\n/ir alerts\nexpect Slow on b (checkout): escalating\n")
          .differences.empty());
}

TEST(SinglePeer, APageThatTheAnswersPeerHasNotSeenKeepsPaging) {
  EXPECT_EQ(compared("1> /ir declare Down\npartition 1\n1> /ir page @bob\n2> /ir page @bob\n"
                     "@bob 1> /ir ack\n")
                .silent_text(),
            "");
}

TEST(SinglePeer, APlaybookThatMatchesOnlyAfterTheMergeIsNoDifference) {
  const std::string merged =
      "apply {playbooks: {big: {match: {service: checkout, severity: SEV1}, page: checkout}}}\n"
      "1> /ir declare Down\npartition 1\n@bob 2> /ir service checkout\n@bob 1> /ir sev 1\n"
      "heal\nphone ann\nexpect was woken\n";
  EXPECT_TRUE(compared(merged).differences.empty());
  EXPECT_TRUE(compared(merged + "/ir ack\n").differences.empty());
}

TEST(SinglePeer, NotesThatShareANumberAreNoDifference) {
  EXPECT_TRUE(compared("1> /ir declare Down\n1> /ir note a\npartition 1\n1> /ir note b\n"
                       "2> /ir note c\n1> /ir edit note 2: d\n2> /ir edit note 2: e\n")
                  .differences.empty());
}

// The cluster performs the last line behind the single peer's back.
TEST(SinglePeer, SeesAChangeOfEachKind) {
  const std::pair<const char*, const char*> changes[] = {
      {"/ir done 1", "the status of the task"},
      {"/ir take 1", "the assignee ann"},
      {"/ir sev 3", "the severity"},
      {"/ir role comms", "the role comms"},
      {"/ir note cold", "the note"},
      {"/ir impact: few", "the impact"},
      {"/ir ack", "\"acknowledged\""},
      {"/ir page @lee", "the page for lee"},
      {"apply {policies: {checkout: {steps: [{notify: [{person: lee}]}]}}}", "policies/checkout"},
      {"/ir oncall give @lee 2h", "the shift of lee"},
      {"/ir maintenance checkout 1h", "the maintenance"},
      {"status :palm_tree:", "the profile of ann"},
      {"/persona remove :palm_tree:", "the persona :palm_tree:"}};
  for (const auto& [hidden, shown] : changes) {
    simulation::VirtualBackend backend(
        {.start = node::cli::Situation(1), .machines = 1, .begins = simulation::kRunBegins});
    std::ostringstream out;
    node::cli::DemoSession session(backend, 1, {}, {.out = out, .is_script = true});
    simulation::SinglePeer single(backend, session, {}, {});
    session.set_up(simulation::kRunBegins).value();
    single.set_up(simulation::kRunBegins).value();
    session.observe([&](const node::cli::DemoLine& line) { single.begin_line(line); });
    for (const char* line : {"alert Down host=a", "channel #inc-*", "/ir add x"}) {
      session.perform(line).value();
      single.end_line("");
    }
    EXPECT_EQ(single.compare().silent_text(), "");
    session.perform(hidden).value();
    EXPECT_THAT(single.compare().silent_text(), HasSubstr(shown));
  }
}

TEST(UnnoticedPartition, SeparatesThePeersBeforeTheyKnow) {
  compared(
      "partition 1 unnoticed\n1> /ir add drain\nexpect-not out of reach\n2> /ir list\nexpect-not "
      "drain\n"
      "sleep 20s\n1> /ir list\nexpect out of reach\nheal\n2> /ir list\nexpect drain\n");
}

bool is_form_of(const grammar::Verb& verb, const std::string& text) {
  const auto first_word = [](std::string_view form) {
    return form.substr(0, form.find_first_of(" :"));
  };
  const slack::incident::Command command = slack::incident::parse(text).front();
  const bool takes_tasks = std::holds_alternative<slack::incident::Update>(command) ||
                           std::holds_alternative<slack::incident::TaskAction>(command);
  return takes_tasks == verb.takes_tasks() &&
         (first_word(text) == verb.name() ||
          std::ranges::contains(grammar::split(verb.usage, ';'), first_word(text), first_word));
}

TEST(CommandPairs, HaveEveryVerbThatChangesSomething) {
  const std::set<std::string_view> only_read{
      "list",   "show",      "timeline", "at",       "export", "follow-ups", "why",
      "shifts", "incidents", "stats",    "settings", "health", "web",        "help"};
  const std::string prefix = "all, unnoticed: /ir done 2 | /ir ";
  const auto pairs = simulation::command_pairs(prefix);
  for (const grammar::Verb& verb : grammar::verbs()) {
    const auto has_it = [&](const auto& pair) {
      return is_form_of(verb, pair.name.substr(prefix.size()));
    };
    EXPECT_TRUE(only_read.contains(verb.name()) || std::ranges::any_of(pairs, has_it))
        << "add this to state_for_all_verbs(): " << verb.usage;
  }
}

std::string output_of_pairs(int code, std::vector<std::string> words) {
  words.insert(words.begin(), {tests::muster_binary() + "-sim", "--jobs=1", "--pairs"});
  tests::Process process(words);
  EXPECT_EQ(process.finish(), code) << process.output();
  return process.output();
}

TEST(CommandPairs, AreFilteredSampledAndCounted) {
  EXPECT_THAT(output_of_pairs(0, {"/ir sev 2 | /ir take 1"}), HasSubstr("2 pairs: 2 equal"));
  EXPECT_THAT(output_of_pairs(0, {"/ir sev 2 | /ir take 1", "--sample=1"}), HasSubstr("1 pair: "));
  EXPECT_THAT(output_of_pairs(2, {"dance"}), HasSubstr("no pair's name contains \"dance\""));
  EXPECT_THAT(output_of_pairs(2, {"--nodes=4"}), HasSubstr("--nodes does not apply"));
}

TEST(CommandPairs, NoneOfASampleIsSilentlyDifferent) {
  EXPECT_THAT(output_of_pairs(0, {"--sample=100"}), HasSubstr(" 0 silently different"));
}

#ifdef MUSTER_PLANTED
TEST(CommandPairs, FindEachInjectedBugAndPrintAScenarioThatRepeatsIt) {
  const std::pair<const char*, const char*> cases[] = {
      {"unchanged-command-dropped", "tasks, unnoticed: /ir done 2 | /ir reopen 2"},
      {"merge-keeps-later-value", "one-sided alert, noticed: /ir lead | say @muster declare"},
      {"ended-work-untold", "all, noticed: /ir resolve | /ir sev 3"}};
  const tests::TemporaryFolder folder;
  const std::string file = folder.path() / "silent.txt";
  for (const auto& [bug, pair] : cases) {
    output_of_pairs(0, {pair});
    const std::string output = output_of_pairs(1, {pair, "--inject", bug});
    EXPECT_THAT(output, HasSubstr("1 silently different"));
    std::ofstream(file) << output.substr(output.find('#'));
    for (const char* mode : {"--compare", "--explore"}) {
      tests::Process again(
          {tests::muster_binary() + "-sim", "--scenario", file, mode, "--inject", bug});
      EXPECT_EQ(again.finish(), 1);
      EXPECT_THAT(again.output(), HasSubstr("nobody is told"));
    }
  }
}
#endif

}  // namespace single_peer_tests

}  // namespace
