// The text of tickets, the trackers' files and the reading of their answers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/rng.h"
#include "tests/slack/features/tickets/ticket_laws.h"
#include "tests/support/case_count.h"

namespace slack::tickets {
namespace {

Connection connection_to(const std::string& kind) {
  return {&trackers().at(kind), fake::IssueTracker(kind).settings()};
}

TrackerAnswer answer_from(const std::string& kind, int status, const std::string& body) {
  return read_answer(connection_to(kind), trackers().at(kind).create,
                     {.status = status, .body = body});
}

TEST(TicketText, StaysTextInEveryTracker) {
  const std::vector<std::string> parts{"`",
                                       "``",
                                       "````````",
                                       "\n",
                                       "\r\n",
                                       "\n\n",
                                       "    ",
                                       " ",
                                       "/close",
                                       "@all",
                                       "#1",
                                       "!2",
                                       "GH-3",
                                       "OPS-4",
                                       "~bug",
                                       "<img src=x>",
                                       "</code>",
                                       "<!--",
                                       "[a](b)",
                                       "![",
                                       "]",
                                       "\\",
                                       "\"",
                                       "'",
                                       "&amp;",
                                       "*",
                                       "|",
                                       "${token}",
                                       "https://a.test/1",
                                       ":smile:",
                                       "\t",
                                       "\xE2\x80\xA8",
                                       "\xff",
                                       "\xC2\xA0",
                                       "é",
                                       "😀",
                                       std::string(1, '\0'),
                                       std::string(120, 'x')};
  for (std::uint64_t seed = 0; seed < tests::case_count<std::uint64_t>(300, 30'000); ++seed) {
    crdt::Rng rng({static_cast<std::uint8_t>(seed), static_cast<std::uint8_t>(seed >> 8U)});
    std::string text;
    for (auto left = rng.below(12); left > 0; --left) text += parts[rng.below(parts.size())];
    ASSERT_EQ(tests::broken_text_law(text), "") << "seed " << seed;
  }
}

TEST(TicketText, AnOrdinaryTitleIsUnchangedAndALongOneIsCut) {
  EXPECT_EQ(inert_line("Move web-1 to the new pool: 50% (R & D)!"),
            "Move web-1 to the new pool: 50% (R & D)!");
  const std::string title =
      values_of({std::string(400, '@'), "", "", "", ""}, "m")["inert_summary"];
  EXPECT_LE(title.size(), kSummaryBytesMax);
  EXPECT_THAT(title, testing::EndsWith("…"));
}

TEST(TrackerAnswers, GiveEachTrackersOwnReasonWithoutTheToken) {
  EXPECT_EQ(
      answer_from("jira", 400, R"({"errorMessages":[],"errors":{"priority":"is required"}})").error,
      R"(Jira Cloud answered HTTP 400: "priority: is required")");
  EXPECT_EQ(answer_from("gitlab", 400, R"({"message":{"title":["is too long"]}})").error,
            R"(GitLab answered HTTP 400: "title: is too long")");
  EXPECT_EQ(answer_from("gitea", 401, R"({"message":"no t0ken-of-the-tracker here"})").error,
            R"(Gitea refuses the token with HTTP 401: "no (hidden) here")");
}

TEST(TrackerAnswers, AreClassifiedByTheRulesOfTheFile) {
  using Kind = TrackerAnswer::Kind;
  const TrackerAnswer secondary =
      answer_from("github", 403, R"({"message":"You have exceeded a secondary rate limit."})");
  EXPECT_EQ(secondary.kind, Kind::kThrottled);
  EXPECT_EQ(secondary.wait, std::chrono::seconds(60));
  EXPECT_EQ(
      answer_from("linear", 200,
                  R"({"errors":[{"message":"x","extensions":{"code":"INTERNAL_SERVER_ERROR"}}]})")
          .kind,
      Kind::kUnavailable);
  EXPECT_EQ(answer_from("gitea", 200, "<html>Sign in</html>").kind, Kind::kUnavailable);
  EXPECT_EQ(state_of(connection_to("gitlab"), {{"state", "closed"}, {"moved_to_id", 9}}),
            TicketState::kMissing);
  EXPECT_THAT(
      project_in(connection_to("github"), {{"id", 1}, {"has_issues", false}}).error().message,
      testing::HasSubstr("issues are turned off"));
}

TEST(TrackerAnswers, ATicketWithAnUnsafeAddressOrNameIsNoTicket) {
  const Connection gitea = connection_to("gitea");
  EXPECT_TRUE(link_in(gitea, {{"number", 1}, {"html_url", "https://a.test/1"}}));
  EXPECT_FALSE(link_in(gitea, {{"number", 1}, {"html_url", "javascript:alert(1)"}}));
  EXPECT_FALSE(link_in(gitea, {{"number", "../x"}, {"html_url", "https://a.test/1"}}));
  EXPECT_FALSE(link_in(gitea, {{"html_url", "https://a.test/1"}}));
}

TEST(TrackerAnswers, ARedirectIsResolvedWithinTheOrigin) {
  for (const auto& [location, target] :
       std::map<std::string, std::string>{{"/c?d=http://e", "https://a.test/c?d=http://e"},
                                          {"c#d", "https://a.test/api/c"},
                                          {"?page=2", "https://a.test/api/b?page=2"},
                                          {"//a.test/c", "https://a.test/c"},
                                          {"https://A.test:443/c", "https://A.test:443/c"},
                                          {"https://a.test:80/c", ""},
                                          {"ftp://a.test/c", ""},
                                          {"/c\r\nHost: b.test", ""}})
    EXPECT_EQ(redirect_target("https://a.test/api/b?q=/", location).value_or(""), target);
}

TEST(TrackerAnswers, NoRedirectLeavesTheOrigin) {
  const std::vector<std::string> parts{"https:", "http:", "/", "//",   "\\", "a.test",
                                       "b.test", "@",     ":", ":443", ".",  "..",
                                       "?",      "#",     " ", "\t",   "%2f"};
  for (std::uint64_t seed = 0; seed < tests::case_count<std::uint64_t>(3'000, 60'000); ++seed) {
    crdt::Rng rng({static_cast<std::uint8_t>(seed), static_cast<std::uint8_t>(seed >> 8U)});
    std::string location;
    for (auto left = rng.below(7); left > 0; --left) location += parts[rng.below(parts.size())];
    ASSERT_EQ(tests::broken_redirect_law(location), "") << "seed " << seed;
  }
}

TEST(TrackerFiles, AMistakeIsNamed) {
  const std::string file(tracker_files().front().content);
  EXPECT_THAT(parse_tracker(file + "tilte: x\n").error().message, testing::HasSubstr("tilte"));
  EXPECT_THAT(parse_tracker(file + "errors: [{means: fine}]\n").error().message,
              testing::HasSubstr("expected one of"));
}

}  // namespace
}  // namespace slack::tickets
