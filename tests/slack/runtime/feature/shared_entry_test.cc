#include "slack/runtime/feature/shared_entry.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <nlohmann/json.hpp>
#include <set>
#include <vector>

namespace {

using EntryValues = std::vector<std::string>;  // "" is a deletion.

crdt::Document entry_after(crdt::Document document, std::uint64_t peer, const EntryValues& values) {
  for (const std::string& value : values) {
    crdt::Edit edit(document, {peer}, {crdt::request_id_of({value}), ""},
                    {static_cast<std::int64_t>(peer) * 1000});
    value.empty() ? slack::delete_entry(edit) : slack::write_entry(edit, value);
    document.apply(edit.finish());
  }
  return document;
}

nlohmann::json entry_merge(const std::string& base, const EntryValues& earlier,
                           const EntryValues& later) {
  const crdt::Document common = entry_after({}, 1, {base});
  crdt::Document merged = entry_after(common, 2, earlier);
  merged.merge(entry_after(common, 3, later).fragment({}));
  return nlohmann::json::parse(slack::read_entry(merged).value_or("null"));
}

void expect_entry(const std::string& base, const EntryValues& one, const EntryValues& other,
                  const char* result) {
  EXPECT_EQ(entry_merge(base, one, other), nlohmann::json::parse(result)) << base;
  EXPECT_EQ(entry_merge(base, other, one), nlohmann::json::parse(result)) << base;
}

TEST(SharedEntry, KeepsChangesOfDifferentFields) {
  expect_entry(R"({"email":"a","name":"A"})", {R"({"email":"b"})"},
               {R"({"email":"a","name":"A","zone":"UTC"})"}, R"({"email":"b","zone":"UTC"})");
  expect_entry(R"({"publishers":["U1"]})", {"{}"}, {R"({"publishers":["U1"],"title":"T"})"},
               R"({"title":"T"})");
}

TEST(SharedEntry, TakesTheLaterChangeOfOneField) {
  const char* one = R"({"steps":[1]})";
  const char* two = R"({"steps":[2]})";
  EXPECT_EQ(entry_merge("{}", {one}, {two}).dump(), two);
  EXPECT_EQ(entry_merge(one, {two}, {two, one}).dump(), one);
}

TEST(SharedEntry, ARemovalWinsOverEveryWayToGiveItBack) {
  expect_entry(R"({"operator":true})", {"{}"}, {"{}", R"({"operator":true})"}, "{}");
  expect_entry(R"({"members":["a"]})", {"{}"}, {R"({"managers":["a"]})"}, R"({"managers":[]})");
  expect_entry(R"({"contacts":[{"ntfy":"a"}]})", {"{}"},
               {R"({"contacts":[{"ntfy":"a","after":"1m"}]})"}, R"({"contacts":[]})");
  expect_entry(R"({"permissions":{"resolve":["U1","U2"]}})",
               {R"({"permissions":{"resolve":"U1"}})"}, {"{}"},
               R"({"permissions":{"resolve":["U1"]}})");
  expect_entry("{}", {R"({"deactivated":"2027-01-01T09:00:00+09:00"})"},
               {R"({"deactivated":"2027-01-01T01:00:00Z"})"},
               R"({"deactivated":"2027-01-01T09:00:00+09:00"})");
}

TEST(SharedEntry, ADeletionWinsAndANewEntryInheritsNothing) {
  expect_entry("{}", {""}, {R"({"operator":true})"}, "null");
  expect_entry("{}", {"", R"({"name":"New"})"}, {R"({"operator":true})"}, R"({"name":"New"})");
}

TEST(SharedEntry, AnEarlierReleaseCanAddWhatWasDeleted) {
  crdt::Document document = entry_after({}, 1, {"{}", ""});
  document.merge(entry_after({}, 2, {"{}"}).fragment({}));
  crdt::Edit edit(document, {3}, {}, {});
  edit.write("value", R"({"name":"A"})");
  document.apply(edit.finish());
  EXPECT_EQ(slack::read_entry(document), R"({"name":"A"})");
}

TEST(SharedEntry, DoesNotGrowWithEveryChange) {
  EntryValues values(600);
  for (std::size_t i = 0; i < values.size(); ++i) values[i] = nlohmann::json{{"name", i}}.dump();
  EXPECT_LT(entry_after({}, 1, values).leaf_count(), 510U);
}

RC_GTEST_PROP(SharedEntry, AListHasWhatOneSideHasAndNeitherHasTakenOut, ()) {
  std::set<int> ever;
  std::set<int> last;
  const auto draw = [&] {
    last.clear();
    for (int item = 0; item < 5; ++item) {
      if (*rc::gen::arbitrary<bool>()) last.insert(item);
    }
    ever.insert(last.begin(), last.end());
    return nlohmann::json{{"managers", last}}.dump();
  };
  const std::string base = draw();
  const std::set<int> first = last;
  std::set<int> expected;
  std::set<int> taken_out;
  std::vector<EntryValues> sides(2);
  for (EntryValues& side : sides) {
    ever = first;
    for (int edits = *rc::gen::inRange(1, 4); edits > 0; --edits) side.push_back(draw());
    for (const int item : ever) (last.contains(item) ? expected : taken_out).insert(item);
  }
  std::erase_if(expected, [&](int item) { return taken_out.contains(item); });
  RC_ASSERT(entry_merge(base, sides[0], sides[1]).at("managers").get<std::set<int>>() == expected);
}

}  // namespace
