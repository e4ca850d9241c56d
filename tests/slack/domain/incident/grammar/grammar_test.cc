#include "slack/domain/incident/grammar/grammar.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/slack/domain/incident/grammar/expectations.h"
#include "tests/support/places.h"

namespace slack::incident::grammar_cases {
namespace {

std::string repeated(std::string_view text, std::size_t count) {
  std::string out;
  while (count-- > 0) out += text;
  return out;
}

// The samples and their expected results are model-labelled.
TEST(Grammar, ReadsTheSampleInputs) {
  std::ifstream file(tests::source_dir() +
                     "/tests/slack/domain/incident/grammar/typed_commands.jsonl");
  int count = 0;
  for (std::string line; std::getline(file, line); ++count) {
    const auto row = nlohmann::json::parse(line);
    const std::string text = row.at("text");
    EXPECT_EQ(tests::broken_parse_law(text), "") << text;
    if (row.contains("offers")) {
      EXPECT_THAT(offered(text), testing::Contains(row.at("offers").get<std::string>())) << text;
      continue;
    }
    Inputs runs;
    for (const Command& command : parsed(text)) runs.push_back(input_or_ask(command));
    EXPECT_EQ(runs, row.at("runs").get<Inputs>()) << text;
  }
  EXPECT_GE(count, 195);
}

TEST(Grammar, AddsWithAVerbOrWithout) {
  expect_command({"add disk full", "ADD   disk full ", "+ disk full", "+disk full", "disk full",
                  "add: disk full", "*add* disk full", "please add disk full",
                  "new task: disk full", "• disk full", "/ir disk full"},
                 Add{"disk full"});
  expect_command({"add disk full <@U1|ann> <@W2> !red", "disk full !R <@U1>, <@W2>.",
                  "<@U1> and <@W2>: disk full !red", "!red disk full - <@U1> &amp; <@W2> thanks",
                  "disk full assigned to <@U1> <@W2> (!red)"},
                 Add{"disk full", {"U1", "W2"}, "red"});
  expect_command({"add disk full !RED @ann, <!subteam^S1|@ops> me"},
                 Add{"disk full", {"@ann", "S1", "me"}, "red"});
  expect_command({"add disk full me", "disk full @me"}, Add{"disk full", {"me"}});
  expect_command({"disk full @U012AB3CD"}, Add{"disk full", {"U012AB3CD"}});
  expect_command({"fix dns (@ann and @bob)"}, Add{"fix dns", {"@ann", "@bob"}});
  expect_command({"add call @ann me"}, Add{"call", {"@ann", "me"}});
  expect_command({"fix the status page @ann", "@ann can you fix the status page"},
                 Add{"fix the status page", {"@ann"}});
}

TEST(Grammar, AddsAnythingAfterAdd) {
  for (const std::string text :
       {"done 1", "2 hosts are down", "watch !red lights", "disk !rde", "!red @ann", "list",
        "call me", "run grep --text x", "@ann to 3"}) {
    expect_command({"add " + text}, Add{text});
  }
  expect_command({"add disk !red !green"}, Add{"disk !red", {}, "green"});
}

TEST(Grammar, KeepsUsersWhoArePartOfTheSentence) {
  expect_tasks({"sync with <@U1> and me", "<@U1|ann> fixes <#C1|db>", "fix dns (ask @ann)",
                "use @ann's script", "fix dns -@bob", "mail ann@example.com", "ping @here"});
  expect_offered_tasks({"call me", "call <@U1>", "@ann is looking at it"});
  expect_command({"report to @ann @me !red"}, Add{"report to @ann", {"me"}, "red"});
}

TEST(Grammar, KeepsTextAsTyped) {
  expect_tasks({"*Fix* ＤＮＳ  now…", "*fix dns*", "\"done 3\"", "`top` shows high load",
                "run `kill @ann !x`", "say “!red”"});
  expect_offered_tasks(
      {"wow !", "a != b", "restart :fire:", "-- is it over?", "check 👩‍💻 ⚠️"});
  expect_command({"add \"an !unknown error\" @ann"}, Add{"\"an !unknown error\"", {"@ann"}});
  expect_command({"add \"never closed !red"}, Add{"\"never closed", {}, "red"});
  expect_command({"ping <!channel> &lt;!here&gt;"}, Add{"ping @channel &lt;!here&gt;"});
  expect_command({std::string("add a\0b\x01 c\xFF", 11)}, Add{"a b  c\uFFFD"});
}

TEST(Grammar, AddsTextThatOnlyStartsLikeACommand) {
  expect_tasks({"12 hosts are down",
                "500s everywhere",
                "3:30 deploy",
                "1.5 hours left",
                "10.0.0.3 is down",
                "all hosts are down",
                "tasks pile up",
                "red light in rack 3",
                "open 2 tickets",
                "open 443",
                "take 12 dumps",
                "restart 2 pods",
                "list of hosts to patch",
                "help needed in eu",
                "lost connection",
                "AD is down",
                "make sure backups run",
                "show errors in the ui",
                "edit nginx config",
                "export logs to s3",
                "update the runbook",
                "update expired certs",
                "role based access is broken",
                "undo the migration",
                "playbook is outdated",
                "reopen the ticket",
                "history table is full",
                "settings page is slow",
                "stats job is stuck",
                "comment out the cron job",
                "sev levels need review",
                "set up alerts",
                "move 2 pods"});
  expect_offered_tasks(
      {"3d-printer is on fire", "1,500 users affected", "lead the call", "monitoring is down"});
}

TEST(Grammar, ReadsActionsInAnyOrderAndFormat) {
  expect_command(
      {"done 3", "CLOSE #3", "done: 3", "done#3", "ｄｏｎｅ ３", "~done~ `3`", "```done 3```",
       "3 fixed", "Task 3 is done.", "please mark #3 as complete", "done with 3", "ok, done 3",
       "done 3 ✅", "do\u200Bne 3", "/ir /ir done 3", "- done 3"},
      TaskAction{Action::kDone, {{3}}});
  expect_command(
      {"take 1, 2,3 1", "take 1-3", "take 1–3", "take 1..3", "take 1 to 3", "I'll take 1, 2 and 3"},
      TaskAction{Action::kTake, {{1}, {2}, {3}}});
  expect_command({"done 9", "close 9", "resolve 9"}, TaskAction{Action::kDone, {{9}}});
  expect_command({"cancel #7B-3F2A"}, TaskAction{Action::kCancel, {{7, 'b', "3f2a"}}});
  expect_command({"reopen 1", "set 1 to open"}, TaskAction{Action::kReopen, {{1}}});
  expect_command({"drop 1"}, TaskAction{Action::kDrop, {{1}}});
  expect_command({"rm 1", "delete 1"}, TaskAction{Action::kRemove, {{1}}});
  expect_command({"restore 1"}, TaskAction{Action::kRestore, {{1}}});
  expect_command({"top 1", "move 1 to the top"}, TaskAction{Action::kTop, {{1}}});
}

TEST(Grammar, UpdatesTasks) {
  expect_command(
      {"3 !red", "#3 !R,", "3 red", "3 🔴", "3: !red", "set status of 3 to red", "status 3 red"},
      Update{.tasks = {{3}}, .status = "red"});
  expect_command({"3 !c", "3 !cancelled"}, Update{.tasks = {{3}}, .status = "canceled"});
  expect_command({"3 @ann", "give 3 to @ann", "assign to @ann 3", "assign 3 - @ann",
                  "@ann will take 3", "3 add @ann", "@ann is working on 3"},
                 Update{.tasks = {{3}}, .assign = {"@ann"}});
  expect_command({"3 -@bob", "take @bob off 3", "@bob unassigned from 3", "3 remove @bob"},
                 Update{.tasks = {{3}}, .unassign = {"@bob"}});
  expect_command({"3 -<@U1|ann> -me"}, Update{.tasks = {{3}}, .unassign = {"U1", "me"}});
  expect_command({"3 @ann -@bob", "reassign 3 from @bob to @ann"},
                 Update{{{3}}, {}, {"@ann"}, {"@bob"}});
  expect_command({"reassign 3 @ann"}, Update{.tasks = {{3}}, .assign = {"@ann"}, .reassign = true});
  expect_command({"assign 3 to nobody"}, Update{.tasks = {{3}}, .reassign = true});
  expect_command({"1,2 me", "1-2 me"}, Update{.tasks = {{1}, {2}}, .assign = {"me"}});
  expect_command({"3: new text", "3:new text", "3 : new text", "3 :new text", "task 3: new text",
                  "3:\nnew text"},
                 Update{{{3}}, "new text"});
  expect_command({"3 !red : new text -@bob @ann"},
                 Update{{{3}}, "new text", {"@ann"}, {"@bob"}, "red"});
}

TEST(Grammar, AsksWhenSeveralReadingsRemain) {
  EXPECT_EQ(offered("2 hosts are down"),
            (Inputs{"add 2 hosts are down", "2: hosts are down", "note 2: hosts are down"}));
  EXPECT_EQ(offered("3 !red !green"), (Inputs{"3 !red", "3 !green"}));
  expect_offers({{"3 is not done", "add 3 is not done"},
                 {"is 3 done?", "show 3"},
                 {"3: fixed", "done 3"},
                 {"take 2 heap dumps", "take 2"},
                 {"1 @ann 2 @bob", "1 @ann\n2 @bob"},
                 {"done 1, take 2", "done 1\ntake 2"},
                 {"done 3 @ann", "done 3"},
                 {"3 !rde", "3 !red"},
                 {"3: new text !rde", "3 !red: new text"},
                 {"disk full !rde", "add disk full !red"},
                 {"watch !red lights", "add watch lights !red"},
                 {"list !rde", "list !red"},
                 {"3 @ann -@ann", ""},
                 {"unassign 3", "reassign 3 to nobody"},
                 {"assign 3", "take 3"},
                 {"frobnicate 1", "show 1"},
                 {"all done", "list all !done"},
                 {"undo 3", "undo"}});
  expect_offers({{"lsit mine", "list mine"},
                 {"doen 3", "done 3"},
                 {"udno", "undo"},
                 {"mnie", "list mine"},
                 {"ad disk full", "add disk full"},
                 {"help tkae", "help take"}});
  for (const char* text :
       {"done", "take", "done 0", "done all", "-1 !done", "take 2147483648", "-@ann"})
    expect_offers({{text, "list"}});
}

TEST(Grammar, LabelsChoices) {
  const Ask ask = std::get<Ask>(parsed("done 3 <@U1|ann>").front());
  EXPECT_EQ(ask.choices.at(0).label, "Finish #3");
  EXPECT_EQ(ask.choices.at(1).label, "Finish #3 + Assign #3 to @ann");
  EXPECT_EQ(ask.choices.back().label, "Add as task");
}

TEST(Grammar, ListsAndShows) {
  expect_command({"", " \t\n ", "status", "/ir", "show status", "lead?", "who is the lead",
                  "what's the status?"},
                 Show{});
  expect_command({"list", "ls", "tasks", "board", "open tasks", "what's left?"}, List{});
  expect_command({"all", "ls --all", "show me all tasks"}, List{Scope::kAll});
  expect_command({"Finished"}, List{Scope::kFinished});
  expect_command({"list removed"}, List{Scope::kRemoved});
  expect_command({"List Mine !red !yel", "mine red yellow"},
                 List{Scope::kMine, {}, {"red", "yellow"}});
  expect_command({"<@U1|ann> me", "list tasks assigned to <@U1> and me"},
                 List{.users = {"U1", "me"}});
  expect_command({"list all page 2"}, List{.scope = Scope::kAll, .page = 2});
  expect_command({"#3", "task 3", "status 3", "3?"}, ShowTask{{3}});
  expect_command({"history", "timeline", "show the timeline"}, ShowTimeline{});
  expect_command({"history 3 page 2", "timeline of #3 page 2"}, ShowTimeline{TaskRef{3}, 2});
  expect_command({"export", "export md"}, Export{});
  expect_command({"export as JSON", "export --json"}, Export{ExportFormat::kJson});
  expect_command({"playbooks", "playbook", "list playbooks"}, Show{Report::kPlaybooks});
  expect_command({"settings", "config"}, Show{Report::kSettings});
  expect_command({"health"}, Show{Report::kHealth});
  expect_command({"help", "?", "-h", "--help", "—help"}, Help{});
  expect_command({"help Close", "--help done"}, Help{"done"});
  expect_offers({{"export pdf", "export"}, {"list nonsense", "list"}});
}

TEST(Grammar, OpensForms) {
  expect_command({"add", "+", "add \u200B"}, OpenForm{FormKind::kAddTask});
  expect_command({"edit 3", "3:"}, OpenForm{FormKind::kEditTask, TaskRef{3}});
  expect_command({"declare", "declare an incident", "new incident"}, OpenForm{FormKind::kDeclare});
  expect_command({"update", "status update"}, OpenForm{FormKind::kUpdateIncident});
}

TEST(Grammar, Declares) {
  expect_command({"declare DB down sev 2 @ann", "declare SEV-2: DB down, lead @ann",
                  "declare a sev2 incident: DB down @ann"},
                 Declare{"DB down", "2", "@ann"});
  expect_command(
      {"declare --new DB down", "declare DB down —new", "declare DB down in a new channel"},
      Declare{.title = "DB down", .place = Place::kNewChannel});
  expect_command({"declare --private DB down", "declare DB down in a new private channel"},
                 Declare{.title = "DB down", .place = Place::kNewPrivateChannel});
  for (const std::string title :
       {"new users cannot log in", "private channel is down", "no mail from @ann", "s3 is down"}) {
    expect_command({"declare " + title}, Declare{title});
  }
  expect_offers({{"declare DB down sev 9", "declare DB down sev 1"},
                 {"sev 9", "sev 1"},
                 {"downgrade to sev 3", "sev 3"},
                 {"make it sev1", "sev 1"},
                 {"sev2 db is down", "sev 2"}});
}

TEST(Grammar, ChangesTheIncident) {
  expect_command({"sev 2", "sev2", "Severity: 2", "set severity to SEV2"},
                 SetIncident{.severity = "2"});
  expect_command({"title: DB down", "set title to DB down", "rename the incident to DB down"},
                 SetIncident{.title = "DB down"});
  expect_command({"lead", "lead me", "take the lead"}, SetIncident{.lead = "me"});
  expect_command({"lead @ann", "@ann is the lead", "role lead @ann"}, SetIncident{.lead = "@ann"});
  expect_command({"lead none"}, SetIncident{.lead = ""});
  expect_command({"role Comms", "role comms me"}, SetRole{"comms", "me"});
  expect_command({"role customer liaison: none"}, SetRole{"customer liaison", ""});
  expect_command({"status monitoring fix is out", "status monitoring: fix is out"},
                 SetIncident{.phase = "monitoring", .update = "fix is out"});
  expect_command({"update: 3 done", "status: 3 done", "status update: 3 done"},
                 SetIncident{.update = "3 done"});
  expect_command({"resolve", "resolve the incident", "status resolved"},
                 SetIncident{.phase = "resolved"});
  expect_command({"resolve: all good", "resolve incident: all good"},
                 SetIncident{.phase = "resolved", .update = "all good"});
  expect_command({"reopen", "reopen the incident"}, ReopenIncident{});
  expect_command({"playbook DB-failover", "run playbook db-failover"}, RunPlaybook{"db-failover"});
  expect_command({"snooze", "snooze 1h", "snooze for an hour"}, Snooze{});
  expect_command({"snooze 1h30m"}, Snooze{std::chrono::minutes(90)});
  expect_command({"snooze reminders 90 min"},
                 Snooze{std::chrono::minutes(90), Snooze::Subject::kReminders});
  expect_command({"snooze off", "unsnooze"}, Snooze{std::chrono::minutes(0)});
  expect_command({"note 3 it rains", "note #3: it rains", "note on task 3 - it rains"},
                 Note{TaskRef{3}, "it rains"});
  expect_command({"note 12 hosts are down", "timeline 12 hosts are down"},
                 Note{{}, "12 hosts are down"});
  expect_command({"undo", "undo my last change"}, Undo{});
}

TEST(Grammar, NeverChangesTheIncidentOnAGuess) {
  expect_offers({{"resolve DNS issue", "add resolve DNS issue"},
                 {"resolve?", "status"},
                 {"resolved", "resolve"},
                 {"close the incident", "resolve"},
                 {"resolve: 3", "done 3"},
                 {"title page is broken", "title: page is broken"},
                 {"status page is down", "update: page is down"},
                 {"status monitorng", "status monitoring"},
                 {"update db is back", "update: db is back"},
                 {"role assumption failing @ann", "role assumption failing: @ann"},
                 {"snooze 30", "snooze 30m"},
                 {"note 3 hosts are down", "note: 3 hosts are down"}});
}

TEST(Grammar, ReadsConversationalTaskCommands) {
  expect_command({"close out 3", "close 3 out", "finish up 3"}, TaskAction{Action::kDone, {{3}}});
  expect_command({"i am on 2", "I’m on #2"}, Update{.tasks = {{2}}, .assign = {"me"}});
  expect_command(
      {"hand 3 over to @ann", "hand off 3 to @ann", "hand 3 off to @ann", "3 @ann instead"},
      Update{.tasks = {{3}}, .assign = {"@ann"}, .reassign = true});
  expect_command({"3 @ann instead of @bob", "give 3 to @ann, not @bob", "3 @ann rather than @bob"},
                 Update{{{3}}, {}, {"@ann"}, {"@bob"}});
  expect_offers({{"#2 not needed anymore", "cancel 2"},
                 {"2 is no longer relevant", "cancel 2"},
                 {"2 is a duplicate of 1", "cancel 2"},
                 {"2 hosts not needed", "add 2 hosts not needed"},
                 {"done 1 of 3", "done 1"},
                 {"fixed 1 out of 3", "done 1"},
                 {"note 3 of 5 shards are up", "note: 3 of 5 shards are up"},
                 {"note 2 more alerts fired", "note: 2 more alerts fired"}});
  expect_tasks({"close out the ticket", "take out 2", "hand over the pager"});
  expect_offered_tasks({"hand 2 laptops to IT", "i am on 2 calls", "i am on call"});
}

TEST(Grammar, ReadsConversationalIncidentCommands) {
  expect_command({"declare P1 db down", "declare a p1 incident: db down", "declare db down (P1)"},
                 Declare{"db down", "1"});
  expect_command({"declare p99 is high"}, Declare{"p99 is high"});
  expect_command({"declare P2 nodes down sev 1"}, Declare{"P2 nodes down", "1"});
  expect_command({"this is a sev 2", "it's a P2 now", "P2", "sev p2"},
                 SetIncident{.severity = "2"});
  expect_command({"IC @ann", "@ann is our IC"}, SetIncident{.lead = "@ann"});
  expect_command({"@ann is comms lead", "comms lead: @ann", "make @ann the comms lead"},
                 SetRole{"comms", "@ann"});
  expect_command({"postmortem", "show the post-mortem"}, Export{});
  expect_offers({{"declare P0 db down", "declare db down sev 1"},
                 {"is this a sev 2?", "status"},
                 {"this should be a P1", "sev 1"},
                 {"@ann is database lead", "role database @ann"},
                 {"I'm scribe", "role scribe @me"},
                 {"all clear", "resolve"},
                 {"we're all good now", "resolve"}});
  expect_tasks(
      {"postmortem needs an owner", "write the postmortem", "clear the cache", "move to s3"});
  expect_offered_tasks({"page the IC", "comms", "find a comms lead", "all good hosts need a patch",
                        "P1 alerts are muted"});
}

TEST(Grammar, ReadsSeveralLines) {
  const Parsed two{Add{"fix dns"}, Add{"flush cache"}};
  for (const char* text :
       {"fix dns\r\n\r\nflush cache\n", "- fix dns\n- flush cache", "add\nfix dns\nflush cache",
        "todo:\n1) fix dns\n2) flush cache", "add 1. fix dns\n2. flush cache"}) {
    EXPECT_EQ(parsed(text), two) << text;
  }
  EXPECT_EQ(parsed("add fix dns\ndone 1\nlist"),
            (Parsed{Add{"fix dns"}, TaskAction{Action::kDone, {{1}}}, Add{"list"}}));
  EXPECT_EQ(parsed("fix dns @ann\n  in eu\n<https://a.example>\n!red\nsev 2"),
            (Parsed{Add{"fix dns\n  in eu\n<https://a.example>", {"@ann"}, "red"},
                    SetIncident{.severity = "2"}}));
  EXPECT_EQ(parsed("sev 2\nnote:\nfirst\n\n1: second\n- done 1\nStatus: resolved\ndone 2"),
            (Parsed{SetIncident{.severity = "2"},
                    Note{{}, "first\n\n1: second\n- done 1\nStatus: resolved"},
                    TaskAction{Action::kDone, {{2}}}}));
  expect_offered_tasks({"run this\n```\ndone 1\ndone 2\n```"});
  expect_offers({{"done 1\nlist", "done 1"},
                 {"done 1\nundo", "done 1"},
                 {"done 1\ndeclare --new x", "done 1"},
                 {"done 1\n3 !rde", "done 1\n3 !red"},
                 {"- fix dns\n- resolve", "add fix dns\nadd resolve"}});
}

TEST(Grammar, ReadsAMessageThatStartsWithANoteOrAnUpdateAsOneText) {
  const std::string text = "vendor says\nStatus: resolved\n\ndone 1\n/ir resolve\nadd x";
  expect_command({"note " + text, "note:\n" + text, "Note\n" + text}, Note{{}, text});
  expect_command({"update: " + text, "update\n" + text, "status update:\n" + text},
                 SetIncident{.update = text});
  expect_command({"resolve: " + text}, SetIncident{.phase = "resolved", .update = text});
}

TEST(Grammar, UsesTheVocabulary) {
  const auto statuses = StatusSet::make({{"new", "o", false, {}},
                                         {"done", "d", true, {}},
                                         {"doing", ":gear:", false, {}},
                                         {"canceled", "c", true, {}}});
  ASSERT_TRUE(statuses.has_value());
  const std::vector<Severity> severities{{"high", "P1"}, {"low", "Sehr Größe"}};
  const Vocabulary vocabulary{*statuses, severities, "/Inc"};
  EXPECT_EQ(offered("3 !do", vocabulary), (Inputs{"3 !done", "3 !doing"}));
  for (const char* text : {"/inc 3 !doi", "3 is doing", "3 :gear:"}) {
    EXPECT_EQ(parse(text, vocabulary), Parsed{(Update{.tasks = {{3}}, .status = "doing"})}) << text;
  }
  for (const char* text : {"p1", "sev high", "sev P1"}) {
    EXPECT_EQ(parse(text, vocabulary), Parsed{SetIncident{.severity = "high"}}) << text;
  }
  EXPECT_EQ(parse("sev SEHR GRÖSSE", vocabulary), Parsed{SetIncident{.severity = "low"}});
  EXPECT_EQ(parse("declare P1 db down", vocabulary), Parsed{(Declare{"db down", "high"})});
  for (const Command& command :
       Parsed{Declare{"P1 db down"}, Add{"watch !doing"}, Update{{{3}}, "doing"}}) {
    EXPECT_EQ(parse(to_text(command), vocabulary), Parsed{command});
  }
}

TEST(Grammar, AcceptsInputAtEachLimitAndRefusesMore) {
  std::string users;
  for (std::size_t i = 0; i < kUsersMax; ++i) users += " @u" + std::to_string(i);
  const std::string text = repeated("é", kTextCharsMax);
  const std::string link = "<https://a.example/" + repeated("x", kMarkupBytesMax - 22) + "|a>";
  const std::pair<std::string, std::string> cases[] = {
      {"add " + text, "x"},
      {"3: " + text, "x"},
      {"note " + text, "x"},
      {"update: " + text, "x"},
      {"add " + link, "x"},
      {"title: " + repeated("x", kTitleCharsMax), "x"},
      {"declare " + repeated("x", kTitleCharsMax), "x"},
      {"role " + repeated("x", kRoleCharsMax), "x"},
      {"add disk" + users, " @last"},
      {"3" + users, " -@last"},
      {"list" + users, " @last"},
      {"done 1-20", " 21"},
      {"done 1-20", "0000000"},
      {"snooze 7d", "1m"},
      {repeated("fix dns\n", kCommandsMax), "more"},
      {"done 1" + repeated(" ", 159'994), " "}};
  for (const auto& [at_limit, more] : cases) {
    EXPECT_NE(verb_of(parsed(at_limit).front()), "ask") << at_limit.substr(0, 40);
    EXPECT_EQ(offered(at_limit + more), Inputs{}) << at_limit.substr(0, 40);
  }
}

TEST(Grammar, KeepsTheVerbNamesOfStoredRecords) {
  for (const auto& [text, verb] : {std::pair{"x y", "add"},
                                   {"3 me", "update"},
                                   {"close 3", "done"},
                                   {"reopen 3", "reopen"},
                                   {"cancel 3", "cancel"},
                                   {"take 3", "take"},
                                   {"drop 3", "drop"},
                                   {"ls", "list"},
                                   {"", "board"},
                                   {"?", "help"},
                                   {"done", "ask"}}) {
    EXPECT_EQ(verb_of(parsed(text).front()), verb) << text;
  }
}

}  // namespace
}  // namespace slack::incident::grammar_cases
