// `muster restore`: creates a store from a backup.
#include <unistd.h>
#include <CLI/CLI.hpp>
#include <csignal>
#include <iomanip>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "node/backup/backup.h"
#include "node/backup/merge.h"
#include "node/backup/s3/catalog.h"
#include "node/backup/s3/transfer.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/progress.h"
#include "node/cli/common/store_location.h"
#include "node/cli/data/backup_bucket.h"
#include "node/cli/data/commands.h"
#include "node/config/backup_settings.h"
#include "node/config/membership_file.h"
#include "node/core/display_text.h"
#include "node/os/log.h"
#include "node/os/privileges.h"
#include "slack/base/text/calendar.h"

namespace node::cli {
namespace {

struct RestoreOptions {
  StoreLocationOptions place;
  std::string file;
  std::string node;
  GivenS3Settings s3;
  bool list = false;
  bool accept = false;
  bool ignore_secret = false;
  bool json = false;
};

void warn_of_restore(const std::string& text) {
  std::cerr << "muster: warning: " << escape_control(text) << "\n";
}

void print(const RestoreReport& report, const std::string& source,
           const std::vector<std::string>& merged, const std::string& dir,
           const RestoreOptions& options) {
  const BackupHeader& header = report.summary.header;
  if (options.json) {
    std::cout << nlohmann::ordered_json{{"data_dir", dir},
                                        {"cluster", header.cluster},
                                        {"peer", report.node},
                                        {"made_at", header.made_at},
                                        {"documents", header.digest.documents},
                                        {"records", header.digest.records},
                                        {"rows", report.summary.rows},
                                        {"catching_up", !options.accept},
                                        {"file", source},
                                        {"merged", merged}}
                     .dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)
              << "\n";
    return;
  }
  std::cout << "restored " << report.node << " of " << header.cluster << " to " << dir << " as of "
            << shown_instant(header.made_at) << ": " << plural(header.digest.documents, "document")
            << ", " << plural(header.digest.records, "record")
            << "\nsource: " << escape_control(source) << "\n";
  for (const std::string& name : merged) std::cout << "merged: " << escape_control(name) << "\n";
  std::cout << "\n"
            << (options.place.config.empty()
                    ? "To serve this store, start a peer with \"data_dir\": \"" + dir + "\".\n"
                    : "Next, start the peer.\n");
  if (!options.accept && header.digest.documents == 0) {
    std::cout << "The store is empty, so the peer serves nothing until another has filled it.\n";
  } else if (!options.accept) {
    std::cout << "If the cluster has other peers, it waits up to a minute for one of them.\n";
  }
  std::cout
      << "Keep peers that were removed after the backup switched off. If no other peer knows of\n"
         "a later removal or revocation, repeat it. The local operator.token and reader.token\n"
         "are replaced; tokens from muster admins grant stay valid.\n"
         "Firing alerts may be stale: unless another peer knows better, they are as of the "
         "backup.\n"
         "Check them under Alerts in the console, and close those that have ended.\n";
}

int list_restorable(const RestoreOptions& options, const AwsVariables& variables) {
  if (!is_s3_location(options.file)) {
    return failed(crdt::Error("--list needs an s3:// location"), kUnusable);
  }
  if (!options.place.config.empty()) drop_privileges_for(options.place.config);
  auto source = open_backup_bucket(options.file, options.place.config, variables, options.s3);
  if (!source) return failed(source.error(), kUnusable);
  S3Object& folder = source->location;
  if (!is_s3_folder(folder)) folder.key += '/';
  const auto backups = list_backups(*source->s3, folder);
  if (!backups) return failed(backups.error());
  auto json = nlohmann::ordered_json::array();
  for (const StoredBackup& backup : *backups) {
    const std::string url = escape_control(s3_url_of({folder.bucket, backup.key}));
    json.push_back(
        {{"file", url}, {"made_at", slack::timestamp_text(backup.time)}, {"bytes", backup.bytes}});
    if (options.json) continue;
    std::cout << slack::shown_time(backup.time, machine_clock()) << "  " << std::setw(9)
              << size_text(backup.bytes) << "  " << url << "\n";
  }
  if (options.json) std::cout << json.dump() << "\n";
  if (backups->empty()) warn_of_restore("no backup was found in " + s3_url_of(folder));
  return kDone;
}

// Returns what the backup must match, according to the configuration if there is one.
crdt::Result<node::RestoreOptions> restore_target(const RestoreOptions& options) {
  const auto place = enter_store_location(options.place);
  if (!place) return place.error();
  if (const auto vacant = check_no_store(place->data_dir); !vacant) return vacant.error();
  node::RestoreOptions target{place->data_dir, options.node.empty() ? place->node : options.node,
                              place->cluster};
  target.accept = options.accept;
  if (!place->membership_file.empty()) {
    auto membership = load_membership(place->membership_file, place->cluster);
    if (!membership) return membership.error();
    target.operators = std::move(membership->operators);
  }
  if (!options.place.config.empty() && !options.ignore_secret) {
    auto secret = load_sealing_keys(options.place.config);
    if (!secret) {
      return crdt::Error(secret.error().message +
                         "; put the cluster secret back, or use --ignore-cluster-secret");
    }
    target.keys = std::move(*secret);
  }
  return target;
}

crdt::Result<std::vector<NamedFile>> download_for_restore(const BackupBucket& source,
                                                          const node::RestoreOptions& target) {
  if (const auto entered = make_dir_and_drop_privileges(target.dir); !entered)
    return entered.error();
  Progress progress("download");
  return download_backups(
      *source.s3, source.location, target.cluster, BackupChoice::kNewestOfEachMember, target.dir,
      [&](const CopyProgress& done) { progress.show(done.rows, done.rows_total, done.bytes); },
      warn_of_restore);
}

// Returns the files' names.
crdt::Result<std::vector<std::string>> merge_other_backups(std::span<const NamedFile> files,
                                                           const std::string& dir) {
  std::vector<std::string> names;
  for (const NamedFile& file : files) {
    Progress progress("merge");
    const auto merged = merge_backup(file, dir, [&](const CopyProgress& done) {
      progress.show(done.rows, done.rows_total, done.bytes);
    });
    if (!merged) {
      return crdt::Error("the store in " + dir + " has the newest backup, but merging " +
                         file.name + " failed: " + merged.error().message +
                         ". Start the peer without it, or delete the store and try again");
    }
    names.push_back(file.name);
  }
  return names;
}

// Restores the first of the files, and merges the others into it.
int restore_from(std::span<const NamedFile> files, const node::RestoreOptions& target,
                 const RestoreOptions& options) {
  const NamedFile& file = files.front();
  const auto report = [&] {
    Progress progress("restore");
    return restore_backup(file, target, [&](const CopyProgress& done) {
      progress.show(done.rows, done.rows_total, done.bytes);
    });
  }();
  if (!report) return failed(report.error());
  const auto merged = merge_other_backups(files.subspan(1), target.dir);
  if (!merged) return failed(merged.error());
  print(*report, file.name, *merged, target.dir, options);
  if (is_s3_location(options.file) && report->summary.header.digest.documents == 0) {
    warn_of_restore("the backup contains no incidents or settings; --list shows older backups");
  }
  if (const std::size_t locked = report->tokens.stored - report->tokens.decrypted; locked > 0) {
    warn_of_restore("the backup contains " + plural(locked, "Slack OAuth token") +
                    (target.keys ? " that this peer's cluster secret does not decrypt"
                                 : " that only the original cluster secret decrypts"));
  }
  return kDone;
}

int restore(const RestoreOptions& options) {
  std::signal(SIGXFSZ, SIG_IGN);
  const AwsVariables variables = read_aws_variables();
  if (options.list) return list_restorable(options, variables);
  if (options.file == "-" && ::isatty(STDIN_FILENO) == 1) {
    return failed(crdt::Error("a backup is binary and cannot be read from a terminal; redirect "
                              "standard input, or name a file"),
                  kUnusable);
  }
  const bool remote = is_s3_location(options.file);
  const auto local = remote ? crdt::Result<NamedFile>() : open_to_read(options.file);
  if (!local) return failed(local.error(), kUnusable);
  const auto target = restore_target(options);
  if (!target) return failed(target.error(), kUnusable);
  if (!remote) return restore_from({&*local, 1}, *target, options);
  const auto source = open_backup_bucket(options.file, options.place.config, variables, options.s3);
  if (!source) return failed(source.error(), kUnusable);
  const auto downloaded = download_for_restore(*source, *target);
  return downloaded ? restore_from(*downloaded, *target, options) : failed(downloaded.error());
}

}  // namespace

