// Backups to MinIO, without a running peer: retention, multipart uploads and the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "node/backup/s3/catalog.h"
#include "node/backup/s3/job.h"
#include "node/backup/s3/transfer.h"
#include "node/os/clock.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/s3/minio.h"
#include "tests/node/disk/store.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using tests::Minio;

class S3BackupJob : public testing::Test {
 protected:
  static void TearDownTestSuite() { minio.reset(); }

  // The tests share a server, and each has a prefix of its own.
  void SetUp() override {
    if (const std::string reason = Minio::install(); !reason.empty()) GTEST_SKIP() << reason;
    if (!minio) minio = std::make_unique<Minio>();
    job.s3.endpoint = minio->endpoint();
    job.s3.keys = {Minio::kKeyId, Minio::kSecret};
    job.s3.backup = {Minio::kBucket, prefix + "backups/test/", std::chrono::hours(1), 2};
    job.place = {path("store"), "a", "test", ""};
    job.maker = "0a0a0a0a";
    s3 = node::BlockingS3Client::open(job.s3).value();
    tests::DiskStore(path("store")).write("channel/T/C", "text", "disk full");
  }

  [[nodiscard]] std::string path(const char* name) const { return folder.path() / name; }

  // Stores an object that is named like a backup of `hours` ago, and returns its key.
  std::string store_backup(int hours, const std::string& maker = "0a0a0a0a",
                           const char* peer = "a/") {
    const crdt::WallTime time = node::read_clock().wall - std::chrono::hours(hours);
    std::string key = job.s3.backup.folder + peer + node::backup_name(time, maker);
    minio->put(key, "muster backup 1\nh");
    return key;
  }

  [[nodiscard]] std::vector<std::string> keys() const {
    std::vector<std::string> all;
    const auto add = [&all](const node::S3Entry& entry) { all.push_back(entry.key); };
    EXPECT_TRUE(s3->list({Minio::kBucket, prefix}, add));
    return all;
  }

  void put_row(const std::string& key, const std::string& value) const {
    tests::DiskStore store(path("store"), 8);
    store.store().begin().put(key, value);
    store.commit();
  }

  // Runs muster with only the standard variables, as on a new machine.
  std::string muster(const std::vector<std::string>& words, int expected = 0) const {
    std::vector<std::string> command = {"/usr/bin/env",
                                        "AWS_ENDPOINT_URL_S3=" + minio->endpoint(),
                                        "AWS_REGION=us-east-1",
                                        "AWS_SESSION_TOKEN=",
                                        std::string("AWS_ACCESS_KEY_ID=") + Minio::kKeyId,
                                        std::string("AWS_SECRET_ACCESS_KEY=") + Minio::kSecret,
                                        tests::muster_binary()};
    command.insert(command.end(), words.begin(), words.end());
    tests::Process process(command);
    EXPECT_EQ(process.finish(), expected) << process.output();
    return process.output();
  }

  static inline std::unique_ptr<Minio> minio;
  tests::TemporaryFolder folder;
  const std::string prefix = folder.path().filename().string() + " é&+/";
  const std::string url = "s3://archive/" + prefix;
  node::BackupJob job;
  std::unique_ptr<node::BlockingS3Client> s3;
};

TEST_F(S3BackupJob, DeletesOnlyItsOwnOldestBackupsAndThenWaitsForTheInterval) {
  store_backup(4);
  store_backup(3);
  std::vector<std::string> kept = {store_backup(2),
                                   store_backup(9, "manual"),
                                   store_backup(9, "0b0b0b0b"),
                                   store_backup(9, job.maker, "a2/"),
                                   store_backup(-5),
                                   store_backup(9, job.maker, "a/saved/")};
  const node::BackupOutcome first = node::run_backup_job(job);
  ASSERT_EQ(first.error, "");
  EXPECT_EQ(first.deleted, 2U);
  kept.push_back(node::parse_s3_url(first.uploaded).value().key);
  EXPECT_THAT(keys(), testing::UnorderedElementsAreArray(kept));

  const node::BackupOutcome second = node::run_backup_job(job);
  EXPECT_EQ(second.newest, first.newest);
  EXPECT_EQ(second.uploaded, "");
  EXPECT_THAT(keys(), testing::UnorderedElementsAreArray(kept));
}

TEST_F(S3BackupJob, AnIncompleteBackupIsNotStoredAndDeletesNothing) {
  const std::vector<std::string> old = {store_backup(4), store_backup(3), store_backup(2)};
  put_row("rdamaged", "no checksum");
  EXPECT_THAT(node::run_backup_job(job).error, HasSubstr("1 corrupt value"));
  put_row(crdt::keyspace::corruption_flag("channel/T/D"), "");
  EXPECT_THAT(node::run_backup_job(job).error, HasSubstr("awaits repair"));
  put_row(crdt::keyspace::catching_up(), "");
  EXPECT_THAT(node::run_backup_job(job).error, HasSubstr("catching up"));
  EXPECT_THAT(muster({"backup", "--data", path("store"), "--to", url}, 1),
              HasSubstr("catching up"));
  EXPECT_EQ(keys(), old);
}

