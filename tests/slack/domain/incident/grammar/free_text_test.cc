// What becomes of text that is not a command.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>

#include "tests/slack/domain/incident/grammar/expectations.h"
#include "tests/support/places.h"

namespace slack::incident::grammar_cases {
namespace {

// `typed` starts with "/ir " or "@Muster ". Returns the command, or "? " and the first button's.
std::string result_of(std::string_view typed) {
  const Source source = typed.starts_with('/') ? Source::kSlashCommand : Source::kMention;
  const Command command = parse(typed.substr(typed.find(' ')), tests::three_tasks(source)).front();
  const Ask* ask = std::get_if<Ask>(&command);
  if (ask == nullptr) return to_text(command);
  const auto adds = [](const Choice& choice) { return choice.command.starts_with("add "); };
  EXPECT_TRUE(std::ranges::any_of(ask->choices, adds)) << typed;
  return ask->choices.empty() ? "?" : "? " + ask->choices[0].command;
}

// Each result starts with the given text.
void expect_results(const std::vector<std::pair<std::string, std::string>>& cases) {
  for (const auto& [typed, result] : cases) {
    EXPECT_THAT(result_of(typed), testing::StartsWith(result)) << typed;
  }
}

TEST(FreeTextRules, AddWhatReadsAsATask) {
  for (const char* typed : {"/ir disk full on db-3 @ann",
                            "/ir purge the queue",
                            "/ir page loads slowly",
                            "/ir disk full",
                            "/ir db-3 is down",
                            "/ir the cache is cold @ann",
                            "/ir wait for DNS",
                            "/ir rollback @ann",
                            "/ir make sure backups are running",
                            "/ir write the incident report",
                            "/ir add monitoring",
                            "/ir scale the workers to 3",
                            "/ir restart 2 pods",
                            "/ir frobnicate the widget",
                            "/ir we need to rotate the keys",
                            "/ir todo: new certificate",
                            "/ir fail over",
                            "/ir - is it down?",
                            "@Muster @ann restart 2 pods",
                            "@Muster + restart 2 pods",
                            "@Muster add --text restart 2 pods",
                            "@Muster @ann can you check the logs?",
                            "@Muster add thanks"}) {
    EXPECT_THAT(result_of(typed), testing::StartsWith("add ")) << typed;
  }
}

TEST(FreeTextRules, OfferTheTasksOfAMentionWithoutAdd) {
  expect_results({{"@Muster restart 2 pods", "? add restart 2 pods"},
                  {"@Muster disk full on db-3 @ann", "? add disk full on db-3 @ann"},
                  {"@Muster todo: new certificate", "? add todo: new certificate"},
                  {"@Muster - is it down?", "? add is it down?"},
                  {"@Muster fix dns\n  in eu", "? add --text fix dns\n  in eu"},
                  {"@Muster todo:\n- fix dns\n- flush cache", "? add fix dns\nadd flush cache"},
                  {"@Muster @ann fix dns\nflush cache", "? add fix dns @ann\nadd flush cache"}});
  for (const char* text : {"add\n- fix dns\n- flush cache", "add fix dns\nflush cache",
                           "@ann fix dns\n@bob flush cache", "done 1\nadd fix dns\n  in eu"}) {
    EXPECT_EQ(parse(text, tests::three_tasks(Source::kMention)).size(), 2U) << text;
  }
}

TEST(FreeTextRules, ChangeNothingForChatterOrFacts) {
  for (const char* typed :
       {"@Muster thanks!", "@Muster thank you :pray:", "@Muster hi", "@Muster ok",
        "@Muster :+1:", "@Muster good bot", "@Muster are you there?", "@Muster not resolved yet",
        "@Muster disk full", "/ir dns", "/ir nice work @ann", "/ir invite @dee",
        "/ir assign 1 to dee", "/ir ignore that", "/ir wrong channel"}) {
    EXPECT_THAT(result_of(typed), testing::StartsWith("? add ")) << typed;
  }
  for (const char* typed :
       {"/ir symptom: card payments fail since 14:02", "/ir customers: about 1200 orders lost",
        "/ir deploy 4127 failed", "@Muster fyi error rate is down to 2%"}) {
    EXPECT_THAT(result_of(typed), testing::StartsWith("? note")) << typed;
  }
}

TEST(FreeTextRules, AskBeforeAddingWhatOnlyTheConsoleCanSet) {
  for (const char* typed :
       {"/ir postmortem publish", "/ir postmortem in review", "/ir publish the postmortem"}) {
    EXPECT_THAT(result_of(typed), testing::StartsWith("? add ")) << typed;
  }
  expect_results({{"/ir draft the postmortem", "add draft the postmortem"},
                  {"/ir publish the postmortem on the blog", "add publish the postmortem on"},
                  {"/ir due diligence on the vendor", "add due diligence"}});
}

TEST(FreeTextRules, FillThePostmortemOnlyAfterAColon) {
  expect_results({{"/ir summary: card payments fail since 14:02", "summary: card payments"},
                  {"/ir Impact:1200 orders lost", "impact: 1200 orders lost"},
                  {"/ir root cause: deploy 4127 @ann", "cause: deploy 4127 @ann"},
                  {"@Muster Lessons learned: test the failover", "lessons: test the failover"},
                  {"/ir impact:\n- EU\n- done 1", "impact: - EU\n- done 1"},
                  {"/ir impcat: 1200 orders", "? impact: 1200 orders"},
                  {"/ir causes: a deploy", "? cause: a deploy"},
                  {"/ir summary checkout failed for an hour", "? summary: checkout failed"},
                  {"/ir cause of the failed deploy", "add cause of the failed deploy"},
                  {"/ir impact", "? add impact"},
                  {"/ir cause:", "? add cause"},
                  {"/ir help impact", "help impact"},
                  {"/ir help cause", "help "},
                  {"/ir impact analysis for billing", "add impact analysis for billing"},
                  {"/ir cause of the leak", "add cause of the leak"},
                  {"/ir root cause analysis @ann", "add root cause analysis"},
                  {"/ir pause the deploys", "add pause the deploys"},
                  {"/ir add impact: count the orders", "add impact: count the orders"}});
  expect_command({"impact: 1200 orders"}, AddToPostmortem{"impact", "1200 orders"});
}

TEST(FreeTextRules, EndASectionAtTheNext) {
  const Parsed both{AddToPostmortem{"impact", "EU\nresolved by then"},
                    AddToPostmortem{"cause", "DNS\n- impact: none"}};
  for (const char* text : {"impact: EU\nresolved by then\ncause: DNS\n- impact: none",
                           "Impact:\nEU\nresolved by then\n\nRoot cause:\nDNS\n- impact: none"}) {
    EXPECT_EQ(parse(text, tests::three_tasks(Source::kSlashCommand)), both) << text;
  }
  expect_command({"note: the report\nimpact: EU"}, Note{std::nullopt, "the report\nimpact: EU"});
}

TEST(FreeTextRules, AnswerQuestionsAndReportNames) {
  expect_results({{"@Muster who's on 3?", "show 3"},
                  {"@Muster what's left to do", "list"},
                  {"@Muster any updates?", "status"},
                  {"@Muster catch me up", "status"},
                  {"@Muster how do I add a task?", "help add"},
                  {"@Muster what can you do", "help"},
                  {"/ir who's on 3?", "? show 3"},
                  {"/ir summary", "status"},
                  {"/ir roles", "status"},
                  {"/ir actions", "list"},
                  {"/ir follow-ups", "follow-ups"},
                  {"/ir incidents", "incidents"},
                  {"/ir list incidents", "incidents"},
                  {"/ir new", "declare"}});
}

TEST(FreeTextRules, RunClearNewsAndOfferTheLikelyCommandOtherwise) {
  expect_results({{"/ir identified: expired cert", "status identified: expired cert"},
                  {"/ir resolved - cert was renewed", "resolve: cert was renewed"},
                  {"@Muster mark this incident as resolved", "resolve"},
                  {"@Muster we're monitoring now", "status monitoring"},
                  {"@Muster @dee is taking over as IC", "lead @dee"},
                  {"@Muster I'm taking over as IC from @ann", "? lead @me"},
                  {"/ir handover @dee", "? lead @dee"},
                  {"@Muster I'll handle comms", "? role comms @me"},
                  {"/ir rename Checkout and cart are down", "? title: Checkout and cart"},
                  {"/ir new Database is down", "? declare Database is down"},
                  {"/ir create incident Site is down sev 1", "? declare Site is down sev 1"},
                  {"/ir close", "? resolve"},
                  {"/ir end", "? resolve"},
                  {"/ir cancel incident", "? resolve"},
                  {"@Muster false alarm", "? mark as false alarm"},
                  {"/ir mitigated", "? status monitoring"},
                  {"@Muster it's back, reopening", "? reopen"},
                  {"@Muster don't close 3 yet", "? show 3"},
                  {"@Muster I can't take 2", "? drop 2"},
                  {"@Muster looking at 1 now", "? take 1"},
                  {"@Muster roll back api is done", "? done 3"},
                  {"/ir done page the vendor", "? done 2"},
                  {"@Muster please wake up whoever's on call for the database", "? help page"},
                  {"@Muster escalate this, nobody is answering", "? escalate"},
                  {"@Muster stop paging me, I'm here", "? ack"},
                  {"@Muster stop reminding us", "? snooze"},
                  {"@Muster oops, undo that", "? undo"}});
}

// The inputs are model-labelled. The rules have been corrected with their help.
TEST(FreeTextRules, SeparateTheTasksOfASampleFromTheRest) {
  std::ifstream file(tests::source_dir() + "/tests/slack/domain/incident/grammar/free_text.jsonl");
  std::map<std::string, int> added;
  for (std::string line; std::getline(file, line);) {
    const auto row = nlohmann::json::parse(line);
    const std::string text = row.at("text");
    EXPECT_EQ(tests::broken_parse_law(text.substr(text.find(' '))), "") << text;
    const std::string result = result_of(text);
    const bool offers = text.starts_with('@') && row.at("kind") == "task";
    added[row.at("kind")] += result.starts_with("add ") || (offers && result.starts_with("? add "));
  }
  EXPECT_GE(added.at("task"), 44);
  EXPECT_LE(added.at("command") + added.at("conversation"), 1);
}

}  // namespace
}  // namespace slack::incident::grammar_cases