void add_restore(CLI::App& app, Action& action) {
  auto options = std::make_shared<RestoreOptions>();
  CLI::App* command = app.add_subcommand("restore", "Create a peer's store from a backup");
  add_store_location_options(*command, options->place);
  command->add_option("file", options->file, "Backup file, s3:// location, or - for standard input")
      ->required();
  command->add_flag("--list", options->list, "List the backups at an s3:// location, newest first");
  command->add_option("--name", options->node,
                      "Peer that the store is for (default: the name in the configuration, or in "
                      "the backup)");
  command->add_flag("--accept", options->accept,
                    "Treat the store as complete; use it only if no other peer is left");
  command->add_flag("--ignore-cluster-secret", options->ignore_secret,
                    "Restore even if the cluster secret does not decrypt the Slack OAuth tokens");
  add_bucket_options(*command, options->s3);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer(
      "The whole backup is verified first, and an existing store is never replaced. The peer then\n"
      "catches up with the other peers, if there are any.\n\n"
      "S3 locations:\n"
      "  s3://                 Merges each member's newest intact backup in the configured bucket\n"
      "  s3://BUCKET/PREFIX/   The same for the backups under the prefix\n"
      "  s3://BUCKET/KEY       One object\n"
      "S3 settings come from the options, or else from the configuration's s3 section, or else\n"
      "from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, AWS_REGION and\n"
      "AWS_ENDPOINT_URL.\n"
      "\nExamples:\n  muster restore /backup/monday.backup\n  muster restore s3:// --list\n"
      "  muster restore s3:// --bucket example --access-key-id ID --secret-access-key-file secret");
  command->callback([options, &action] { action = [options] { return restore(*options); }; });
}

}  // namespace node::cli
