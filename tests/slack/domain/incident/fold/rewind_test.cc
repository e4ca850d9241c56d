#include "slack/domain/incident/fold/rewind.h"

#include <gmock/gmock.h>

#include "crdt/base/rng.h"
#include "slack/domain/incident/model/activity_order.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/timeline_key.h"
#include "tests/slack/domain/incident/chat_replica.h"

namespace slack::incident::rewind_cases {
namespace {

using testing::ElementsAre;

// The tasks that are not removed, and the incident's fields.
std::vector<std::string> shown_in(const crdt::Document& document) {
  tests::ChatReplica channel('a');
  channel.document = document;
  std::vector<std::string> lines = channel.board();
  std::erase_if(lines, [](const std::string& line) { return line.ends_with(" removed"); });
  const Incident incident = read_incident(document, {"T1", "C1"});
  if (!incident.declared) return lines;
  for (const Field* field :
       {&incident.title, &incident.severity, &incident.lead, &incident.update}) {
    lines.emplace_back(field->value());
  }
  lines.emplace_back(incident.phase_name());
  return lines;
}

std::vector<std::string> shown_at(const crdt::Document& document,
                                  const std::vector<crdt::Bytes>& records, std::int64_t second) {
  return shown_in(
      rewind(document, to_history(records), crdt::WallTime(std::chrono::seconds(second))));
}

std::string any_change(crdt::Rng& rng) {
  const std::vector<std::string> patterns{"add job # <@U2>",
                                          "done #",
                                          "reopen #",
                                          "# !red",
                                          "take #",
                                          "drop #",
                                          "#: text #",
                                          "remove #",
                                          "restore #",
                                          "top #",
                                          "undo",
                                          "sev #",
                                          "lead",
                                          "title: no #",
                                          "resolve",
                                          "update: #?",
                                          "reopen",
                                          "status monitoring"};
  std::string text = patterns[rng.below(patterns.size())];
  std::ranges::replace(text, '#', static_cast<char>('1' + rng.below(4)));
  return text;
}

TEST(Rewind, GivesWhatUsersSawEvenAfterTheEarlierEventsHaveExpired) {
  for (std::uint8_t seed = 0; seed < 10; ++seed) {
    crdt::Rng rng(crdt::Rng::Seed{seed});
    tests::ChatReplica channel('a');
    std::vector<std::pair<std::vector<std::string>, std::ptrdiff_t>> seen;
    for (std::int64_t second = 1000; second < 1060; ++second) {
      channel.type(any_change(rng), "U1", second);
      seen.emplace_back(shown_in(channel.document), std::ssize(channel.timeline));
    }
    for (std::int64_t second = 1000; second < 1060; ++second) {
      const auto& [shown, records] = seen[static_cast<std::size_t>(second - 1000)];
      ASSERT_EQ(shown_at(channel.document, channel.timeline, second), shown)
          << +seed << ' ' << second;
      const std::vector<crdt::Bytes> later(channel.timeline.begin() + records,
                                           channel.timeline.end());
      ASSERT_EQ(shown_at(channel.document, later, second), shown) << +seed << ' ' << second;
    }
  }
}

TEST(Rewind, ReadsTheEntriesOfTheFirstRelease) {
  tests::ChatReplica channel('a');
  std::vector<crdt::Bytes> entries;
  std::int64_t second = 1000;
  for (const char* text :
       {"add one <@U2>", "add two", "1 !red", "take 2", "2: other", "done 1 2"}) {
    entries.push_back(channel.type(text, "U1", ++second).entry);
  }
  EXPECT_THAT(shown_at(channel.document, entries, 1001), ElementsAre("1 assigned one [U2]"));
  EXPECT_THAT(shown_at(channel.document, entries, 1004),
              ElementsAre("1 red one [U2]", "2 assigned two [U1]"));
}

TEST(ActivityOrder, GivesTheSameSequenceInPiecesAsAtOnce) {
  crdt::Rng rng(crdt::Rng::Seed{7});
  std::array<tests::ChatReplica, 2> sides{tests::ChatReplica('a'), tests::ChatReplica('b')};
  std::multimap<std::int64_t, crdt::Bytes> records;  // By the second in their keys.
  for (int step = 0; step < 300; ++step) {
    // Requests arrive late, and some are retried on the other side.
    tests::Typed typed{any_change(rng), "U1", 1000 + step / 3 - static_cast<int>(rng.below(9)),
                       std::to_string(step)};
    for (std::size_t side = rng.below(2); side < 2; ++side, typed.at += 2) {
      const fake::Served result = sides.at(side).type(typed);
      if (!result.delta) continue;
      records.emplace(typed.at, result.entry);
      if (step % 7 != 0) records.emplace(typed.at, result.activity);
    }
    if (step % 20 == 0) tests::sync(sides[0], sides[1]);
  }
  ActivityOrder order;
  History pieces;
  std::vector<crdt::Bytes> all;
  for (const auto& [second, record] : records) {
    order.add(all.emplace_back(record));
    while (auto next = order.take(static_cast<std::uint64_t>(second))) pieces.push_back(*next);
  }
  EXPECT_GT(pieces.size(), 100U);
  while (auto next = order.take()) pieces.push_back(*next);
  EXPECT_TRUE(pieces == to_history(all));
}

}  // namespace
}  // namespace slack::incident::rewind_cases
