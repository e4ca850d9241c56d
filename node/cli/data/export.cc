// `muster export`: writes a store's contents as readable JSON lines.
#include "node/backup/export.h"
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include "node/cli/common/progress.h"
#include "node/cli/common/status_table.h"
#include "node/cli/common/store_location.h"
#include "node/cli/data/commands.h"
#include "node/core/display_text.h"

namespace node::cli {
namespace {

struct ExportOptions {
  StoreLocationOptions place;
  std::string file = "-";
  bool json = false;
};

int run(const ExportOptions& options) {
  const bool to_stdout = options.file == "-";
  BackupDestination destination;
  if (const auto opened = destination.open(options.file); !opened) {
    return failed(opened.error(), kUnusable);
  }
  const auto place = enter_store_location(options.place);
  if (!place) return failed(place.error(), kUnusable);
  const auto report = [&] {
    Progress progress("export");
    return write_export(place->data_dir, destination.output(), [&](const CopyProgress& done) {
      progress.show(done.rows, done.rows_total, done.bytes);
    });
  }();
  if (!report) return failed(report.error());
  if (report->catching_up) {
    std::cerr << "muster: warning: this peer is still catching up, so the export may be "
                 "incomplete; export from a peer that is ready\n";
  }
  std::ostream& out = to_stdout ? std::cerr : std::cout;
  if (options.json) {
    out << nlohmann::ordered_json{{"file", options.file},
                                  {"documents", report->counts.documents},
                                  {"records", report->counts.records},
                                  {"bytes", report->bytes},
                                  {"catching_up", report->catching_up}}
               .dump()
        << "\n";
  } else {
    out << "exported " << plural(report->counts.documents, "document") << " and "
        << plural(report->counts.records, "record") << ", " << size_text(report->bytes) << "\n";
  }
  return kDone;
}

}  // namespace

void add_export(CLI::App& app, Action& action) {
  auto options = std::make_shared<ExportOptions>();
  CLI::App* command =
      app.add_subcommand("export", "Write a running or stopped peer's data as JSON Lines");
  add_store_location_options(*command, options->place);
  command->add_option("--to", options->file, "File to create, or - for standard output (default)");
  command->add_flag("--json", options->json, "Print the summary as JSON");
  command->footer(
      "The file is readable only by its owner, and an existing file is never replaced. Each line\n"
      "has a checksum, so muster import detects a changed or missing line. If the export goes to\n"
      "standard output, the summary goes to standard error.\n"
      "\nExamples:\n  muster export --to a.jsonl\n"
      "  muster export | grep 'disk full'");
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

}  // namespace node::cli
