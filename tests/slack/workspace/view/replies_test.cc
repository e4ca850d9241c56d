// The wording of replies, against a transcript that MUSTER_REWRITE=1 rewrites, and their limits.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/utf8.h"
#include "slack/workspace/outbound/block_limits.h"
#include "tests/slack/domain/incident/chat_replica.h"
#include "tests/support/places.h"

namespace slack::incident {
namespace {

using testing::HasSubstr;
using testing::Not;
using tests::ChatReplica;
using tests::sync;

// Shows a reply as its texts and [buttons].
std::string transcript_of(const std::string& reply) {
  const auto checked = check_message(reply);
  EXPECT_TRUE(checked.has_value()) << reply << ": " << checked.error().message;
  std::string out;
  const auto message = nlohmann::json::parse(reply);
  for (const auto& block : message.at("blocks")) {
    if (block.contains("text")) out += block["text"]["text"].get<std::string>();
    for (const auto& element : block.value("elements", nlohmann::json::array())) {
      out += element["type"] == "button" ? '[' + element["text"]["text"].get<std::string>() + ']'
                                         : '(' + element["text"].get<std::string>() + ')';
    }
    out += '\n';
  }
  return out;
}

TEST(Replies, ReadAsTheTranscriptSays) {
  ChatReplica a('a');
  ChatReplica b('b');
  std::string text;
  std::int64_t now = 1'790'000'000;
  const auto type = [&](std::initializer_list<const char*> lines, const char* user = "U1") {
    for (const char* line : lines) {
      text.append("\n").append(user).append("> /ir ").append(line).append("\n");
      text += transcript_of(a.type(line, user, now += 20).reply);
    }
  };
  type({"",
        "list mine",
        "resolve",
        "undo",
        "timeline",
        "lst mine",
        "add",
        "3 !rde",
        "disk full on db-3 <@U2|ann> <!subteam^S1|@ops> !red",
        "fix dns\nflush the cache me",
        "check lag @nobdy",
        "1 host is down",
        "done 9",
        "take 2",
        "take 2",
        "drop 2",
        "drop 2",
        "2: fix <https://dns.example|the resolver>",
        "remove 4",
        "done 4",
        "undo",
        "top 3",
        "note 1 it is the WAL",
        "1 !done"});
  type({"1 !yellow"}, "U2");
  type({"declare Checkout is down sev 2 <@U2>", "declare Another one", "sev 1", "sev 1",
        "role comms <@U3>", "status identified bad deploy", "snooze 2h", "playbook nope"});
  sync(a, b);
  b.type("2 !red", "U3", now + 5);
  b.type("lead me", "U3", now + 6);
  b.type("add from the other side", "U3", now + 7);
  a.partitioned = true;
  type({"2 !green", "lead me", "add from this side", "undo"});
  sync(a, b);
  a.partitioned = false;
  type({"", "done 5", "2 !green", "1", "resolve: rolled back", "list", "history 2", "timeline",
        "reopen", "settings", "help", "help done"});

  const std::string path = tests::source_dir() + "/tests/slack/workspace/view/replies.txt";
  if (std::getenv("MUSTER_REWRITE") != nullptr) std::ofstream(path) << text;
  std::stringstream stored;
  stored << std::ifstream(path).rdbuf();
  EXPECT_EQ(stored.str(), text) << "If the new replies are right, run with MUSTER_REWRITE=1.";
}

// --- limits ---

// Every text of a reply's blocks, joined.
std::string block_texts(const std::string& reply) {
  std::string texts;
  const auto json = nlohmann::json::parse(reply);
  for (const auto& block : json.at("blocks")) {
    if (block.contains("text")) texts += block.at("text").at("text").get<std::string>() + '\n';
  }
  return texts;
}

void expect_within_limits(const std::string& reply) {
  const auto checked = check_message(reply);
  EXPECT_TRUE(checked.has_value()) << checked.error().message;
}

TEST(RenderLimits, PagesShowEveryTaskOnce) {
  ChatReplica a('a');
  for (int i = 1; i <= 120; ++i) {
    a.type("add " + std::string(i % 2 == 0 ? 290 : 9, 'x'), "U1", 1'000'000 + i);
  }
  std::string all;
  for (int page = 1; page <= 5; ++page) {
    const std::string reply = a.type("list page " + std::to_string(page)).reply;
    expect_within_limits(reply);
    EXPECT_THAT(reply, HasSubstr("Page " + std::to_string(page) + " of 5"));
    EXPECT_EQ(reply.contains("Next page"), page < 5);
    all += block_texts(reply);
  }
  for (int i = 1; i <= 120; ++i) {
    const std::string label = "*#" + std::to_string(i) + '*';
    EXPECT_NE(all.find(label), std::string::npos) << label;
    EXPECT_EQ(all.find(label), all.rfind(label)) << label;
  }
}

TEST(RenderLimits, HoldsAgainstTheLongestTextsNamesAndConflicts) {
  ChatReplica a('a');
  ChatReplica b('b');
  std::string people;
  for (int i = 10; i < 30; ++i) people += " <@" + std::string(30, 'U') + std::to_string(i) + '>';
  std::string text;  // Of ids, which grow when they are shown, and of entities.
  for (int i = 0; i < 100; ++i) text += "@U012AB3CD ";
  text += std::string(1890, '&');
  for (int i = 0; i < 30; ++i) a.type(("add " + text).append(std::to_string(i)).append(people));
  sync(a, b);
  for (int i = 1; i <= 30; ++i) {
    const std::string number = std::to_string(i);
    a.type(number + " !red: " + std::string(2990, '<'), "U1", 1'000'010);
    b.type(number + " !done: " + std::string(2990, '>'), "U2", 1'000'011);
  }
  sync(a, b);
  for (const std::string typed :
       {"", "list all", "1", "timeline", "history 1", "1 !green", "2: short",
        "take 1 2 3 4 5 6 7 8 9 10",
        "done 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30"}) {
    expect_within_limits(a.type(typed, "U3", 1'000'012).reply);
  }
}

TEST(RenderLimits, HoldsForQuestionsAboutHugeInput) {
  ChatReplica a('a');
  for (const std::string& typed :
       {"12 " + std::string(9000, 'x'), '!' + std::string(9000, 'a'),
        "undo " + std::string(9000, '`'), "add " + std::string(9000, '<'),
        "lst " + std::string(290, '&')}) {
    expect_within_limits(a.type(typed).reply);
  }
}

TEST(RenderLimits, ShowsWhatAHostilePeerWroteWithoutBreaking) {
  ChatReplica a('a');
  a.type("add one");
  const std::string id(read_tasks(a.document).tasks.front().id);
  crdt::Edit edit(a.document, crdt::ReplicaId{99}, {{}, "<!channel>"}, crdt::LwwTimestamp{5});
  edit.write(text_path(id), std::string("\xFF<!channel>\n") + std::string(9000, '\x01'));
  edit.write(status_path(id), std::string(9000, '>'));
  edit.write(who_path(id, "<!here>"), "1");
  edit.write(existence_path("zz"), "7B 12");
  edit.write(existence_path("zy"), "99999999999b 12");
  ASSERT_EQ(a.document.apply(edit.finish()), crdt::Applied::kApplied);
  const std::string reply = a.type("").reply;
  expect_within_limits(reply);
  EXPECT_THAT(block_texts(reply), Not(HasSubstr("<!")));
}

RC_GTEST_PROP(RenderLaws, AnyTextIsShownEscapedOnceAndWithinLimits, (std::string raw)) {
  ChatReplica a('a');
  const std::string typed = "add x " + escape(raw) + " y";
  const auto result = a.type(typed);
  const auto checked = check_message(result.reply);
  RC_ASSERT(checked.has_value());
  RC_PRE(result.delta.has_value());
  const std::string stored(read_tasks(a.document).tasks.front().text.value());
  const std::string texts = block_texts(result.reply);
  RC_ASSERT(plain_text(texts).contains(stored));
  RC_ASSERT(!texts.contains("<!"));
}

RC_GTEST_PROP(RenderLaws, NoMixOfReferencesCallsEveryone, ()) {
  const auto pieces = *rc::gen::container<std::vector<std::string>>(rc::gen::element<std::string>(
      "<!channel>", "<!here|here>", "<!everyone>", "<https://evil|good>", "&lt;!channel&gt;", "<",
      ">", "<@U1|x>", "<!subteam^S1|@g>", "|", "!channel", "\"", "&amp;lt;", "*"));
  std::string text = "add x ";
  for (const std::string& piece : pieces) text += piece;
  ChatReplica a('a');
  const auto result = a.type(text + " y");
  const std::string texts = block_texts(result.reply);
  for (const std::string call : {"<!channel", "<!here", "<!everyone"}) {
    RC_ASSERT(!texts.contains(call));
  }
}

TEST(BlockLimits, FindsEachLimitThatIsBroken) {
  const auto section = [](std::size_t chars) {
    return R"({"blocks":[{"type":"section","text":{"type":"mrkdwn","text":")" +
           std::string(chars, 'x') + R"("}}]})";
  };
  const auto repeated = [](std::size_t count, const std::string& block) {
    std::string blocks;
    for (std::size_t i = 0; i < count; ++i) blocks += (i == 0 ? "" : ",") + block;
    return "{\"blocks\":[" + blocks + "]}";
  };
  const std::string divider = R"({"type":"divider"})";
  const std::string long_text =
      R"({"type":"section","text":{"type":"mrkdwn","text":")" + std::string(2401, 'x') + R"("}})";
  EXPECT_TRUE(check_message(section(kSectionCharsMax)).has_value());
  EXPECT_FALSE(check_message(section(kSectionCharsMax + 1)).has_value());
  EXPECT_FALSE(check_message(section(0)).has_value());
  EXPECT_TRUE(check_message(repeated(kBlocksMax, divider)).has_value());
  EXPECT_FALSE(check_message(repeated(kBlocksMax + 1, divider)).has_value());
  EXPECT_FALSE(check_message(repeated(5, long_text)).has_value());
  EXPECT_FALSE(check_message(R"({"blocks":[{"type":"nonsense"}]})").has_value());
  EXPECT_FALSE(check_message("nonsense").has_value());
  EXPECT_FALSE(
      check_message(
          R"({"blocks":[{"type":"divider","block_id":"a"},{"type":"divider","block_id":"a"}]})")
          .has_value());
}

}  // namespace
}  // namespace slack::incident
