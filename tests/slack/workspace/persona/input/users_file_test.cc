#include "slack/workspace/persona/input/users_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/text/utf8.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace slack::persona {
namespace {

using testing::HasSubstr;

UsersFile accepted_users(std::string_view text) {
  return parse_users_file(text, Sources::kOperator).value();
}

std::string users_error(std::string_view text) {
  const auto file = parse_users_file(text, Sources::kOperator);
  return file ? "accepted" : file.error().message;
}

void expect_users_errors(const std::map<std::string, std::string>& cases) {
  for (const auto& [text, error] : cases) EXPECT_THAT(users_error(text), HasSubstr(error)) << text;
}

const UsersFile kOnVacation = {"", {{"U1", {{":palm_tree:", {"Zoë", ""}}}}}};

TEST(PersonaUsersFile, EquivalentSpellingsGiveTheSameResult) {
  for (const char* text :
       {R"({"lastUpdatedAt": "1", "users": {"U1": {":palm_tree:": {"name": "Zoë"}}}})",
        R"({"U1": {"palm_tree": {"name": "Zo\u00eb", "picture": null}}, "lastUpdatedAt": 1})",
        R"({"Users": {" u1 ": {"🌴": {" NAME": " Zoë ", "picture": ""}}}, "team": null})",
        "\xEF\xBB\xBF{\r\n\"U1\": {\"🌴\": {\"name\": \"Zoë\"}}\r\n}\r\n"}) {
    EXPECT_EQ(accepted_users(text), kOnVacation) << text;
  }
}

TEST(PersonaUsersFile, ReadsUtf16InBothByteOrders) {
  for (const int first_shift : {0, 8}) {
    std::string bytes;
    for (const char16_t unit : std::u16string_view(u"\uFEFF{\"U1\":{\"🌴\":{\"name\":\"Zoë\"}}}")) {
      bytes += static_cast<char>(unit >> first_shift);
      bytes += static_cast<char>(unit >> (8 - first_shift));
    }
    EXPECT_EQ(accepted_users(bytes), kOnVacation);
    EXPECT_THAT(users_error(bytes.substr(2)), HasSubstr("save the file as UTF-8"));
    EXPECT_THAT(users_error(bytes + "x"), HasSubstr("not UTF-8 text"));
    EXPECT_THAT(users_error(bytes.substr(0, 20)), HasSubstr("column 9: not UTF-8 text"));
  }
}

TEST(PersonaUsersFile, ReadsTheTeamAndUsersWithoutPairs) {
  EXPECT_EQ(accepted_users(R"({"team_id": "t1", "users": {"U1": {}, "W2": null}})"),
            (UsersFile{"T1", {{"U1", {}}, {"W2", {}}}}));
  EXPECT_EQ(user_json({}).dump(), "{}");
}

TEST(PersonaUsersFile, RefusesDuplicates) {
  expect_users_errors(
      {{R"({"U1": {}, "U1": {}})", "$.U1: the key appears twice"},
       {R"({"U1": {}, "u1": {}})", R"(appears twice, as "U1" and "u1")"},
       {R"({"U1": {"👍": {"name": "a"}, "thumbsup": {"name": "b"}}})",
        "user U1, emoji :+1:: appears twice"},
       {R"({"U1": {"x": {"name": "a", "name": "a"}}})", "$.U1.x.name: the key appears twice"},
       {R"({"users": {}, "users": {}})", "$.users: the key appears twice"},
       {R"({"team": "T1", "team_id": "T2"})", "appears twice"}});
}

TEST(PersonaUsersFile, ErrorsNameTheUserEmojiAndField) {
  expect_users_errors(
      {{R"({"U1": {"x": {"photo": "a"}}})", R"(user U1, emoji :x:, field "photo": unknown field)"},
       {R"({"U1": {"x": {"name": 7}}})", R"("name": expected a string, found a number)"},
       {R"({"U1": {"x": {"name": "a\u001b"}}})", R"("name": the name contains the control)"},
       {R"({"U1": {"x": {"picture": "a.png"}}})", R"("picture": the picture must be)"},
       {R"({"U1": {"x": {"name": " "}}})", "user U1, emoji :x:: needs"},
       {R"({"U1": {"x": "Ann"}})", "user U1, emoji :x:: expected an object"},
       {R"({"U1": {"a\nb": {}}})", R"(user U1: "a\u000Ab" is not a single emoji)"},
       {R"({"U1": []})", "user U1: expected an object"},
       {R"({"ann": {}})", R"(user "ann" is not a Slack id)"},
       {R"({"users": {}, "U1": {}})", R"(field "U1": unknown field)"},
       {"[]", "found an array"}});
}

TEST(PersonaUsersFile, SyntaxErrorsGiveLineAndColumn) {
  expect_users_errors({{"{\r\n \"ü\": {},}", "line 2, column 10: invalid JSON: remove the comma"},
                       {"{\n// a\n}", "line 2, column 1: invalid JSON: comments"},
                       {"{'U1': {}}", "double quotes"},
                       {"{\"U1\" {}}", "column 7: invalid JSON: unexpected '{'; expected ':'"},
                       {"{\"U1\": {", "line 1, column 9: invalid JSON: the file ends too early"},
                       {"{\"Zo\xEB\": {}}", "line 1, column 5: not UTF-8"},
                       {std::string("{}\0{", 4), "line 1, column 3"},
                       {"```json\n{}\n```", "Markdown"},
                       {"[1e999]", "too large"},
                       {" \n", "empty"}});
}

TEST(PersonaUsersFile, LimitsPairsAndNesting) {
  nlohmann::json users;
  for (std::size_t i = 0; i < kPairsMax; ++i) users["U1"][std::to_string(i)]["name"] = "a";
  EXPECT_EQ(accepted_users(users.dump()).users.at("U1").size(), kPairsMax);
  users["U1"]["x"]["name"] = "a";
  EXPECT_EQ(users_error(users.dump()), "user U1: has 201 pairs; the limit is 200");
  EXPECT_THAT(users_error(std::string(1 << 20, '[')), HasSubstr("nested more than 16"));
}

UsersFile random_users_file(crdt::Rng& rng) {
  const char* keys[] = {"default", ":default:", ":+1::skin-tone-2:", ":休暇:"};
  const char* names[] = {"", "Zoë 🌴", "\"a\\", "<!here>"};
  const char* pictures[] = {"", "s3://b/a b", "https://example.com/%20?a", "http://[::1]:1"};
  UsersFile file;
  for (auto left = rng.below(8); left > 0; --left) {
    UserEntry& user = file.users[std::string("U").append(std::to_string(rng.below(3)))];
    const PairEntry pair{names[rng.below(4)], pictures[rng.below(4)]};
    if (pair != PairEntry{}) user[keys[rng.below(4)]] = pair;
  }
  return file;
}

std::string written_users(const UsersFile& file) {
  nlohmann::json users = nlohmann::json::object();
  for (const auto& [id, entry] : file.users) users[id] = user_json(entry);
  return users.dump();
}

TEST(PersonaUsersFile, WrittenFilesReadBackAndCorruptOnesFailCleanly) {
  crdt::Rng rng(tests::seed_of(2));
  for (std::uint64_t round = 0; round < tests::kLawCases; ++round) {
    const UsersFile file = random_users_file(rng);
    std::string text = written_users(file);
    ASSERT_EQ(accepted_users(text), file) << text;
    ASSERT_NE(users_error(text.substr(0, rng.below(text.size()))), "accepted") << text;
    text[rng.below(text.size())] = static_cast<char>(rng.next());
    if (const auto altered = parse_users_file(text, Sources::kOperator)) {
      ASSERT_EQ(accepted_users(written_users(*altered)), *altered) << text;
    } else {
      ASSERT_EQ(to_valid_utf8(altered.error().message), altered.error().message) << text;
    }
  }
}

}  // namespace
}  // namespace slack::persona
