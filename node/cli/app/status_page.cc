// `muster status-page export`: writes the status page as static files.
#include <CLI/CLI.hpp>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <memory>
#include "node/cli/app/commands.h"
#include "node/cli/app/forked.h"
#include "node/cli/common/admin_client.h"
#include "node/os/named_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/status/admin_api.h"

namespace node::cli {
namespace {

struct SiteExportOptions {
  AdminOptions admin;
  std::string dir;
};

// Writes one line of JSON for each file.
int download_site(const AdminOptions& admin, std::ostream& lines) {
  auto client = AdminClient::open(admin);
  if (!client) return failed(client.error(), kUnusable);
  std::string after;
  do {
    const auto page = client->ask("GET", std::string(slack::status_page::kStatusFilesPath) + '?' +
                                             slack::form_encode("after", after));
    if (!page) return failed(page.error(), client->failure());
    for (const nlohmann::json& file : slack::child(*page, "files")) lines << file.dump() << '\n';
    after = slack::string_at(*page, "next");
  } while (!after.empty());
  return lines.flush() ? kDone : failed(temporary_file_error(errno));
}

// A web server that reads the directory sees the old file or the new one. This can run as root, so
// it does not trust the peer's paths.
crdt::Result<void> write_site_file(const std::filesystem::path& dir, const nlohmann::json& file) {
  const std::string name = slack::string_at(file, "path");
  if (name.empty() || name.starts_with('/') || name.contains(".."))
    return crdt::Error("the peer has sent the invalid path " + slack::quote_typed(name));
  const std::filesystem::path path = dir / name;
  const std::string unfinished = path.string() + ".unfinished";
  std::error_code error;
  std::filesystem::create_directories(path.parent_path(), error);
  if (!error) std::filesystem::remove(unfinished, error);
  if (!error) {
    std::ofstream out(unfinished, std::ios::binary);
    out << slack::string_at(file, "content");
    out.close();
    if (!out) error.assign(errno, std::generic_category());
  }
  if (!error) std::filesystem::rename(unfinished, path, error);
  if (error) return crdt::Error("cannot write " + path.string() + ": " + error.message());
  return {};
}

int export_site(const SiteExportOptions& options) {
  const std::filesystem::path dir(options.dir);
  std::error_code ignored;
  for (const char* own : slack::status_page::kCommonSitePaths) {
    if (!exists(dir / own, ignored) || exists(dir / slack::status_page::kOwnSiteMark, ignored))
      continue;
    return failed(crdt::Error(options.dir + " has another site's " + own +
                              "; name a new directory, or that of an earlier export"),
                  kUnusable);
  }
  const auto spool = create_temporary_file();
  if (!spool) return failed(spool.error());
  std::fstream& lines = **spool;
  const int code = run_forked([&] { return download_site(options.admin, lines); });
  if (code != kDone) return code;
  lines.seekg(0);
  std::size_t count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    const auto written = write_site_file(dir, slack::parse_json(line).value_or(nullptr));
    if (!written) return failed(written.error());
  }
  std::cout << "Wrote " << count << " files to " << options.dir << ".\n";
  return kDone;
}

}  // namespace

void add_status_page(CLI::App& app, Action& action) {
  CLI::App* page = app.add_subcommand("status-page", "Export the public status page");
  page->require_subcommand(1);
  page->footer(
      "`muster apply` declares the page.\n\nExample:\n  muster status-page export /var/www/status");
  const auto options = std::make_shared<SiteExportOptions>();
  CLI::App* command = page->add_subcommand("export", "Write the page as static files");
  command->add_option("dir", options->dir, "A new directory, or that of an earlier export")
      ->required();
  add_admin_options(*command, options->admin);
  command->footer(
      "The files are those that status.listen serves. Any web server can serve them.\n\n"
      "Example:\n  muster status-page export /var/www/status");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return export_site(*options); };
  });
}

}  // namespace node::cli
