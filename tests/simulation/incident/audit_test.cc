// Each checker accepts the evidence of a real run, and fails when that evidence is altered.
#include "simulation/incident/audit.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <tuple>

#include "crdt/document/edit.h"
#include "simulation/check/boards.h"
#include "simulation/incident/event_checks.h"
#include "simulation/incident/message_checks.h"
#include "simulation/incident/notice_tally.h"
#include "simulation/incident/people_checks.h"
#include "simulation/incident/postmortem_checks.h"
#include "simulation/incident/record_checks.h"
#include "simulation/plan/incidents.h"
#include "simulation/run/run.h"
#include "slack/workspace/chat/notify/notice_phrases.h"

namespace {

using namespace simulation;
using slack::fake::ChannelMessage;

struct PlayedIncidents {
  IncidentEvidence evidence;
  std::optional<Failure> failure;
};

// `prepare` can schedule faults.
PlayedIncidents play_incidents(const std::string& text,
                               const std::function<void(Cluster&, Scheduler&)>& prepare = {}) {
  const Plan plan = parse_plan(text).value();
  Scheduler scheduler;
  Trace trace;
  Coverage coverage;
  Cluster cluster(plan.options, scheduler, trace, coverage);
  IncidentWorkload workload(
      plan, cluster, scheduler, [] { return true; }, [](const auto&, auto) {});
  const auto pass = [&](Duration time) {
    const Time until = scheduler.now() + time;
    while (scheduler.step(until)) continue;
  };
  if (prepare) prepare(cluster, scheduler);
  workload.schedule();
  pass(plan.options.length);
  auto failure = audit_incidents(workload, {0, 1}, pass, coverage);
  return {workload.evidence(0), std::move(failure)};
}

const PlayedIncidents& sample_incidents() {
  static const PlayedIncidents kPlayed = play_incidents(R"(
options nodes=2 incidents=2 length_us=30000000
0:05.000000 incident user=UI1 channel=CI1 to=a doubles=b@0:01.000000 text=/ir declare Outage k1x
0:07.000000 incident user=UI1 channel=CI1 to=b text=/ir add job k2x <@UI2>
0:09.000000 incident user=UI1 channel=CI1 to=a text=@app note seen k3x
0:11.000000 incident user=UI3 channel=CI1 to=a text=/ir 1 !red
0:11.000000 incident user=UI4 channel=CI1 to=b text=/ir 1 !green
0:13.000000 incident user=UI1 channel=CI2 to=a text=/ir declare Outage k6x
0:15.000000 incident user=UI1 channel=CI1 to=a text=/ir declare --new Outage k7x
)");
  return kPlayed;
}

class IncidentChecks : public testing::Test {
 protected:
  [[nodiscard]] std::optional<Check> violated() const {
    Coverage coverage;
    auto failure = check_incident_events(evidence, coverage);
    if (!failure) failure = check_incident_messages(evidence, coverage);
    return check_of(failure);
  }

  StoredIncident& incident() {
    return *std::ranges::find(evidence.incidents, "CI1", &StoredIncident::channel);
  }

  SentRequest& request(std::size_t index) {
    return evidence.requests.at(incident().history.at(index).request);
  }

  void erase_messages(const std::string& to, std::string_view text) {
    const auto erased = std::erase_if(evidence.messages.at(to), [&](const ChannelMessage& message) {
      return has_text(message.blocks, text);
    });
    ASSERT_GT(erased, 0U) << text;
  }

  // Shows the first message to `to` again. Returns the new post.
  NoticePost& post_again(const std::string& to) {
    NoticePost post = *std::ranges::find(evidence.posts, to, &NoticePost::to);
    std::vector<ChannelMessage>& messages = evidence.messages.at(to);
    ChannelMessage message = *std::ranges::find(
        messages, post.id, [](const ChannelMessage& one) { return post_id(one.metadata); });
    post.id = "notice-again";
    message.metadata = R"({"id":"notice-again"})";
    messages.push_back(message);
    return evidence.posts.emplace_back(post);
  }

  std::vector<ChannelMessage>& summaries() {
    return evidence.messages.at(std::string(kAnnouncementsChannel));
  }

