// `muster import`: merges an export file into a running or stopped peer.
#include <CLI/CLI.hpp>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include "node/backup/export.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/progress.h"
#include "node/cli/common/store_location.h"
#include "node/cli/common/wait_options.h"
#include "node/cli/data/commands.h"
#include "node/core/display_text.h"
#include "node/disk/lmdb_snapshot.h"

namespace node::cli {
namespace {

// Lines are batched, because each request costs the peer a commit.
constexpr std::size_t kRequestBytes = 256 << 10;

struct ImportOptions {
  StoreLocationOptions place;
  WaitOptions wait;
  std::string file;
  bool channels_only = false;
  bool hand_edited = false;
  bool json = false;
};

constexpr const char* kImportHelp =
    R"(The whole file is verified first. If a line is invalid, nothing is imported.
A byte order mark, Windows line endings and blank lines are ignored. An import is a merge: it
never undoes newer changes, and repeating it has no effect. It creates a store for a peer that
has never run. --wait needs a running peer.

--hand-edited accepts a file with wrong checksums. An edited document keeps the version of the
original, so a peer that has the original ignores the edit while other peers accept it. The peers
then differ permanently, and neither state hashes nor repair detect that. Use the option only if
no peer or backup of the cluster has the original, or if you only deleted whole lines and kept
the first and last.

)";

struct Outcome {
  ImportReport report;
  nlohmann::json wait;  // The "wait" member of a running peer's response. Null for a stopped peer.
};

void print(const Outcome& outcome, const ImportOptions& options) {
  const auto& [report, wait] = outcome;
  if (options.json) {
    nlohmann::ordered_json json{{"lines", report.lines}, {"changed", report.changed}};
    if (!wait.is_null()) json["wait"] = wait;
    std::cout << json.dump() << "\n";
    return;
  }
  std::cout << "imported " << plural(report.lines, "line") << "; " << report.changed
            << " contained new data\n";
  if (!wait.is_null()) print_wait(wait, options.wait);
}

ImportScope taken_by(const ImportOptions& options) {
  return options.channels_only ? ImportScope::kChannels : ImportScope::kAll;
}

// On an error, `code` holds the exit code.
crdt::Result<Outcome> import_into_peer(const NamedFile& file, const ImportOptions& options,
                                       const std::string& data_dir, const std::string& query,
                                       const OnProgress& on_progress, int& code) {
  AdminOptions admin;
  admin.data = data_dir;
  auto client = AdminClient::open(admin, AdminClient::kWriteConcernTimeout);
  if (!client) return client.error();
  Outcome outcome;
  nlohmann::json lines = nlohmann::json::array();
  std::size_t bytes = 0;
  const auto send = [&](const std::string& query) -> crdt::Result<void> {
    auto answer = client->ask("POST", "/import" + query, {{"lines", std::move(lines)}});
    if (!answer) return answer.error();
    lines = nlohmann::json::array();
    bytes = 0;
    outcome.report.lines += answer->at("lines").get<std::uint64_t>();
    outcome.report.changed += answer->at("changed").get<std::uint64_t>();
    outcome.wait = std::move(answer->at("wait"));
    on_progress({outcome.report.lines, outcome.report.lines + 1, 0});
    return {};
  };
  // An empty request with no timeout checks that the cluster has as many peers as --wait requires.
  WaitOptions none = options.wait;
  none.timeout = "0s";
  if (const auto checked = send(*wait_query(none)); !checked) {
    code = client->failure();
    return checked.error();
  }
  const auto sent =
      scan_export(file, taken_by(options), [&](std::uint64_t, const std::string& text) {
        lines.push_back(nlohmann::json::parse(text));
        bytes += text.size();
        return bytes < kRequestBytes ? crdt::Result<void>() : send("");
      });
  if (!sent) return sent.error();
  // Only the last request waits. A peer that has its log row also has all earlier rows.
  const auto last = send(query);
  if (!last) return last.error();
  return outcome;
}

// Whether a peer has the store open. An unreadable store is reported later, by the import.
bool is_running(const std::string& data_dir) {
  const auto snapshot = LmdbSnapshot::open(data_dir);
  return snapshot && (*snapshot)->live();
}

// `query` is the result of wait_query() for a running peer, and empty for a stopped one.
crdt::Result<Outcome> import(const NamedFile& file, const ImportOptions& options,
                             const StoreLocation& place, const std::string& query,
                             std::uint64_t lines, int& code) {
  Progress progress("import");
  const auto show = [&](const CopyProgress& done) { progress.show(done.rows, lines, 0); };
  if (!query.empty()) return import_into_peer(file, options, place.data_dir, query, show, code);
  const auto report = import_into_store(file, taken_by(options), place, show);
  if (!report) return report.error();
  return Outcome{*report, {}};
}

int run(const ImportOptions& options) {
  if (std::error_code unknown; std::filesystem::is_directory(options.file, unknown)) {
    return failed(crdt::Error(options.file + " is a directory, not an export"), kUnusable);
  }
  const auto file = open_to_read(options.file);
  if (!file) return failed(file.error(), kUnusable);
  const auto place = enter_store_location(options.place);
  if (!place) return failed(place.error(), kUnusable);
  const auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  const auto checked =
      check_export(*file, options.channels_only ? "" : place->cluster,
                   options.hand_edited ? EditedFiles::kAccept : EditedFiles::kRefuse);
  if (!checked) return failed(checked.error(), kFailed);
  const bool running = is_running(place->data_dir);
  if (!running && options.wait.waits_for_others()) {
    return failed(
        crdt::Error("--wait needs a running peer; start the peer, or omit --wait to replicate the "
                    "import when it next starts"),
        kUnusable);
  }
  const std::uint64_t lines = checked->counts.documents + checked->counts.records;
  int code = kFailed;
  const auto outcome = import(*file, options, *place, running ? *query : "", lines, code);
  if (!outcome) return failed(outcome.error(), code);
  print(*outcome, options);
  return wait_outcome(outcome->wait, options.wait);
}

}  // namespace

void add_import(CLI::App& app, Action& action) {
  auto options = std::make_shared<ImportOptions>();
  CLI::App* command =
      app.add_subcommand("import", "Merge an export file into a running or stopped peer");
  add_store_location_options(*command, options->place);
  command->add_option("file", options->file, "File from muster export, or - for standard input")
      ->required();
  add_wait_options(*command, options->wait);
  command->add_flag("--channels-only", options->channels_only,
                    "Import only channels and their events, even from another cluster");
  command->add_flag("--hand-edited", options->hand_edited,
                    "Accept a file with wrong checksums; see the warning below");
  command->add_flag("--json", options->json, "Print the summary as JSON");
  command->footer(kImportHelp + std::string(wait_help()) +
                  "\nExamples:\n  muster import a.jsonl --wait all\n"
                  "  zcat a.jsonl.gz | muster import -");
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

}  // namespace node::cli
