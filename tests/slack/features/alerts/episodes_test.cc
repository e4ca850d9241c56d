// Which alerts a closed incident accounts for, and which incidents are duplicates.
#include "slack/features/alerts/show/episodes.h"

#include <gtest/gtest.h>

#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/vocabulary/alert_source.h"

namespace slack::alerts {
namespace {

crdt::WallTime minute(int number) { return crdt::WallTime(std::chrono::minutes(number)); }

FiringId firing_at(int start, std::uint64_t fingerprint = 1) {
  return {minute(start), fingerprint};
}

Episode episode_of(const std::string& slot, const std::vector<FiringId>& firings,
                   std::optional<crdt::WallTime> closed_at = {}) {
  Episode episode{{"T1", slot}, {.start = firings.front().start}, {slot}, closed_at};
  for (const FiringId& id : firings) episode.firings[id] = {id.start};
  return episode;
}

TEST(AlertEpisodes, AClosedIncidentCoversWhatItsResolverSawWhateverTheClocksSay) {
  Episode episode =
      episode_of("a", {firing_at(10), firing_at(12, 2), firing_at(30, 3)}, minute(20));
  for (auto& [id, firing] : episode.firings) {
    firing.demand.emplace();
    episode.seen_flags[id.text()] = id.fingerprint != 2;
  }
  EXPECT_TRUE(covers(episode, firing_at(10)));
  EXPECT_TRUE(covers(episode, firing_at(30, 3))) << "the sender's clock is ahead";
  EXPECT_FALSE(covers(episode, firing_at(12, 2))) << "another peer added it meanwhile";
  EXPECT_TRUE(covers(episode, firing_at(11))) << "another replica of the sender has its own start";
  EXPECT_FALSE(covers(episode, firing_at(15))) << "it fired again";
  episode.notes.insert("1");
  EXPECT_FALSE(covers(episode, firing_at(15, 4)));
  episode.seen_flags[firing_at(15, 4).text()] = true;
  EXPECT_TRUE(covers(episode, firing_at(15, 4))) << "it was among the unlisted";
}

TEST(AlertEpisodes, AnIncidentOfAnOlderReleaseCoversWhatItListedBeforeItClosed) {
  Episode episode = episode_of("a", {firing_at(10), firing_at(25, 3)}, minute(20));
  EXPECT_TRUE(covers(episode, firing_at(10)));
  EXPECT_FALSE(covers(episode, firing_at(25, 3)));
  EXPECT_FALSE(covers(episode, firing_at(15, 2)));
  episode.notes.insert("1");
  EXPECT_TRUE(covers(episode, firing_at(15, 2))) << "it may be among the unlisted";
}

TEST(AlertEpisodes, AMergeHidesNoAlertThatBeganAfterAResolution) {
  const Episode open = episode_of("a", {firing_at(10), firing_at(12, 2)});
  const Episode closed = episode_of("a", {firing_at(10), firing_at(12, 2)}, minute(20));
  Episode unrelated = episode_of("b", {firing_at(30, 3)});
  EXPECT_TRUE(are_duplicates(open, unrelated));
  EXPECT_FALSE(are_duplicates(closed, unrelated));
  EXPECT_TRUE(are_duplicates(closed, episode_of("b", {firing_at(12, 2)})));
  EXPECT_FALSE(are_duplicates(closed, episode_of("b", {firing_at(12, 2), firing_at(30, 3)})));
  unrelated.record.known = "a";
  EXPECT_FALSE(are_duplicates(open, unrelated));
}

TEST(AlertEpisodes, ARepeatedDeclarationYieldsToAnEarlierWithdrawal) {
  crdt::Document document;
  const crdt::Document empty;
  crdt::Edit withdrawal(empty, crdt::ReplicaId{1}, {{1, 1}, "U1"}, {1'000});
  withdrawal.write("i/declared", std::string(kOff));
  crdt::Edit repeat(empty, crdt::ReplicaId{2}, {{2, 2}, std::string(kGrafanaActor)}, {2'000});
  repeat.write("i/declared", std::string(kOn));
  ASSERT_EQ(document.apply(repeat.finish()), crdt::Applied::kApplied);
  EXPECT_TRUE(read_incident(document, {"T1", "new1"}).declared);
  ASSERT_EQ(document.apply(withdrawal.finish()), crdt::Applied::kApplied);
  EXPECT_FALSE(read_incident(document, {"T1", "new1"}).declared);
}

}  // namespace
}  // namespace slack::alerts