TEST_F(S3BackupJob, UploadsInPartsAndAbortsWhatItDoesNotFinish) {
  constexpr std::size_t kPartBytes = 5 << 20;
  const std::string body = std::string(kPartBytes, 'a') + "tail";
  const node::S3Object object{Minio::kBucket, job.s3.backup.folder + "a/large"};
  std::string id;
  const node::S3Upload::Options options{kPartBytes, true, [&id](const std::string& next) {
                                          if (!next.empty()) id = next;
                                        }};
  const auto is_open = [&] { return s3->call(object, {{"uploadId", id}}, {}).has_value(); };
  {
    node::S3Upload abandoned(*s3, object, options);
    ASSERT_TRUE(abandoned.write(body));
    EXPECT_TRUE(is_open());
  }
  EXPECT_FALSE(is_open());
  EXPECT_THAT(keys(), testing::IsEmpty());

  node::S3Upload upload(*s3, object, options);
  ASSERT_TRUE(upload.write(body));
  ASSERT_TRUE(upload.finish());
  EXPECT_TRUE(s3->call(object, {}, {}).value().body == body);
  EXPECT_GT(node::S3Upload::part_bytes_for(1ULL << 40) * node::S3Upload::kPartsMax, 1ULL << 40);
}

TEST_F(S3BackupJob, AbortsTheUploadOfARunThatWasKilled) {
  const node::S3Object object{Minio::kBucket, job.s3.backup.folder + "a/killed"};
  const auto started = s3->call(object, {{"uploads", ""}}, {.method = "POST"});
  const std::string id = node::parse_upload_id(started.value().body).value();
  const std::string note = job.place.data_dir + "/" + node::kOpenUploadFile;
  const crdt::Bytes text = crdt::ByteWriter()
                               .length_prefixed(object.bucket)
                               .length_prefixed(object.key)
                               .length_prefixed(id)
                               .take();
  node::replace_file(note, text).value();
  EXPECT_EQ(node::run_backup_job(job).error, "");
  EXPECT_EQ(s3->call(object, {{"uploadId", id}}, {}).error().status, 404);
  EXPECT_FALSE(std::filesystem::exists(note));
}

TEST_F(S3BackupJob, APeerThatRestartsEmptyNeitherDeletesNorHidesItsEarlierBackups) {
  node::Config config;
  config.data_dir = path("store");
  config.replica.name = "a";
  config.replica.gossip.cluster = "test";
  config.s3 = job.s3;
  config.s3->backup.keep = 1;
  const std::string maker = node::backup_job_of(config).maker;
  EXPECT_EQ(node::backup_job_of(config).maker, maker);
  const std::string earlier = store_backup(2, maker);
  minio->put(earlier, std::string(100'000, 'x'));

  std::filesystem::remove_all(path("store"));
  tests::DiskStore(path("store")).write("channel/T/C", "text", "new");
  EXPECT_EQ(node::run_backup_job(node::backup_job_of(config)).error, "");
  EXPECT_THAT(keys(), AllOf(testing::SizeIs(2), testing::Contains(earlier)));
  EXPECT_THAT(muster({"restore", url, "--data", path("restored")}),
              HasSubstr(earlier + " is more than twice as large"));
}

TEST_F(S3BackupJob, RestoresAKeyOrTheNewestIntactBackupOfAPrefix) {
  const std::vector<std::string> back_up = {"backup", "--data", path("store"), "--to", url + "key"};
  muster(back_up);
  EXPECT_THAT(muster(back_up, 1), HasSubstr("already exists"));
  EXPECT_THAT(muster({"restore", url + "key", "--data", path("one")}), HasSubstr("1 document"));
  EXPECT_THAT(muster({"restore", url + "typo", "--data", path("two")}, 1), HasSubstr("NoSuchKey"));

  store_backup(1);
  muster({"backup", "--data", path("store"), "--to", url + "backups/test/b/"});
  const std::string corrupt = store_backup(-1);
  EXPECT_THAT(muster({"restore", url, "--list", "--data", path("two")}),
              testing::ContainsRegex("0a.backup\n.*manual.backup\n.*0a.backup\n"));
  EXPECT_THAT(muster({"restore", url + "backups", "--data", path("two")}),
              AllOf(HasSubstr(corrupt + " is truncated"), HasSubstr("-manual.backup")));
  EXPECT_EQ(tests::DiskStore(path("two"), 9).read("channel/T/C", "text"), "disk full");

  store_backup(1, job.maker, "backups/other/a/");
  EXPECT_THAT(muster({"restore", url, "--data", path("three")}, 1), HasSubstr("several clusters"));
}

}  // namespace
