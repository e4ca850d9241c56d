// Alerts that reach both sides of a partition. Peer 2 is the side that is cut off.
#include "crdt/document/path.h"
#include "node/state/records.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "tests/node/replica/alerts/desk.h"

namespace tests::alerts {
namespace {

TEST(AlertPartition, ALateDuplicateUndoesNothingThatPeopleSet) {
  Desk desk;
  desk.configure("alerts", R"({"rules": [{"lead": "U2", "severity": "1"}]})");
  desk.split_off(2);
  const json alert = desk.alert("web-1");
  EXPECT_EQ(desk.deliver({alert}), "opened");
  for (const char* text : {"sev 3", "title: Cache is cold", "lead me", "resolve"})
    desk.command(text);
  EXPECT_EQ(desk.deliver({alert}, 2), "opened");
  desk.rejoin();
  const SeenIncident incident = desk.only(2);
  EXPECT_EQ(std::tie(incident.title, incident.severity, incident.lead),
            std::tuple("Cache is cold", "3", "U1"));
  EXPECT_TRUE(incident.resolved);
  EXPECT_EQ(incident.conflicts, 0U);
  EXPECT_EQ(incident.mentions("declared"), 1);
  EXPECT_EQ(incident.mentions("as firing"), 1);
}

// The sides see different first alerts, so they choose different names.
void open_on_both_sides(Desk& desk, bool resolves) {
  desk.split_off(2);
  const json first = desk.alert("web-1");
  desk.deliver({first});
  desk.run(2s);
  const json second = desk.alert("web-2");
  desk.deliver({desk.ended(first), second});
  desk.command(resolves ? "resolve" : "sev 2");
  desk.deliver({second}, 2);
  desk.command("add Roll back", 2);
  ASSERT_NE(desk.only(0).name, desk.only(2).name);
}

TEST(AlertPartition, MergesIncidentsThatTheSidesNamedDifferently) {
  for (const bool resolves : {false, true}) {
    Desk desk;
    open_on_both_sides(desk, resolves);
    const std::vector<std::string> channels{desk.only(0).channel, desk.only(2).channel};
    desk.rejoin();
    const SeenIncident incident = desk.only(1);
    EXPECT_EQ(incident.resolved, resolves);
    EXPECT_EQ(incident.severity, resolves ? "" : "2");
    EXPECT_EQ(incident.mentions("web-1” as firing"), 1);
    EXPECT_EQ(incident.mentions("web-2” as firing"), 1);
    for (const std::string& channel : channels) desk.ir("add From " + channel, "U1", 0, channel);
    for (const std::string& channel : channels) {
      EXPECT_THAT(desk.ir("list", "U1", 0, channel),
                  AllOf(HasSubstr("Roll back"), HasSubstr(channels[0]), HasSubstr(channels[1])));
    }
  }
}

TEST(AlertPartition, ForgetRemovesTheTextOfMergedIncidentsForGood) {
  Desk desk;
  open_on_both_sides(desk, false);
  desk.rejoin();
  const json late = desk.alert("web-9");
  desk.deliver({late});
  ASSERT_EQ(desk.stores_with("HighErrorRate"), 3);
  EXPECT_EQ(desk.post("/forget", json{{"channel", desk.only().name}}.dump()).status, 200);
  desk.run(90s);
  EXPECT_EQ(desk.deliver({late}), "repeated");
  desk.deliver({desk.ended(late)});
  EXPECT_THAT(desk.incidents(), IsEmpty());
  EXPECT_EQ(desk.stores_with("HighErrorRate"), 0);
  EXPECT_EQ(desk.deliver({desk.alert("web-9")}), "opened");
}

TEST(AlertPartition, ASideThatMissedAnEpisodeJoinsTheCurrentOne) {
  Desk desk;
  desk.split_off(2);
  const json old = desk.alert("web-1");
  desk.deliver({old});
  desk.deliver({desk.ended(old)});
  desk.command("resolve");
  const json current = desk.alert("web-1");
  EXPECT_EQ(desk.deliver({current}), "opened");
  EXPECT_EQ(desk.deliver({current}, 2), "opened");
  desk.rejoin();
  const auto incidents = desk.incidents(2);
  ASSERT_THAT(incidents, SizeIs(2));
  EXPECT_TRUE(incidents[0].resolved);
  EXPECT_FALSE(incidents[1].resolved);
  EXPECT_THAT(incidents[1].timeline, ElementsAre(HasSubstr("declared"), HasSubstr("as firing")));
}

TEST(AlertPartition, NotesAResolutionThatOnlyTheOtherSideReceived) {
  Desk desk;
  desk.split_off(2);
  const json alert = desk.alert("web-1");
  desk.deliver({alert});
  EXPECT_EQ(desk.deliver({desk.ended(alert)}, 2), "unmatched");
  EXPECT_THAT(desk.incidents(2), IsEmpty());
  desk.rejoin();
  EXPECT_THAT(desk.only().timeline, ElementsAre(HasSubstr("declared"), HasSubstr("as firing"),
                                                HasSubstr("“HighErrorRate on web-1” as resolved")));
}

TEST(AlertPartition, ALateResolutionOnTheOtherSideDoesNotEndTheNextFiring) {
  Desk desk;
  const json first = desk.alert("web-1");
  desk.deliver({first});
  desk.run(5s);
  const json resolution = desk.ended(first);
  desk.split_off(2);
  desk.run(5s);
  const json second = desk.alert("web-1");
  desk.deliver({second});
  desk.run(5s);
  desk.deliver({resolution}, 2);
  desk.rejoin();
  EXPECT_THAT(desk.attentions(2), SizeIs(1));
  EXPECT_EQ(desk.only().mentions("as resolved"), 1);
  desk.deliver({desk.ended(second)}, 2);
  EXPECT_THAT(desk.attentions(2), IsEmpty());
}

TEST(AlertPartition, AFiringThatWasDatedInTheFutureDoesNotOutliveLaterOnes) {
  Desk desk;
  json early = desk.alert("web-1");
  early["startsAt"] = slack::timestamp_text(desk.now() + 1h);
  for (const json& alert : {early, desk.alert("web-1")}) {
    desk.deliver({alert});
    desk.run(5s);
    desk.deliver({desk.ended(alert)});
    desk.run(5s);
    EXPECT_THAT(desk.attentions(), IsEmpty());
  }
}

TEST(AlertPartition, MergesTheSummariesOfAStorm) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1}})");
  desk.deliver({desk.alert("web-1")});
  desk.split_off(2);
  EXPECT_EQ(desk.deliver({desk.alert("web-1")}, 0, "search"), "capped");
  desk.run(2s);
  EXPECT_EQ(desk.deliver({desk.alert("web-1")}, 2, "login"), "capped");
  desk.rejoin();
  ASSERT_THAT(desk.incidents(), SizeIs(2));
  EXPECT_EQ(desk.incidents().back().mentions("as firing"), 2);
}