  IncidentEvidence evidence = sample_incidents().evidence;
};

TEST(IncidentRecordChecks, FindAnEarlyNextIncidentAndAMovedResolution) {
  using slack::incident::EventType;
  const PlayedIncidents played = play_incidents(R"(
options nodes=2 incidents=1 length_us=30000000
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k1x
0:08.000000 incident user=UI1 channel=CI1 to=b text=/ir resolve
0:11.000000 incident user=UI1 channel=CI1 to=a text=/ir reopen
0:14.000000 incident user=UI1 channel=CI1 to=b text=/ir undo
0:17.000000 incident user=UI2 channel=CI1 to=a text=/ir declare Outage k5x
)");
  ASSERT_EQ(played.failure.value_or(Failure{}).detail, "");
  const auto violated_without = [&](EventType type) {
    IncidentEvidence evidence = played.evidence;
    for (slack::incident::Activity& activity : evidence.incidents.front().handlings) {
      std::erase_if(activity.events, [&](const auto& event) { return event.type == type; });
    }
    Coverage coverage;
    return check_of(check_incident_records(evidence, coverage));
  };
  EXPECT_EQ(violated_without(EventType::kResolved), Check::kIncidentFollowsResolvedOne);
  EXPECT_EQ(violated_without(EventType::kResolutionCorrected), Check::kUndoRestoresResolutionTime);
}

TEST(PostmortemChecks, FindALostParagraphUnlessItWasUndoneOrItsDiskWasLost) {
  const PlayedIncidents played = play_incidents(R"(
options nodes=2 incidents=1 length_us=30000000
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k1x
0:08.000000 incident user=UI1 channel=CI1 to=a text=/ir impact: users saw k2x
0:11.000000 incident user=UI1 channel=CI1 to=b text=/ir undo
0:14.000000 incident user=UI2 channel=CI1 to=a text=/ir impact: users saw k4x
0:14.000000 incident user=UI2 channel=CI1 to=b text=/ir impact: users saw k5x
)");
  ASSERT_EQ(played.failure.value_or(Failure{}).detail, "");
  IncidentEvidence evidence = played.evidence;
  Coverage coverage;
  const auto violated = [&] { return check_of(check_postmortems(evidence, coverage)); };
  EXPECT_EQ(violated(), std::nullopt);
  EXPECT_EQ(coverage.count(CoveragePoint::kParagraphInConflict), 2U);
  EXPECT_EQ(coverage.count(Check::kPostmortemKeepsParagraphs), (CheckCount{.ran = 2}));

  std::erase_if(evidence.messages.at("UI2"), [](const ChannelMessage& message) {
    return has_text(message.blocks, slack::chat::kSectionEditedPhrase);
  });
  EXPECT_EQ(check_of(check_incident_messages(evidence, coverage)), Check::kNoticesAreDelivered);

  StoredIncident& incident = evidence.incidents.front();
  crdt::Edit edit(incident.document, {77}, {}, {1});
  edit.write("i/postmortem/impact", "users saw k4x");
  edit.write("i/postmortem/cause", "users saw k5x");
  std::ignore = incident.document.apply(edit.finish());
  EXPECT_EQ(violated(), Check::kPostmortemKeepsParagraphs);
  evidence.lost_documents.insert(incident.key);
  EXPECT_EQ(violated(), std::nullopt);
  EXPECT_EQ(coverage.count(Check::kPostmortemKeepsParagraphs).excused, 2U);
}

// The two handlings of the last request have different texts.
TEST(Postmortem, KeepsBothSidesOfAPartitionAfterARequestThatEachHandled) {
  const Plan plan = parse_plan(R"(
options nodes=2 incidents=1 length_us=60000000
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k1x
0:10.000000 fault partition for=0:30.000000 nodes=a
0:12.000000 incident user=UI1 channel=CI1 to=a text=/ir impact: users saw k2x
0:12.000000 incident user=UI2 channel=CI1 to=b text=/ir impact: users saw k3x
0:20.000000 incident user=UI3 channel=CI1 to=a doubles=b@0:01.000000 text=/ir impact: users saw k4x
)")
                        .value();
  const Report report = run(plan, {});
  EXPECT_EQ(report.failure.value_or(Failure{}).detail, "");
  EXPECT_GT(report.coverage.count(CoveragePoint::kIncidentHandledTwice), 0U);
}

TEST(Postmortem, KeepsTheParagraphsOfBothIncidentsOfAMerge) {
  const Plan plan = parse_plan(R"(
options nodes=3 incidents=1 length_us=90000000
0:05.000000 fault partition for=1:10.000000 nodes=c
0:30.000000 incident user=UI1 channel=CI1 to=a text=/ir declare --new Outage k1x
0:50.000000 incident user=UI2 channel=CNEW1 to=c text=/ir sev 2
0:53.000000 incident user=UI2 channel=CNEW1 to=c text=/ir cause: a fault in k3x
0:56.000000 incident user=UI1 channel=CNEW1 to=a text=/ir cause: a fault in k4x
)")
                        .value();
  const Report report = run(plan, {});
  EXPECT_EQ(report.failure.value_or(Failure{}).detail, "");
  EXPECT_GT(report.coverage.count(CoveragePoint::kIncidentMerged), 0U);
}

// The peers are down when the edit is signed. It is delivered again only after the reminder.
TEST(IncidentReminder, MayHaveTheOldTextOnlyIfItsSenderLackedTheEdit) {
  const auto stop_until_retry = [](Cluster& cluster, Scheduler& scheduler) {
    for (const NodeIndex node : {0U, 1U}) {
      scheduler.at(
          12s, [&cluster, node] { cluster.machine(node).process().crash(CrashKind::kProcess); });
      scheduler.at(30s, [&cluster, node] { cluster.machine(node).process().start(); });
    }
  };
  const std::string plan = R"(
options nodes=2 incidents=1 length_us=120000000
0:04.000000 incident user=UI1 channel=CI1 to=a text=/ir add job k1x
0:08.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Outage k2x
0:16.000000 incident user=UI2 channel=CI1 to=a doubles=a@1:20.000000 text=/ir 1: text k3x
0:18.000000 incident user=UI1 channel=CI1 to=a doubles=a@0:30.000000 text=/ir 1 !green
)";
  PlayedIncidents played = play_incidents(plan, stop_until_retry);
  EXPECT_EQ(played.failure.value_or(Failure{}).detail, "");
  IncidentEvidence& evidence = played.evidence;
  const std::vector<ShownLine> lines = lines_shown(evidence, "CI1", "reminder-");
  EXPECT_TRUE(
      std::ranges::any_of(lines, [](const auto& line) { return has_text(line.text, "job k1x"); }));
  for (NoticePost& post : evidence.posts)
    post.incident_known = evidence.incidents.front().document.version();
  Coverage coverage;
  EXPECT_EQ(check_of(check_incident_messages(evidence, coverage)), Check::kRemindersAreDelivered);
}

