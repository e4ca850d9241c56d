// `muster backup`: writes a backup of a running or stopped peer's store.
#include "node/backup/backup.h"
#include <sys/prctl.h>
#include <unistd.h>
#include <CLI/CLI.hpp>
#include <csignal>
#include <iostream>
#include <iterator>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include "node/backup/s3/catalog.h"
#include "node/backup/s3/scheduler.h"
#include "node/backup/s3/transfer.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/progress.h"
#include "node/cli/common/status_table.h"
#include "node/cli/common/store_location.h"
#include "node/cli/data/commands.h"
#include "node/config/backup_settings.h"
#include "node/core/display_text.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

constexpr int kNice = 10;  // Gives the running peer priority.
constexpr std::uint64_t kMegabyte = 1'000'000;

struct BackupOptions {
  StoreLocationOptions place;
  std::string file;
  std::uint64_t rate = kBackupBytesPerSecond / kMegabyte;
  bool json = false;
  bool scheduled = false;
};

// Failure is harmless, because the rate limit still applies.
void lower_backup_priority() { [[maybe_unused]] const int priority = ::nice(kNice); }

void print(const BackupReport& report, const std::string& destination,
           const BackupOptions& options) {
  std::ostream& out = options.file == "-" ? std::cerr : std::cout;
  const BackupHeader& header = report.header;
  if (options.json) {
    out << nlohmann::ordered_json{{"file", destination},
                                  {"cluster", header.cluster},
                                  {"peer", header.node},
                                  {"made_at", header.made_at},
                                  {"running", report.live},
                                  {"catching_up", report.catching_up},
                                  {"documents", header.digest.documents},
                                  {"records", header.digest.records},
                                  {"log_head", header.head},
                                  {"rows", report.rows},
                                  {"bytes", report.bytes},
                                  {"damaged", report.corrupt_rows}}
               .dump()
        << "\n";
    return;
  }
  out << "backed up " << header.node << " of " << header.cluster << " as of "
      << shown_instant(header.made_at) << ": " << plural(header.digest.documents, "document")
      << ", " << plural(header.digest.records, "record") << ", " << size_text(report.bytes)
      << " to " << (destination == "-" ? "standard output" : destination)
      << "\nThe backup excludes the peer's key, secrets and configuration. Save them separately.\n";
}

int exit_code_of_backup(const BackupReport& report) {
  if (report.catching_up) {
    return failed(
        crdt::Error("this peer is still catching up, so the backup may be incomplete; "
                    "keep your older backups, and back up another peer"));
  }
  if (report.corrupt_rows == 0) return kDone;
  return failed(crdt::Error("the backup contains " + plural(report.corrupt_rows, "corrupt value") +
                            "; keep your older backups, and back up another peer"));
}

int back_up_to_stream(const BackupOptions& options) {
  if (options.file == "-" && ::isatty(STDOUT_FILENO) == 1) {
    return failed(crdt::Error("a backup is binary and cannot be written to a terminal; redirect "
                              "standard output, or use --to FILE"),
                  kUnusable);
  }
  BackupDestination destination;
  if (const auto opened = destination.open(options.file); !opened) {
    return failed(opened.error(), kUnusable);
  }
  const auto place = enter_store_location(options.place);
  if (!place) return failed(place.error(), kUnusable);
  const auto report = [&] {
    Progress progress("backup");
    return write_backup(
        destination.output(), {place->data_dir, options.rate * kMegabyte},
        [&](const CopyProgress& done) { progress.show(done.rows, done.rows_total, done.bytes); });
  }();
  if (!report) return failed(report.error());
  print(*report, options.file, options);
  return exit_code_of_backup(*report);
}

int back_up_to_s3(const BackupOptions& options) {
  const AwsVariables variables = read_aws_variables();
  const auto place = enter_store_location(options.place);
  if (!place) return failed(place.error(), kUnusable);
  const auto access = load_s3_access(options.place.config, variables);
  if (!access) return failed(access.error(), kUnusable);
  const S3BackupConfig& configured = access->backup;
  auto object =
      parse_s3_location(options.file, {configured.bucket, configured.folder + place->node + "/"});
  if (!object) return failed(object.error(), kUnusable);
  const auto s3 = BlockingS3Client::open(*access);
  if (!s3) return failed(s3.error(), kUnusable);
  S3Upload::Options upload;
  upload.exclusive = !is_s3_folder(*object);  // Not every store supports this.
  if (!upload.exclusive) object->key += backup_name(read_clock().wall, kManualBackupMaker);
  const auto report = [&] {
    Progress progress("backup");
    return upload_backup(
        **s3, *object, *place, options.rate * kMegabyte, upload,
        [&](const CopyProgress& done) { progress.show(done.rows, done.rows_total, done.bytes); });
  }();
  if (!report) return failed(report.error());
  print(*report, s3_url_of(*object), options);
  return kDone;
}

// The child process of a BackupScheduler.
int run_scheduled_backup() {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const std::string input(std::istreambuf_iterator<char>(std::cin), {});
  const auto job = decode_backup_job(input);
  if (!job) return failed(job.error(), kUnusable);
  std::cout << encode_backup_outcome(run_backup_job(*job));
  return kDone;
}

int backup(const BackupOptions& options) {
  lower_backup_priority();
  if (options.scheduled) return run_scheduled_backup();
  return is_s3_location(options.file) ? back_up_to_s3(options) : back_up_to_stream(options);
}

}  // namespace

void add_backup(CLI::App& app, Action& action) {
  auto options = std::make_shared<BackupOptions>();
  CLI::App* command =
      app.add_subcommand("backup", "Back up a running or stopped peer to a file or to S3");
  add_store_location_options(*command, options->place);
  command
      ->add_option("--to", options->file,
                   "File to create, s3:// location, or - for standard output")
      ->required();
  command
      ->add_option("--rate", options->rate, "Limit in MB per second, or 0 for none (default: 50)")
      ->check(CLI::Range(std::uint64_t{0}, std::uint64_t{1'000'000}));
  command->add_flag("--json", options->json, "Print the summary as JSON");
  command->add_flag(kScheduledBackupFlag, options->scheduled)->group("");
  command->footer(
      "The backup contains every change that the peer acknowledged before the command started. It\n"
      "excludes the peer's key, secrets and configuration. An existing file is never replaced.\n"
      "If the store is catching up or corrupt, the exit code is 1. A file is still written, but\n"
      "nothing is stored in S3.\n\n"
      "S3 locations:\n"
      "  s3://                 This peer's folder in the configured bucket\n"
      "  s3://BUCKET/PREFIX/   A folder; the name is generated\n"
      "  s3://BUCKET/KEY       One object\n"
      "S3 settings come from the configuration's s3 section, or else from the AWS_* variables.\n"
      "\nExamples:\n  muster backup --to /backup/monday.backup\n  muster backup --to s3://\n"
      "  muster backup --to - | gzip > monday.backup.gz");
  command->callback([options, &action] { action = [options] { return backup(*options); }; });
}

}  // namespace node::cli
