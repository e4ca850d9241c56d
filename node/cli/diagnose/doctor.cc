// `muster doctor`: checks a running or stopped peer, and reports problems with their fixes.
#include <sys/ioctl.h>
#include <unistd.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <utility>
#include "node/cli/common/admin_client.h"
#include "node/cli/common/store_location.h"
#include "node/cli/diagnose/commands.h"
#include "node/cli/diagnose/doctor_links.h"
#include "node/cli/diagnose/doctor_machine.h"
#include "node/cli/diagnose/doctor_probe.h"
#include "node/cli/diagnose/doctor_report.h"
#include "node/cli/diagnose/doctor_routes.h"
#include "node/cli/diagnose/doctor_slack.h"
#include "node/cli/diagnose/doctor_socket.h"
#include "node/config/cluster_settings.h"
#include "node/config/files.h"
#include "node/config/local_access.h"
#include "node/core/display_text.h"
#include "node/core/version.h"
#include "node/findings/fields.h"
#include "node/findings/finding.h"
#include "node/findings/status.h"
#include "node/findings/storage.h"
#include "node/os/text_file.h"

namespace node::cli {
namespace {

// For a configuration that is too broken to name its data_dir. Returns the directory that
// `muster init` would have chosen if a peer runs there with this file, and otherwise "".
std::string data_dir_of_peer_using(const std::string& config_file) {
  namespace fs = std::filesystem;
  const std::string data_dir = fs::absolute(config_file).parent_path() / "store";
  if (is_missing_file(admin_address_file(data_dir))) return "";
  auto client = AdminClient::open({.data = data_dir});
  if (!client) return "";
  const auto status = client->ask("GET", "/status");
  std::error_code unknown;
  const bool uses_it =
      status && fs::equivalent(slack::string_at(fields::child(*status, "config"), "file"),
                               config_file, unknown);
  return uses_it ? data_dir : "";
}

constexpr std::chrono::seconds kSlackCheckTimeout{5};
constexpr std::size_t kReportColumnsMax = 100;  // Longer lines are hard to read.

struct DoctorOptions {
  AdminOptions admin;
  bool json = false;
  bool cluster = false;
};

// Finds the peer and runs the checks that apply to it.
class Examination {
 public:
  explicit Examination(AdminOptions admin) : admin_(std::move(admin)) {}

  // Fails if nothing can be said about the peer, for example because it rejects the token.
  [[nodiscard]] crdt::Result<DoctorReport> run() {
    if (const auto found = load_configuration(); !found) return found.error();
    report_.peer = config_ ? config_->replica.name : "this peer";
    examine_files(config_, data_dir_, report_);
    if (config_) examine_settings(*config_);
    if (const auto examined = examine_peer(); !examined) return examined.error();
    return report_;
  }

 private:
  // An invalid configuration is a finding. Only an unreadable one is an error.
  crdt::Result<void> load_configuration() {
    data_dir_ = admin_.data;
    const std::string path = admin_.config;
    if (path.empty() && data_dir_.empty()) return {};
    const auto place = enter_store_location({path, data_dir_});
    if (path.empty()) return {};
    if (const auto file = read_text_file(path); !file) return file.error();
    report_.checked.emplace_back("configuration");
    ConfigInputs inputs;
    auto config = load_whole_config(path, inputs);
    if (config) {
      config_ = std::move(*config);
      data_dir_ = config_->data_dir;
      return {};
    }
    data_dir_ = place ? place->data_dir : data_dir_of_peer_using(path);
    add_configuration_error(config.error().message, inputs);
    if (place || data_dir_.empty()) return {};
    admin_.data = data_dir_;
    admin_.config.clear();
    return {};
  }

  // A service has variables that a shell lacks. If the peer runs, it had them.
  void add_configuration_error(const std::string& error, const ConfigInputs& inputs) {
    const bool lacks_variable = std::ranges::any_of(inputs.unset(), [&](const std::string& name) {
      return error.contains(SecretSource{.variable = name}.absence());
    });
    if (lacks_variable && !data_dir_.empty() && !holder_of_store(data_dir_).empty()) {
      return report_.add({{"unchecked-configuration",
                           "The settings were not checked, because this shell lacks a variable "
                           "that the running peer has: " +
                               error,
                           "To check them too, run doctor with that variable", false}});
    }
    report_.add_problem("bad-configuration", "The configuration is invalid: " + error,
                        "Correct it. Until then, the peer cannot start, and a running peer keeps "
                        "its old settings");
  }

  void examine_settings(const Config& config) {
    report_.add(check_slack_settings(config));
    report_.add(examine_app_token(config.slack_api, kSlackCheckTimeout));
    if (!config.slack_api.token.empty() || !config.slack_api.missing_token_reason.empty()) {
      report_.checked.emplace_back("Slack's Web API");
      report_.add(examine_slack_api(config.slack_api, kSlackCheckTimeout));
    }
    if (!config.replica.gossip.address.empty()) {
      report_.checked.emplace_back("address");
      report_.add(examine_address(config.replica.gossip.address));
    }
  }