TEST_F(IncidentChecks, FindAWrongMissingOrRewrittenName) {
  Coverage coverage;
  const auto violation = [&] { return check_of(check_people(evidence, coverage)); };
  EXPECT_EQ(violation(), std::nullopt);
  EXPECT_GT(coverage.count(Check::kDirectoryMatchesSlack).ran, 0U);
  StoredPerson& person = evidence.people.at("UI2");
  for (int write = 0; write < 4; ++write) {
    crdt::Edit edit(person.document, {77}, {}, {1});
    edit.write("facts", person.document.winner("facts")->value);
    std::ignore = person.document.apply(edit.finish());
  }
  EXPECT_EQ(violation(), Check::kDirectoryWritesAreBounded);
  person.time_zone = "Asia/Tokyo";
  EXPECT_EQ(violation(), Check::kDirectoryMatchesSlack);
  person.document = {};
  EXPECT_EQ(violation(), Check::kParticipantsAreInDirectory);
}

TEST_F(IncidentChecks, AcceptARunWithoutFaults) {
  EXPECT_EQ(sample_incidents().failure.value_or(Failure{}).detail, "");
  EXPECT_EQ(incident().history.size(), 5U);
  EXPECT_EQ(request(0).fresh_deliveries, 1U);
}

TEST_F(IncidentChecks, FindAnEventThatNobodyRequested) {
  incident().handlings[0].actor = "UI2";
  EXPECT_EQ(violated(), Check::kEventWasRequested);
}

