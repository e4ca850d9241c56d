#include "node/engine/driver.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "crdt/repository/keyspace.h"
#include "node/engine/memory_store.h"
#include "slack/workspace/inbound/signature.h"
#include "tests/node/engine/call_log.h"
#include "tests/support/admin_tokens.h"

namespace {

using node::CommitFailure;
using node::Driver;
using node::ExchangeId;
using node::HttpReply;
using node::HttpRequest;
using node::MemoryStore;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using namespace std::chrono_literals;

node::ReplicaConfig config() {
  node::ReplicaConfig config;
  config.name = "a";
  config.signing_secret = "secret";
  config.admin_tokens = tests::admin_tokens();
  config.gossip.cluster = "test";
  config.gossip.identity.bytes.fill(7);
  return config;
}

class DriverTest : public testing::Test {
 protected:
  void start(const node::ReplicaConfig& settings = config()) {
    driver = std::make_unique<Driver>(loud_store, performer, settings, crdt::Rng::Seed{1}, now);
    call_log.clear();
  }

  // Returns a signed `/ir <text>` request.
  HttpRequest command(std::string text, const std::string& channel = "C1") {
    HttpRequest request;
    request.exchange = ExchangeId{++exchanges};
    request.method = "POST";
    request.target = "/slack/commands";
    request.content_type = "application/x-www-form-urlencoded";
    const std::string timestamp = "1790000000";
    request.body = "team_id=T1&channel_id=" + channel +
                   "&user_id=U1&user_name=ann&command=%2Fir&text=" + std::move(text) +
                   "&api_app_id=A1&trigger_id=t" + std::to_string(exchanges);
    request.timestamps = {timestamp};
    request.signatures = {slack::sign(config().signing_secret, 1790000000s, request.body)};
    return request;
  }

  HttpRequest status() {
    HttpRequest request;
    request.exchange = ExchangeId{++exchanges};
    request.listener = node::Listener::kAdmin;
    request.method = "GET";
    request.target = "/status";
    request.authorization = tests::kReader;
    return request;
  }

  void submit(node::Event event) { ASSERT_TRUE(driver->submit(std::move(event))); }

  void pass(std::chrono::milliseconds time) {
    now.steady += time;
    now.wall += time;
  }

  // Returns the channel's task list.
  std::string list() {
    submit(command("list"));
    driver->run_batch(now);
    return performer.replies.back().body;
  }

