// `muster migrate`: converts the account of another pager to a file for `muster apply`.
#include <unistd.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <thread>
#include "node/cli/common/progress.h"
#include "node/cli/data/commands.h"
#include "node/migrate/api_client.h"
#include "node/migrate/migration.h"
#include "node/net/host_port.h"
#include "node/net/slack_api_config.h"
#include "node/os/clock.h"
#include "node/os/named_file.h"
#include "node/os/new_file.h"
#include "node/os/text_file.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/entries/values.h"

namespace node::cli {
namespace {

constexpr int kComparedDaysMax = 360;  // OnCall renders up to 365.
constexpr std::size_t kMigratedMebibytesMax = 16;

struct MigrateOptions {
  std::string product;
  std::string url;
  std::string token_file;
  std::string file;
  std::string from;
  int days = 90;
  std::size_t alerts = migrate::MigrationOptions().alerts;
  bool is_trial = false;
  bool allows_http = false;
  std::string grafana_url;
  std::string proxy;
};

crdt::Result<std::string> api_root(const MigrateOptions& options, const migrate::Product& product) {
  std::string url(slack::trim(options.url));
  if (!url.contains("://")) url.insert(0, "https://");
  while (url.ends_with('/')) url.pop_back();
  if (url.ends_with(product.version)) url.resize(url.size() - product.version.size());
  const bool is_plain = url.starts_with("http://");
  if (url.find_first_of("?#@") != url.npos)
    return crdt::Error("--url: expected no query and no login");
  if (const auto valid = parse_api_url(is_plain ? "https" + url.substr(4) : url); !valid)
    return crdt::Error("--url: " + valid.error().message);
  if (is_plain && !options.allows_http && !parse_api_url(url))
    return crdt::Error("--url would send the key unencrypted; use https://, or add --allow-http");
  return url;
}

void pause_for(std::chrono::seconds time, const std::string& reason) {
  std::cerr << "Waiting " << time.count() << " s because of " << reason << ".\n";
  std::this_thread::sleep_for(time);
}

crdt::Result<migrate::ApiClient::Options> api_options(const MigrateOptions& options,
                                                      const migrate::Product& product) {
  const auto url = api_root(options, product);
  if (!url) return url.error();
  auto key = read_first_line(options.token_file);
  if (!key) return key.error();
  if (!key->starts_with(product.scheme)) key->insert(0, product.scheme);
  const auto trust = url->starts_with("https") ? TlsTrust::load() : TlsTrust();
  if (!trust) return trust.error();
  if (const auto address = parse_host_port(options.proxy); !address && !options.proxy.empty())
    return crdt::Error("--proxy: " + address.error().message);
  HttpHeaders headers{{"Authorization", *key}, {"Accept", std::string(product.accept)}};
  if (!options.grafana_url.empty()) headers.emplace_back("X-Grafana-URL", options.grafana_url);
  return migrate::ApiClient::Options{
      *url, headers, {.trust = *trust, .proxy = {options.proxy}}, pause_for};
}

crdt::Result<migrate::MigrationOptions> migration_options(const MigrateOptions& options) {
  const crdt::WallTime today = std::chrono::floor<std::chrono::days>(read_clock().wall);
  const auto from = options.from.empty() ? today : slack::parse_rfc3339(slack::trim(options.from));
  if (!from || *from + std::chrono::days(options.days) >= slack::oncall::kLatestTime)
    return crdt::Error("--from: expected a date such as 2027-03-01, or a time with its offset");
  return migrate::MigrationOptions{{*from, *from + std::chrono::days(options.days)},
                                   std::min(*from, today),
                                   options.is_trial,
                                   {},
                                   options.alerts};
}

// An import can take many minutes, so this runs before it too.
crdt::Result<void> check_replaceable(const std::string& file) {
  if (file == "-") return {};
  const std::string folder = std::filesystem::absolute(file).parent_path();
  if (::access(folder.c_str(), W_OK) != 0) return crdt::Error("cannot create a file in " + folder);
  if (!path_exists(file)) return {};
  const auto text = std::filesystem::is_regular_file(file)
                        ? read_text_input(file, kMigratedMebibytesMax)
                        : crdt::Error("");
  if (text && (text->empty() || migrate::is_unedited(*text))) return {};
  return crdt::Error(
      file + " exists, and was edited or is not from `muster migrate`; give --to another name");
}

int run_migration(const MigrateOptions& options) {
  const migrate::Product& product =
      *std::ranges::find(migrate::kProducts, options.product, &migrate::Product::word);
  auto wishes = migration_options(options);
  if (!wishes) return failed(wishes.error(), kUnusable);
  const auto client_options = api_options(options, product);
  if (!client_options) return failed(client_options.error(), kUnusable);
  if (const auto free = check_replaceable(options.file); !free)
    return failed(free.error(), kUnusable);
  std::optional<Progress> progress;
  wishes->on_progress = [&](migrate::Section section, std::size_t done, std::size_t total) {
    const std::string label(migrate::kSectionNames.at(static_cast<std::size_t>(section)));
    if (!progress) std::cerr << "Reading " << label << " (" << total << ")\n";
    (progress ? *progress : progress.emplace(label)).show(done, total, 0);
    if (done == total) progress.reset();
  };
  migrate::ApiClient client(*client_options);
  const auto migration = migrate::migrate(
      product, [&](const std::string& target) { return client.get(target); }, *wishes);
  if (!migration) return failed(crdt::Error(migration.error().message + ". No file was written."));
  if (options.file == "-") {
    std::cout << migration->file << std::flush;
    std::cerr << migration->report;
    return migration->is_proven && std::cout ? kDone : kFailed;
  }
  auto written = check_replaceable(options.file);
  if (written) written = replace_file(options.file, migration->file);
  if (!written) return failed(written.error());
  std::cout << migration->report << "Wrote " << options.file
            << (migration->is_proven ? ". Next: muster apply --dry-run " + options.file + '\n'
                                     : ". Correct those differences before you apply it.\n");
  return migration->is_proven ? kDone : kFailed;
}

}  // namespace

void add_migrate(CLI::App& app, Action& action) {
  const auto options = std::make_shared<MigrateOptions>();
  CLI::App* command =
      app.add_subcommand("migrate", "Convert an Opsgenie, Grafana OnCall or PagerDuty account");
  std::vector<std::string> words;
  for (const migrate::Product& product : migrate::kProducts) words.emplace_back(product.word);
  command->add_option("product", options->product, "The product to read")
      ->required()
      ->transform(CLI::IsMember(words, CLI::ignore_case));
  command->add_option("--url", options->url, "The address of its API")->required();
  command->add_option("--token-file", options->token_file, "A file with an API key that can read")
      ->required();
  command->add_option("--to", options->file, "The file to write for `muster apply`")->required();
  command->add_option("--from", options->from, "The first day to compare (default: today)");
  command->add_option("--days", options->days, "How many days to compare (default: 90)")
      ->check(CLI::Range(1, kComparedDaysMax));
  command
      ->add_option("--alerts", options->alerts, "How many recent alerts to compare (default: 50)")
      ->check(CLI::Range(0, 100));
  command->add_flag("--trial", options->is_trial, "Put every service in trial mode, so none pages");
  command->add_option("--grafana-url", options->grafana_url,
                      "Grafana's address, for the token of a service account");
  command->add_option("--proxy", options->proxy, "An HTTP proxy, as host:port");
  command->add_flag("--allow-http", options->allows_http, "Allow http:// beyond this machine");
  command->footer(
      "It only reads, and needs no running peer. It exits 1 if it cannot read the account, or if\n"
      "Muster would have other people on call than that product has, or would wake nobody for a\n"
      "recent alert that woke someone.\n\n"
      "The API is at https://api.pagerduty.com or https://api.opsgenie.com (api.eu. for accounts "
      "in\n"
      "the EU). OnCall shows its own under Settings.\n\n"
      "Example:\n  muster migrate opsgenie --url https://api.opsgenie.com --token-file key --to "
      "muster.yaml");
  command->callback([options, &action] { action = [options] { return run_migration(*options); }; });
}

}  // namespace node::cli