TEST_F(IncidentChecks, FindAnEventOfAnotherVerb) {
  request(1).step.text = "/ir done 1";
  EXPECT_EQ(violated(), Check::kEventsFitTheVerb);
}

TEST_F(IncidentChecks, FindARequestListedTwice) {
  incident().history.push_back(incident().history.back());
  EXPECT_EQ(violated(), Check::kHistoryHasRequestOnce);
}

TEST_F(IncidentChecks, FindARequestAppliedAgain) {
  incident().handlings.push_back(incident().handlings[2]);
  EXPECT_EQ(violated(), Check::kKnownRequestIsNotReapplied);
}

TEST_F(IncidentChecks, FindASecondTaskOrNote) {
  for (const std::size_t index : {1U, 2U}) {
    evidence = sample_incidents().evidence;
    auto again = incident().handlings[index];
    again.events[0].task = again.events[0].subject = "another";
    incident().handlings.push_back(again);
    EXPECT_EQ(violated(), Check::kRequestCreatesOneItem);
  }
}

TEST_F(IncidentChecks, FindAnAcknowledgedRequestWithoutEventsUnlessItsDiskWasLost) {
  evidence.requests[{1, 2}] = request(1);
  EXPECT_EQ(violated(), Check::kAcknowledgedRequestHasEvents);
  evidence.lost_requests.insert({1, 2});
  EXPECT_EQ(violated(), std::nullopt);
}

TEST_F(IncidentChecks, FindAHistoryOutOfOrder) {
  std::swap(incident().history[1], incident().history[2]);
  EXPECT_EQ(violated(), Check::kHistoryIsCausal);
}

TEST_F(IncidentChecks, FindPeersWithDifferentHistories) {
  Coverage coverage;
  EXPECT_FALSE(compare_histories(evidence, sample_incidents().evidence, coverage));
  incident().history.pop_back();
  EXPECT_TRUE(compare_histories(evidence, sample_incidents().evidence, coverage));
}

TEST_F(IncidentChecks, FindAFieldThatTheEventsDoNotExplain) {
  incident().history[0].events.back().after = "another title";
  EXPECT_EQ(violated(), Check::kEventsReplayToFields);
  evidence = sample_incidents().evidence;
  incident().handlings[0].events.pop_back();
  EXPECT_EQ(violated(), Check::kEventsReplayToFields);
}

TEST_F(IncidentChecks, FindASecondOrMissingChannel) {
  evidence.created.push_back(evidence.created.at(0));
  EXPECT_EQ(violated(), Check::kDeclarationCreatesOneChannel);
  evidence.created.clear();
  EXPECT_EQ(violated(), Check::kDeclarationCreatesOneChannel);
  evidence.refusals.push_back({"conversations.create", ""});
  EXPECT_EQ(violated(), std::nullopt);
}

TEST_F(IncidentChecks, ExcuseADuplicateOnlyFromASecondOwnerOrAfterARefusedSearch) {
  NoticePost& again = post_again("CI1");
  again.fault_free = false;
  EXPECT_EQ(violated(), Check::kNoticeIsPostedOnce);
  again.known = {};
  EXPECT_EQ(violated(), std::nullopt);
  again.fault_free = true;
  EXPECT_EQ(violated(), Check::kNoticeIsPostedOnce);
  evidence.refusals.push_back({"conversations.history", "CI1", again.sent});
  EXPECT_EQ(violated(), std::nullopt);
}

TEST_F(IncidentChecks, FindADuplicateUnderAnotherNoticeId) {
  post_again("UI2").notices = {1};
  EXPECT_EQ(violated(), Check::kNoExtraNotices);
}

TEST_F(IncidentChecks, FindAMissingChannelNotice) {
  erase_messages("CI1", "declared the incident");
  EXPECT_EQ(violated(), Check::kNoticesAreDelivered);
}