  crdt::Now now{crdt::Instant(100s), crdt::WallTime(1790000000s)};
  std::vector<std::string> call_log;
  MemoryStore memory;
  tests::LoggingStore loud_store{memory, call_log};
  tests::LoggingPerformer performer{call_log};
  node::RollbackDetector detector{now};
  std::unique_ptr<Driver> driver;
  std::uint64_t exchanges = 0;
};

constexpr const char* kRefused = "cannot store changes";

TEST_F(DriverTest, TimesOnlyAuthenticEvents) {
  start();
  int readings = 0;
  driver->time_events_with([&readings] { return crdt::Instant(++readings * 250us); });
  list();
  EXPECT_EQ(readings, 0);
  for (const char* secret : {"secret", "forged"}) {
    HttpRequest event = command("");
    event.content_type = "application/json; charset=utf-8";
    event.body = R"({"type":"url_verification","challenge":"c"})";
    event.signatures = {slack::sign(secret, 1790000000s, event.body)};
    submit(event);
  }
  driver->run_batch(now);
  EXPECT_THAT(performer.parsing_ms, ElementsAre(0.25));
}

// The store may have been replaced, so the replica's cached state may not match it.
TEST_F(DriverTest, AFailureBetweenCommitsRebuildsTheReplicaFromTheStore) {
  start();
  submit(command("add+one"));
  loud_store.fail_ahead();
  driver->run_batch(now);
  EXPECT_THAT(call_log, Contains("drop links"));
  EXPECT_THAT(performer.notices, Contains(HasSubstr("a damaged page")));
  EXPECT_FALSE(driver->read_only());
  EXPECT_THAT(list(), HasSubstr("one"));
}

TEST_F(DriverTest, ASecondFailureInARowWaitsForTheProbe) {
  start();
  for (const bool second : {false, true}) {
    loud_store.fail_ahead();
    list();
    EXPECT_EQ(driver->read_only(), second);
  }
  list();
  EXPECT_EQ(driver->wake_at(), now.steady + Driver::kProbeEvery);
  pass(Driver::kProbeEvery);
  list();
  EXPECT_FALSE(driver->read_only());
}

TEST_F(DriverTest, NewSettingsApplyAtOnceAndSurviveARebuild) {
  start();
  node::ReplicaConfig next = config();
  next.signing_secret = "rotated";
  driver->reconfigure(next);
  EXPECT_THAT(list(), HasSubstr("Refused"));
  EXPECT_THAT(call_log, Not(Contains("drop links")));

  loud_store.fail_ahead();
  list();
  ASSERT_THAT(call_log, Contains("drop links"));
  EXPECT_THAT(list(), HasSubstr("Refused"));

  next.previous_signing_secret = config().signing_secret;
  driver->reconfigure(next);
  EXPECT_THAT(list(), Not(HasSubstr("Refused")));
}

TEST_F(DriverTest, PerformsNothingBeforeTheCommit) {
  start();
  submit(command("add+one"));
  submit(status());
  EXPECT_THAT(call_log, IsEmpty());
  driver->run_batch(now);
  EXPECT_THAT(call_log, ElementsAre("committed", "reply 2", "reply 1"));
  EXPECT_EQ(memory.commits(), 2U);  // The start, and the two requests together.
}

TEST_F(DriverTest, NothingOfAFailedCommitIsPerformed) {
  for (const CommitFailure failure : {CommitFailure::kDiskFull, CommitFailure::kIo}) {
    start();
    const auto before = memory.contents();
    memory.fail_next_commit(failure);
    submit(node::LinkOpened{{1}, ""});
    submit(command("add+lost"));
    submit(node::Wake{});
    driver->run_batch(now);
    EXPECT_EQ(call_log[0], "commit failed");
    EXPECT_THAT(call_log, Not(Contains("send")));
    EXPECT_THAT(call_log, Not(Contains("dial")));
    ASSERT_EQ(performer.replies.size(), 1U);
    EXPECT_THAT(performer.replies[0].body, HasSubstr(kRefused));
    for (const auto& [key, value] : before) EXPECT_EQ(memory.contents().at(key), value);
    performer.replies.clear();
  }
}

TEST_F(DriverTest, DropsLinksAndPendingRepliesBeforeItRepliesAgain) {
  start();
  submit(status());
  submit(status());
  driver->run_batch(now);
  call_log.clear();
  memory.fail_next_commit(CommitFailure::kDiskFull);
  submit(status());
  submit(status());
  driver->run_batch(now);
  EXPECT_THAT(call_log, ElementsAre("commit failed", "drop links", "drop exchanges below 3",
                                    "aborted", "aborted", "reply 3", "reply 4"));
}

TEST_F(DriverTest, AFullDiskServesReadsAndRefusesChangesUntilAWriteSucceeds) {
  start();
  submit(command("add+first"));
  driver->run_batch(now);
  memory.set_disk_full(true);
  submit(command("add+second"));
  driver->run_batch(now);
  EXPECT_TRUE(driver->read_only());
  EXPECT_THAT(performer.replies.back().body, HasSubstr(kRefused));
  EXPECT_THAT(list(), AllOf(HasSubstr("first"), Not(HasSubstr("second"))));

  // Space is freed, but the driver does not notice before its next probe.
  memory.set_disk_full(false);
  submit(command("add+third"));
  driver->run_batch(now);
  EXPECT_THAT(performer.replies.back().body, HasSubstr(kRefused));

  pass(Driver::kProbeEvery);
  ASSERT_TRUE(driver->wake_at());
  EXPECT_LE(*driver->wake_at(), now.steady);
  submit(node::Wake{});
  driver->run_batch(now);
  EXPECT_FALSE(driver->read_only());
  submit(command("add+fourth"));
  driver->run_batch(now);
  EXPECT_THAT(list(), AllOf(HasSubstr("first"), HasSubstr("fourth"), Not(HasSubstr("third"))));
}

TEST_F(DriverTest, KeepsProbingADiskThatStaysFull) {
  start();
  memory.set_disk_full(true);
  submit(command("add+lost"));
  driver->run_batch(now);
  for (int i = 0; i < 3; ++i) {
    pass(Driver::kProbeEvery);
    submit(node::Wake{});
    driver->run_batch(now);
    EXPECT_TRUE(driver->read_only());
    EXPECT_GT(*driver->wake_at(), now.steady);  // Not at once: that would be a busy loop.
  }
}

TEST_F(DriverTest, AnIoErrorCostsOneBatch) {
  start();
  memory.fail_next_commit(CommitFailure::kIo);
  submit(command("add+lost"));
  driver->run_batch(now);
  EXPECT_THAT(performer.replies.back().body, HasSubstr(kRefused));
  EXPECT_FALSE(driver->read_only());
  submit(command("add+kept"));
  driver->run_batch(now);
  EXPECT_THAT(list(), AllOf(HasSubstr("kept"), Not(HasSubstr("lost"))));
  EXPECT_THAT(performer.notices, Contains(HasSubstr("a commit failed")));
}

TEST_F(DriverTest, AnIoErrorOnADiskThatIsAlsoFullEndsReadOnly) {
  start();
  memory.fail_next_commit(CommitFailure::kIo);
  memory.set_disk_full(true);
  submit(command("add+lost"));
  driver->run_batch(now);
  EXPECT_TRUE(driver->read_only());
  EXPECT_EQ(performer.replies.size(), 1U);
}

// The driver must not serve from a replica that was built on failed reads.
TEST_F(DriverTest, ServesNoDataAfterAFailedReadAtStartup) {
  start();
  submit(command("add+first"));
  driver->run_batch(now);
  memory.set_disk_full(true);
  memory.set_fail_reads(true);
  submit(command("add+second"));
  driver->run_batch(now);
  ASSERT_TRUE(driver->read_only());
  memory.set_fail_reads(false);
  EXPECT_THAT(list(), HasSubstr("first"));
}

TEST_F(DriverTest, BacksOffWhileReadsKeepFailing) {
  start();
  memory.set_disk_full(true);
  memory.set_fail_reads(true);
  submit(command("add+first"));
  driver->run_batch(now);
  for (int i = 0; i < 3; ++i) {
    submit(node::Wake{});
    driver->run_batch(now);
    ASSERT_TRUE(driver->wake_at());
    EXPECT_GT(*driver->wake_at(), now.steady);
    pass(Driver::kProbeEvery);
  }
}

TEST_F(DriverTest, StartsOnAFullDiskAndServesReads) {
  memory.set_disk_full(true);
  start();
  EXPECT_TRUE(driver->read_only());
  EXPECT_THAT(performer.notices, Contains(HasSubstr("changes are refused")));
  submit(status());
  driver->run_batch(now);
  EXPECT_EQ(performer.replies.back().status, 200);
  EXPECT_EQ(memory.commits(), 0U);
}

TEST_F(DriverTest, DropsQueuedEventsOfClosedLinks) {
  start();
  memory.fail_next_commit(CommitFailure::kDiskFull);
  for (std::size_t i = 0; i < Driver::kBatchEventsMax; ++i) submit(node::Wake{});
  submit(node::LinkBytes{{1}, "for a Replica that is gone"});
  submit(node::LinkClosed{{1}, "gone"});
  driver->run_batch(now);
  EXPECT_TRUE(driver->idle());
}

TEST_F(DriverTest, ARequestThatWaitsBehindAFailedBatchKeepsItsExchange) {
  start();
  memory.fail_next_commit(CommitFailure::kDiskFull);
  for (std::size_t i = 0; i < Driver::kBatchEventsMax; ++i) submit(node::Wake{});
  submit(status());
  driver->run_batch(now);
  EXPECT_THAT(call_log, Contains("drop exchanges below 1"));
  driver->run_batch(now);
  EXPECT_EQ(call_log.back(), "reply 1");
}

TEST_F(DriverTest, ADrainingNodeServesButStaysUnreadyEvenAfterAFailedCommit) {
  start();
  const auto ask = [&](const char* target) {
    HttpRequest request = status();
    request.target = target;
    submit(request);
    driver->run_batch(now);
    return performer.replies.back();
  };
  EXPECT_EQ(ask("/readyz").status, 200);
  submit(node::Draining{});
  EXPECT_EQ(ask("/readyz").status, 503);
  EXPECT_EQ(ask("/readyz").body, "draining\n");
  EXPECT_EQ(ask("/healthz").status, 200);
  submit(command("add disk full"));
  driver->run_batch(now);
  EXPECT_THAT(list(), HasSubstr("disk full"));
  memory.fail_next_commit(CommitFailure::kIo);
  submit(command("add lost"));
  driver->run_batch(now);
  EXPECT_EQ(ask("/readyz").body, "draining\n");
}

TEST_F(DriverTest, ProcessesAtMostOneBatchAtATime) {
  start();
  for (std::size_t i = 0; i <= Driver::kBatchEventsMax; ++i) submit(status());
  driver->run_batch(now);
  EXPECT_EQ(performer.replies.size(), Driver::kBatchEventsMax);
  EXPECT_FALSE(driver->idle());
  driver->run_batch(now);
  EXPECT_EQ(performer.replies.size(), Driver::kBatchEventsMax + 1);
  EXPECT_TRUE(driver->idle());
}

TEST_F(DriverTest, SpreadsLargeRepliesOverBatchesInOrder) {
  start();
  for (int i = 0; i < 100; ++i) {
    HttpRequest request = status();
    request.target = "/ui/openapi.yaml";
    submit(request);
  }
  driver->run_batch(now);
  EXPECT_FALSE(driver->idle());
  EXPECT_LT((performer.replies.size() - 1) * performer.replies[0].body.size(),
            Driver::kBatchReplyBytesMax);
  while (!driver->idle()) driver->run_batch(now);
  EXPECT_EQ(performer.replies.size(), 100U);
  EXPECT_TRUE(std::ranges::is_sorted(performer.replies, {}, &node::HttpReply::exchange));
}

TEST_F(DriverTest, CommitsLinkTrafficInSmallBatches) {
  start();
  for (int i = 0; i < 4; ++i) {
    submit(node::LinkBytes{{1}, crdt::Bytes(Driver::kBatchBytesMax / 2, 'x')});
  }
  submit(status());
  for (const std::size_t waiting : {3U, 1U, 0U}) {
    driver->run_batch(now);
    EXPECT_EQ(driver->queued(), waiting);
  }
  EXPECT_EQ(performer.replies.size(), 1U);
}

TEST_F(DriverTest, AFullQueueRefusesWorkButAcceptsDisconnections) {
  start();
  for (std::size_t i = 0; i < Driver::kQueueEventsMax; ++i) submit(node::Wake{});
  EXPECT_FALSE(driver->submit(status()));
  EXPECT_FALSE(driver->submit(node::LinkBytes{{1}, "x"}));
  EXPECT_TRUE(driver->submit(node::LinkClosed{{1}, "gone"}));
  EXPECT_TRUE(driver->submit(node::HttpGone{{1}}));
}

TEST_F(DriverTest, AfterAGapTheNextWriteUsesAReplicaIdFromFreshEntropy) {
  start();
  driver->guard_against_rollback(detector, [] { return crdt::Rng::Seed{9}; });
  pass(1min);
  submit(command("add+one"));
  submit(status());
  driver->run_batch(now);
  EXPECT_THAT(call_log, ElementsAre("drop links", "drop exchanges below 1", "committed",
                                    "committed", "reply 2", "reply 1"));

  Driver seeded(memory, performer, config(), crdt::Rng::Seed{9}, now);
  ASSERT_TRUE(seeded.submit(status()));
  seeded.run_batch(now);
  const auto id_in = [](const HttpReply& reply) {
    return nlohmann::json::parse(reply.body).at("replica");
  };
  EXPECT_EQ(id_in(performer.replies.front()), id_in(performer.replies.back()));
}

TEST_F(DriverTest, ARequestFromSlacksFutureIsCommittedOnlyInANewEpoch) {
  now.wall -= 1min;
  detector = node::RollbackDetector(now);
  start();
  driver->guard_against_rollback(detector, [] { return crdt::Rng::Seed{9}; });
  HttpRequest forged = command("add+forged");
  forged.body += "x";
  submit(forged);
  driver->run_batch(now);
  EXPECT_THAT(std::exchange(call_log, {}), ElementsAre("committed", "reply 1"));

  submit(command("add+one"));
  while (!driver->idle()) driver->run_batch(now);
  EXPECT_THAT(call_log, ElementsAre("aborted", "drop links", "drop exchanges below 2", "committed",
                                    "committed", "reply 2"));
  EXPECT_THAT(list(), HasSubstr("one"));
}

TEST_F(DriverTest, DoesNothingWhenIdle) {
  start();
  driver->run_batch(now);
  EXPECT_THAT(call_log, IsEmpty());
}

TEST_F(DriverTest, AsksToBeWokenAtOnceAfterTheStart) {
  start();
  ASSERT_TRUE(driver->wake_at());
  EXPECT_LE(*driver->wake_at(), now.steady);
}

TEST_F(DriverTest, AnAcknowledgedChangeSurvivesACrash) {
  start();
  submit(command("add+kept"));
  driver->run_batch(now);
  driver.reset();
  memory.crash();
  start();
  EXPECT_THAT(list(), HasSubstr("kept"));
}

TEST_F(DriverTest, ACorruptRowOfAnUnloadedChannelAbandonsTheBatch) {
  node::ReplicaConfig small_cache = config();
  small_cache.cache.recent_bytes = 0;
  start(small_cache);
  for (const char* channel : {"C1", "C2", "C3"}) submit(command("add+check+the+disks", channel));
  driver->run_batch(now);
  const auto rows = memory.contents();
  const auto task = std::ranges::find_if(rows, [](const auto& row) {
    return row.first.starts_with(crdt::keyspace::document_group("channel/T1/C1", "t/"));
  });
  ASSERT_NE(task, rows.end());
  memory.begin().put(task->first, "rubbish");
  ASSERT_TRUE(memory.commit());

  submit(command("add+call+the+vendor", "C3"));
  submit(command("1+done", "C1"));
  driver->run_batch(now);
  EXPECT_THAT(performer.notices, Contains(HasSubstr("reloading from the store")));
  ASSERT_EQ(performer.replies.size(), 5U);
  EXPECT_THAT(performer.replies[3].body, HasSubstr("nothing was changed"));
  EXPECT_THAT(performer.replies[4].body, HasSubstr("damaged"));
  EXPECT_FALSE(driver->read_only());
  submit(command("list", "C3"));
  driver->run_batch(now);
  EXPECT_THAT(performer.replies.back().body, AllOf(HasSubstr("disks"), Not(HasSubstr("vendor"))));
}

}  // namespace