  crdt::Result<void> examine_peer() {
    auto client = AdminClient::open(admin_);
    if (!client && admin_.config.empty() && data_dir_.empty()) return client.error();
    if (!client) return examine_silent_peer(client.error().message);
    const auto answer = client->call("GET", "/status");
    if (!answer) return examine_silent_peer(answer.error().message);
    const auto status = nlohmann::json::parse(answer->body, nullptr, false);
    if (answer->status == 200 && status.is_object()) {
      examine_running_peer(status, *client);
      return {};
    }
    // If nothing holds the store's lock, the response did not come from this peer.
    if (!data_dir_.empty() && holder_of_store(data_dir_).empty()) {
      return examine_silent_peer("another program responds at " + client->address());
    }
    if (answer->status != 200) return refusal_in(*answer);
    return crdt::Error("the server at " + client->address() + " is not a Muster peer");
  }

  crdt::Result<void> examine_silent_peer(const std::string& error) {
    // If a broken configuration hides data_dir, the peer may well be running.
    if (!data_dir_.empty() || admin_.config.empty()) {
      examine_stopped_peer(config_, data_dir_, error, report_);
    }
    return {};
  }

  void examine_running_peer(const nlohmann::json& status, AdminClient& client) {
    report_.running = true;
    report_.not_ready = fields::text_at(status, "not_ready");
    if (status.contains("name")) report_.peer = fields::text_at(status, "name");
    report_.checked.insert(report_.checked.end(),
                           {"readiness", "Slack's signatures", "clock", "store", "versions"});
    if (fields::count_at(fields::child(status, "backup"), "interval_seconds") > 0) {
      report_.checked.emplace_back("backups");
    }
    report_.add(check_status(status, "muster " + std::string(kVersion)));
    // A peer that is joining or catching up refuses most routes, and its state is the problem.
    const bool explained = !report_.not_ready.empty() && !report_.healthy();
    Findings found =
        examine_routes([&](const std::string& target) { return client.call("GET", target); });
    std::erase_if(found,
                  [&](const Finding& one) { return explained && one.code == "failed-check"; });
    report_.add(found);
    if (config_) {
      const nlohmann::json& system = fields::child(status, "system");
      report_.checked.emplace_back("descriptors");
      report_.add(check_descriptors(fields::count_at(system, "descriptors"),
                                    fields::count_at(system, "descriptors_max"),
                                    config_->connections_max));
    }
    if (!data_dir_.empty() && ::access((data_dir_ + "/data.mdb").c_str(), R_OK) == 0) {
      examine_store(config_, data_dir_, report_);
    }
    examine_links(config_, status, client, report_);
    examine_other_peers(status, client);
  }

  void examine_other_peers(const nlohmann::json& status, AdminClient& client) {
    const auto cluster = client.ask("GET", "/api/v1/cluster");
    if (cluster) return report_.add_reports(*cluster);
    if (fields::child(status, "peers").empty()) return;
    report_.add(
        {{"unknown-health", "The other peers' health is unknown: " + cluster.error().message,
          "Run `muster doctor` on their machines", false}});
  }

  AdminOptions admin_;
  std::optional<Config> config_;
  std::string data_dir_;  // Empty if unknown.
  DoctorReport report_;
};

// Returns 0 unless standard output is a terminal, so that piped findings stay on one line.
std::size_t report_columns() {
  winsize size{};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0) return 0;
  return std::min<std::size_t>(size.ws_col, kReportColumnsMax);
}

int doctor(const DoctorOptions& options) {
  const auto report = Examination(options.admin).run();
  if (!report) {
    return failed(crdt::Error("cannot check the peer: " + report.error().message), kUnusable);
  }
  if (options.json) {
    std::cout << report->to_json().dump(2, ' ', false, nlohmann::json::error_handler_t::replace)
              << "\n";
  } else {
    std::cout << report->to_text(report_columns());
  }
  return (options.cluster ? report->cluster_healthy() : report->healthy()) ? kDone : kFailed;
}

}  // namespace

void add_doctor(CLI::App& app, Action& action) {
  auto options = std::make_shared<DoctorOptions>();
  CLI::App* command =
      app.add_subcommand("doctor", "Check a peer for problems and explain how to fix them");
  add_admin_options(*command, options->admin);
  command->add_flag("--json", options->json, "Print the findings as JSON");
  command->add_flag("--cluster", options->cluster,
                    "Exit with 1 also if another peer reports a problem");
  command->footer(
      "Run this on the peer's machine, so that it can also check files, ports and connections to\n"
      "other peers. The peer may be running or stopped. A running peer also lists what the\n"
      "other peers have found.\n"
      "Exit codes: 0 if this peer has no problems, 1 if it has, 2 if the check could not run.\n"
      "Example:\n  sudo muster doctor");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return doctor(*options); };
  });
}

}  // namespace node::cli