TEST(AlertPartition, AResolutionCountsForAnAlertThatTheOtherSideListedElsewhere) {
  Desk desk;
  desk.deliver({desk.alert("web-1")});
  desk.run(5s);
  desk.split_off(2);
  desk.command("resolve", 2);
  desk.run(2s);
  const json later = desk.alert("web-2");
  EXPECT_EQ(desk.deliver({later}, 2), "opened");
  desk.run(2s);
  EXPECT_EQ(desk.deliver({later}, 0), "updated");
  desk.command("resolve", 2);
  desk.rejoin();
  desk.run(30s);
  ASSERT_THAT(desk.incidents(), SizeIs(2));
  EXPECT_EQ(desk.incidents().back().mentions("web-2” as firing"), 1);
  EXPECT_THAT(desk.attentions(), IsEmpty());
}

std::map<std::string, crdt::Document> documents_of(Desk& desk, std::size_t peer,
                                                   std::string_view prefix) {
  node::MemoryStore store = desk.cluster.placed(peer);
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  EXPECT_TRUE(repository.open());
  std::map<std::string, crdt::Document> documents;
  for (const std::string& key : repository.document_keys(prefix, {}, SIZE_MAX))
    documents.emplace(key, repository.copy_of(key).value());
  store.abort();
  return documents;
}

// A peer can get the resolved summary before the resolver's version of the alert's record.
TEST(AlertPartition, ASummaryClosesAnAlertThatAnotherPeerHasAlsoListed) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1}})");
  const json alert = desk.alert("web-1");
  desk.deliver({alert});
  desk.deliver({alert}, 0, "login");
  desk.run(5s);
  desk.split_off(2);
  EXPECT_EQ(desk.deliver({alert}, 0, "search"), "capped");
  EXPECT_EQ(desk.deliver({alert}, 2, "search"), "capped");
  desk.command("resolve", 2);

  const auto summary = slack::incident::ChannelId::from_name(desk.incidents(2).back().name).value();
  const slack::alerts::IncidentFacts resolved{
      .id = summary,
      .closure = slack::alerts::IncidentClosure{},
      .seen_flags = slack::incident::read_seen_flags(
          documents_of(desk, 2, summary.incident_key()).at(summary.incident_key()))};
  int closed = 0;
  for (const auto& [key, document] :
       documents_of(desk, 0, slack::documents::kGroupedAlert.prefix)) {
    slack::alerts::AlertRecord record{key};
    crdt::for_each_below(document, "l", [&](const auto&, auto leaves, auto) {
      record.listings.push_back(slack::unpack<slack::alerts::Listing>(leaves.front().value));
    });
    closed += record.current().home() == summary && resolved.has_closed(record) ? 1 : 0;
  }
  EXPECT_EQ(closed, 2);
}

}  // namespace
}  // namespace tests::alerts