TEST_F(IncidentChecks, FindAMissingAssignmentUnlessSlackRefusedIt) {
  erase_messages("UI2", slack::chat::kTaskAssignedPhrase);
  EXPECT_EQ(violated(), Check::kNoticesAreDelivered);
  evidence.refusals.push_back({"chat.postMessage", "UI2"});
  EXPECT_EQ(violated(), std::nullopt);
}

TEST_F(IncidentChecks, FindAnUnreportedConflict) {
  erase_messages(evidence.messages.at("UI3").empty() ? "UI4" : "UI3",
                 slack::chat::kValueInConflictPhrase);
  EXPECT_EQ(violated(), Check::kNoticesAreDelivered);
}

TEST_F(IncidentChecks, FindAMissingReminder) {
  for (const char* text : {slack::chat::kNoLeadReminderPhrase, slack::chat::kUpdateReminderPhrase,
                           slack::chat::kTaskReminderPhrase}) {
    evidence = sample_incidents().evidence;
    erase_messages("CI1", text);
    EXPECT_EQ(violated(), Check::kRemindersAreDelivered) << text;
  }
}

TEST_F(IncidentChecks, FindASecondOrMissingSummary) {
  summaries().push_back(summaries().at(0));
  EXPECT_EQ(violated(), Check::kPublicIncidentHasOneSummary);
  summaries().clear();
  EXPECT_EQ(violated(), Check::kPublicIncidentHasOneSummary);
}

TEST_F(IncidentChecks, FindAStaleSummary) {
  summaries().at(0).blocks = "Another title in <#CI1>";
  EXPECT_EQ(violated(), Check::kSummaryIsCurrent);
}

TEST_F(IncidentChecks, FindTheSummaryOfAPrivateIncident) {
  summaries().push_back({.blocks = "<#CI2>"});
  EXPECT_EQ(violated(), Check::kPrivateIncidentHasNoSummary);
}

TEST(IncidentChannel, HasOneIncidentAfterACommandToAPeerThatLackedItsLink) {
  const Plan plan = parse_plan(R"(
options nodes=3 incidents=1 length_us=90000000
0:05.000000 fault partition for=1:10.000000 nodes=c
0:30.000000 incident user=UI1 channel=CI1 to=a text=/ir declare --new Outage k1x
0:50.000000 incident user=UI2 channel=CNEW1 to=c text=/ir sev 2
)")
                        .value();
  const Report report = run(plan, {});
  EXPECT_EQ(report.failure.value_or(Failure{}).detail, "");
  EXPECT_GT(report.coverage.count(CoveragePoint::kIncidentMerged), 0U);
}

// Both peers crash after Slack has executed an update. The title changes back before the next call.
TEST(IncidentSummary, IsCorrectedAfterAnUpdateWhoseSenderCrashed) {
  const auto crash_at_update = [](Cluster& cluster, Scheduler& scheduler) {
    cluster.api().observe([&cluster, &scheduler, done = false](const ExecutedCall& sent) mutable {
      if (!has_text(sent.call.body, "CANNOUNCE") || !has_text(sent.call.body, "Wrong")) return;
      if (std::exchange(done, true)) return;
      for (const NodeIndex node : {0U, 1U}) {
        scheduler.after(
            1ms, [&cluster, node] { cluster.machine(node).process().crash(CrashKind::kProcess); });
        scheduler.after(1s, [&cluster, node] { cluster.machine(node).process().start(); });
        cluster.api().conditions(node).down = true;
      }
      scheduler.at(40s, [&cluster] { cluster.api().reset_conditions(); });
    });
  };
  const std::string plan = R"(
options nodes=2 incidents=1 length_us=60000000
0:05.000000 incident user=UI1 channel=CI1 to=a text=/ir declare Right
0:20.000000 incident user=UI1 channel=CI1 to=a text=/ir title: Wrong
0:30.000000 incident user=UI1 channel=CI1 to=a text=/ir title: Right
)";
  EXPECT_EQ(play_incidents(plan, crash_at_update).failure.value_or(Failure{}).detail, "");
}

}  // namespace
