#include "node/cli/data/export.h"

#include <CLI/CLI.hpp>
#include <csignal>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "node/backup/export.h"
#include "node/cli/common/progress.h"
#include "node/cli/common/status_table.h"
#include "node/cli/common/store_place.h"
#include "node/core/display_text.h"

namespace node::cli {
namespace {

struct ExportOptions {
  PlaceOptions place;
  std::string file = "-";
  bool json = false;
};

int run(const ExportOptions& options) {
  std::signal(SIGXFSZ, SIG_IGN);
  const bool to_stdout = options.file == "-";
  NewFile file;
  if (const auto opened = to_stdout ? crdt::Result<void>() : file.open(options.file); !opened) {
    return failed(opened.error(), kUnusable);
  }
  const auto place = enter_place(options.place);
  if (!place) return failed(place.error(), kUnusable);
  const auto report = [&] {
    Progress progress("export");
    return write_export(
        place->data_dir, to_stdout ? nullptr : &file,
        [&](const CopyProgress& done) { progress.show(done.rows, done.rows_total, done.bytes); });
  }();
  if (!report) return failed(report.error());
  // Where the lines go to stdout, nothing else may.
  std::ostream& out = to_stdout ? std::cerr : std::cout;
  if (options.json) {
    out << nlohmann::ordered_json{{"file", options.file},
                                  {"documents", report->counts.documents},
                                  {"records", report->counts.records},
                                  {"bytes", report->bytes}}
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
  CLI::App* command = app.add_subcommand(
      "export", "write what a peer holds as lines of JSON, while it runs or not");
  add_place_options(*command, options->place);
  command->add_option("--to", options->file, "the file to make; default: stdout");
  command->add_flag("--json", options->json, "print what was done as JSON");
  command->footer(
      "The file is for its owner alone, never replaces one, and ends with what muster import "
      "checks\n"
      "it by: a changed or missing line is found.\n"
      "\nExamples:\n  muster export --config /var/lib/muster/config.json --to a.jsonl\n"
      "  muster export --config /var/lib/muster/config.json | grep 'disk full'");
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

}  // namespace node::cli
