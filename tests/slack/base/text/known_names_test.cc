#include "slack/base/text/known_names.h"

#include <gtest/gtest.h>

#include "crdt/base/rng.h"
#include "slack/base/text/ascii.h"

namespace {

using slack::NameMatch;

// Returns a key, "" or an error.
std::string meant_among_team(std::string_view typed, NameMatch match = NameMatch::kBeginning) {
  const slack::KnownNames team{{"priya-nair", "Priya Nair"}, {"priyanka", "Priyanka Rao"},
                               {"tom", "Tomás O’Neill"},     {"tb", "Tom"},
                               {"alex", "Alex Kim"},         {"akim", "Alex Kim"}};
  const auto key = slack::key_meant_by(typed, team, match);
  return key ? *key : key.error().message;
}

TEST(KnownNames, AShownNameIsFoundInAnyCaseAndWithAnyPunctuation) {
  for (const char* typed : {"Priya Nair", " priya  NAIR", "“Priya Nair”.", "PRIYA-NAIR"})
    EXPECT_EQ(meant_among_team(typed, NameMatch::kWhole), "priya-nair") << typed;
  EXPECT_EQ(meant_among_team("TOMÁS O'NEILL", NameMatch::kWhole), "tom");
  for (const char* typed : {"priya", "Nair", "", " ", "...", "\xff"})
    EXPECT_EQ(meant_among_team(typed, NameMatch::kWhole), "") << typed;
}

TEST(KnownNames, AKeyPrecedesANameAndAFirstNamePrecedesABeginning) {
  EXPECT_EQ(meant_among_team("Tom"), "tom");
  EXPECT_EQ(meant_among_team("priya"), "priya-nair");
  EXPECT_EQ(meant_among_team("priyan"), "priyanka");
  EXPECT_EQ(meant_among_team("priya n"), "priya-nair");
  EXPECT_EQ(meant_among_team("priyan", NameMatch::kFirstWord), "");
  EXPECT_EQ(meant_among_team("ak"), "");
}

TEST(KnownNames, AnAmbiguousNameIsRefusedWithItsCandidates) {
  EXPECT_EQ(meant_among_team("pri"),
            "\"pri\" could be Priya Nair (priya-nair) or Priyanka Rao (priyanka)");
  EXPECT_EQ(meant_among_team("alex kim"),
            "\"alex kim\" could be Alex Kim (alex) or Alex Kim (akim)");
  slack::KnownNames many;
  for (const char c : std::string("abcdefg")) many.push_back({std::string("db-") + c, "Database"});
  EXPECT_TRUE(slack::key_meant_by("database", many, NameMatch::kExact)
                  .error()
                  .message.ends_with("Database (db-e) or 2 more"));
}

TEST(KnownNames, EveryKeyAndShownNameFindsItsEntry) {
  crdt::Rng rng({96});
  const std::array parts{"Ann", "anna", "É", "API", " ", "-", ": ", "支払", "7", "🔥"};
  for (int round = 0; round < 500; ++round) {
    slack::KnownNames known;
    for (int i = 0; i < 6; ++i) {
      std::string shown = "A";
      for (auto size = rng.below(4); size > 0; --size) shown += parts.at(rng.below(parts.size()));
      known.push_back({"k" + std::to_string(i), std::string(slack::trim(shown))});
    }
    for (const slack::KnownName& name : known) {
      const auto& [key, shown] = std::tie(name.key, name.shown);
      ASSERT_EQ(slack::key_meant_by(key, known, NameMatch::kBeginning).value(), key);
      const auto found =
          slack::names_meant_by(slack::to_lower(shown), known, NameMatch::kBeginning);
      ASSERT_EQ(std::ranges::count(found, key, &slack::KnownName::key), 1) << shown;
      ASSERT_EQ(found.size(), std::ranges::count(known, shown, &slack::KnownName::shown)) << shown;
    }
  }
}

}  // namespace
