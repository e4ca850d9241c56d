#include "node/cli/data/restore.h"

#include <CLI/CLI.hpp>
#include <csignal>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "node/backup/backup.h"
#include "node/cli/common/progress.h"
#include "node/cli/common/store_place.h"
#include "node/config/membership_file.h"
#include "node/core/display_text.h"

namespace node::cli {
namespace {

struct RestoreOptions {
  PlaceOptions place;
  std::string file;
  std::string node;
  bool json = false;
};

void print(const RestoreReport& report, const std::string& dir, const RestoreOptions& options) {
  const BackupHeader& header = report.summary.header;
  if (options.json) {
    std::cout << nlohmann::ordered_json{{"data_dir", dir},
                                        {"cluster", header.cluster},
                                        {"peer", report.node},
                                        {"made_at", header.made_at},
                                        {"documents", header.digest.documents},
                                        {"records", header.digest.records},
                                        {"rows", report.summary.rows},
                                        {"catching_up", true}}
                     .dump()
              << "\n";
    return;
  }
  const bool bare = options.place.config.empty();
  const std::string config = bare ? "FILE" : options.place.config;
  std::cout
      << "restored " << report.node << " of " << header.cluster << " to " << dir << " as of "
      << header.made_at << ": " << plural(header.digest.documents, "document") << ", "
      << plural(header.digest.records, "record") << "\n\nnext:\n"
      << "  1. start the peer"
      << (bare ? ", with \"data_dir\": \"" + dir + "\" in its configuration" : std::string())
      << ": it catches up with the others first, then it serves\n"
      << "  2. if this copy is all there is, start it once, as the user whose folder that is, "
      << "with:\n     muster serve --config " << config << " --accept-restored\n"
      << "  3. it knows whom you removed and revoked since the backup once it meets a peer that\n"
      << "     does: keep removed peers off until then, and where none is left, do it anew\n"
      << "its own operator.token and reader.token are new ones: copies of the old ones open "
      << "nothing; those of muster admins grant count again once it serves\n";
}

int restore(const RestoreOptions& options) {
  std::signal(SIGXFSZ, SIG_IGN);
  const auto file = open_to_read(options.file);
  if (!file) return failed(file.error(), kUnusable);
  const auto place = enter_place(options.place);
  if (!place) return failed(place.error(), kUnusable);
  std::set<gossip::VerifyKey> operators;
  if (!place->membership_file.empty()) {
    auto membership = load_membership(place->membership_file, place->cluster);
    if (!membership) return failed(membership.error(), kUnusable);
    operators = std::move(membership->operators);
  }
  std::error_code ignored;
  const bool occupied = std::filesystem::exists(place->data_dir + "/data.mdb", ignored);
  const std::string node = options.node.empty() ? place->node : options.node;
  const auto report = [&] {
    Progress progress("restore");
    return restore_backup(
        *file, {place->data_dir, node, place->cluster, std::move(operators)},
        [&](const CopyProgress& done) { progress.show(done.rows, done.rows_total, done.bytes); });
  }();
  if (!report) return failed(report.error(), occupied ? kUnusable : kFailed);
  print(*report, place->data_dir, options);
  return kDone;
}

}  // namespace

void add_restore(CLI::App& app, Action& action) {
  auto options = std::make_shared<RestoreOptions>();
  CLI::App* command = app.add_subcommand("restore", "make a store from a backup");
  add_place_options(*command, options->place);
  command->add_option("file", options->file, "what muster backup made")
      ->required()
      ->check(CLI::ExistingFile);
  command->add_option("--name", options->node,
                      "the peer that the store is for; default: the configuration's name, or the "
                      "one it was made of");
  command->add_flag("--json", options->json, "print what was done as JSON");
  command->footer(
      "The whole file is read and checked before anything is touched; a store is never replaced.\n"
      "The peer then catches up with others before it serves.\n"
      "\nExample:\n  muster restore /backup/a-monday --config /var/lib/muster/config.json");
  command->callback([options, &action] { action = [options] { return restore(*options); }; });
}

}  // namespace node::cli
