// `muster setup`: creates the first peer and connects it to Slack.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <sstream>
#include <string>
#include "node/admin/settings/own.h"
#include "node/cli/app/manifest.h"
#include "node/cli/cluster/operator_key.h"
#include "node/cli/cluster/peer_options.h"
#include "node/cli/cluster/prompt.h"
#include "node/cli/common/parsed_option.h"
#include "node/cli/setup/collector.h"
#include "node/cli/setup/commands.h"
#include "node/cli/setup/paging_setup.h"
#include "node/config/cluster_settings.h"
#include "node/net/host_port.h"
#include "node/os/named_file.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

struct CredentialFlags {
  std::string file;
  std::string variable;
};

struct SetupOptions : SetupRequest {
  std::map<Credential, CredentialFlags> sources;
  PagingRequest paging;
  bool json = false;
};

// The commands of the next steps. They depend on the environment, which dropping privileges clears.
struct NextCommands {
  std::string start;
  std::string restart;
  std::string config;  // The argument that names the peer, if one is needed.
  std::string default_key;
  std::string sign_in_url{};
};

crdt::Result<std::string> read_credential_flag(const CredentialFlags& flags) {
  if (looks_like_slack_token(flags.file + flags.variable)) {
    return crdt::Error("expected a name, not the token itself, which other users could see here");
  }
  if (!flags.file.empty()) return read_first_line(flags.file);
  const char* value = std::getenv(flags.variable.c_str());
  if (value == nullptr) return crdt::Error("the variable " + flags.variable + " is not set");
  return value;
}

crdt::Result<void> read_given_credentials(SetupOptions& options) {
  for (const auto& [credential, flags] : options.sources) {
    if (flags.file.empty() && flags.variable.empty()) continue;
    auto value = flags.file == "-" && can_prompt() ? prompt_secret(info_of(credential).label)
                                                   : read_credential_flag(flags);
    if (value) value = parse_credential(credential, *value);
    if (!value) {
      return crdt::Error("--" + info_of(credential).file + (flags.file.empty() ? "-env" : "-file") +
                         ": " + value.error().message);
    }
    options.given[credential] = *value;
  }
  if (options.paging.smtp_password_file.empty()) return {};
  const auto password = read_first_line(options.paging.smtp_password_file);
  if (!password) return crdt::Error("--smtp-password-file: " + password.error().message);
  options.paging.smtp_password = *password;
  return {};
}

void print_setup_steps(const SetupOptions& options, const SetupPlan& plan, const SetupDir& dir,
                       const NextCommands& commands) {
  int number = 0;
  const auto step = [&number]() -> std::ostream& { return std::cout << "  " << ++number << ". "; };
  std::cout << "\nSetup is complete. Next steps:\n";
  const bool restarts = !plan.created && !(options.api_url + options.proxy).empty();
  const char* if_running = restarts ? ", or restart it if it is running" : ", unless it is running";
  step() << "Start the peer" << (plan.created ? "" : if_running) << ":\n       "
         << (restarts ? commands.restart : commands.start) << "\n";
  if (!plan.url.empty() && (!plan.socket_mode || plan.personas) &&
      !plan.url.ends_with("//" + dir.setting("/slack/listen"))) {
    step() << "Forward " << plan.url << " to " << dir.setting("/slack/listen") << ".\n";
  }
  if (plan.has_slack && !plan.socket_mode) {
    step() << "Under Event Subscriptions in the app's settings, press Retry to verify the URL.\n";
  }
  if (plan.personas) step() << "Type /persona and press Connect my profile.\n";
  const std::string sudo = commands.start.starts_with("sudo ") ? "sudo " : "";
  if (const std::string url = public_console_url(dir); !url.empty()) {
    step() << "Forward " << url << " to " << dir.setting("/admin/listen")
           << ". If Caddy is installed, this sets it up:\n       " << sudo
           << "muster proxy caddy --install" << commands.config << "\n";
  }
  step() << "Open the console, which leads you to a first page. This link signs you in as an\n"
         << "     operator, once within a day:\n       " << commands.sign_in_url << "\n";
  step() << "Choose a fallback there, under Settings > Paging. It is paged when nobody\n"
         << "     answers an urgent alert.\n";
  step() << "Test " << (plan.has_slack ? "Slack, " : "")
         << "the public address and paging:\n       " << sudo << "muster selftest"
         << commands.config << "\n";
  step() << "See who would be woken if a site or a provider failed:\n       " << sudo
         << "muster rehearse" << commands.config << "\n";
  const std::string key = options.peer.operator_dir + "/operator.key";
  const bool name_key = !options.peer.operator_dir.empty() && key != commands.default_key;
  step() << "To add a peer, run this here, then muster join on its machine:\n       " << sudo
         << "muster invite" << commands.config << (name_key ? " --operator-key " + key : "")
         << "\n";
  if (!plan.personas) {
    std::cout << (plan.has_slack ? "\nTo add personas" : "\nTo connect Slack") << " later, run this"
              << (dir.shares("/slack/client_id") ? ": " : " on each peer: ") << sudo
              << (plan.has_slack ? "muster setup --personas" : "muster setup")
              << (commands.config.empty() ? "" : " --dir " + options.peer.dir) << "\n";
  }
}

void print_setup_json(const SetupOptions& options, const SetupPlan& plan, const SetupDir& dir,
                      const CredentialCollector& collector, const std::string& sign_in_url) {
  const bool complete = !sign_in_url.empty();
  nlohmann::json report{{"complete", complete},
                        {"created", plan.created},
                        {"name", dir.setting("/name")},
                        {"cluster", dir.setting("/peers/cluster")},
                        {"config", dir.config_file()},
                        {"socket_mode", plan.socket_mode},
                        {"personas", plan.personas},
                        {"create_app_url", plan.create_app_url()},
                        {"credentials", collector.states()},
                        {"missing", collector.missing()}};
  if (complete) report["sign_in_url"] = sign_in_url;
  if (plan.created) report["operator_key"] = options.peer.operator_dir + "/operator.key";
  if (plan.personas) report["redirect_url"] = plan.redirect_url();
  std::cout << slack::json_text(report) << "\n";
}

crdt::Result<void> finish_setup(const SetupPlan& plan, SetupDir& dir) {
  if (const auto applied = apply_setup(plan, dir); !applied) return applied;
  // The variables of the service are not set here.
  const bool uses_variables = std::ranges::any_of(
      kCredentials, [&](Credential credential) { return !dir.variable_of(credential).empty(); });
  if (uses_variables) return {};
  const auto config = load_whole_config(dir.config_file());
  if (!config) return config.error();
  const auto& unusable = config->replica.app.of<OwnSettings>().unusable;
  if (unusable.contains(kSlackSection)) return crdt::Error(unusable.at(kSlackSection));
  return {};
}

int run_setup(SetupOptions& options) {
  const auto path = peer_dir_or_default(options.peer.dir);
  if (!path) return failed(path.error(), kUnusable);
  options.peer.dir = *path;
  options.interactive = can_prompt() && !options.json;
  NextCommands commands{start_command(*path), start_command(*path, /*may_be_running=*/true),
                        config_argument(*path), default_operator_key()};
  if (const auto read = read_given_credentials(options); !read) {
    return failed(read.error(), kUnusable);
  }
  std::ostringstream discarded;
  std::ostream& out = options.json ? discarded : std::cout;
  SetupPlan plan;
  auto dir = plan_setup(options, plan, out);
  if (!dir) return failed(dir.error(), kUnusable);
  if (const SiteChoice& site = options.peer.site; !site.name.empty()) {
    dir->set("/site/name", site.name);
    if (!site.url.empty()) dir->set("/site/url", site.url);
  }
  CredentialCollector collector(options, plan, *dir, out);
  auto done = plan.has_slack ? collector.collect() : crdt::Result<void>();
  const bool asks = options.interactive && (plan.created || !plan.has_slack);
  if (done) done = set_up_paging(options.paging, asks, *dir, out);
  if (done) done = finish_setup(plan, *dir);
  if (done) {
    const auto url = first_sign_in_url(*dir);
    if (!url) done = url.error();
    if (url) commands.sign_in_url = *url;
  }
  if (options.json) print_setup_json(options, plan, *dir, collector, commands.sign_in_url);
  if (!done) return failed(done.error(), collector.failure());
  if (!options.json) print_setup_steps(options, plan, *dir, commands);
  return kDone;
}

crdt::Result<std::string> parse_api_url_flag(std::string_view text) {
  if (const auto url = parse_api_url(text); !url) return url.error();
  return std::string(text);
}

crdt::Result<std::string> parse_proxy_flag(std::string_view text) {
  if (const auto address = parse_host_port(text); !address) return address.error();
  return std::string(text);
}

// Adds two flags that exclude each other.
void add_choice_flags(CLI::App& command, std::optional<bool>& choice, const std::string& yes,
                      const std::string& yes_help, const std::string& no,
                      const std::string& no_help) {
  CLI::Option* first = command.add_flag_callback(yes, [&choice] { choice = true; }, yes_help);
  command.add_flag_callback(no, [&choice] { choice = false; }, no_help)->excludes(first);
}

void add_slack_app_options(CLI::App& command, SetupOptions& options) {
  add_parsed_option(command, "--url", options.url, parse_app_url,
                    "The HTTPS URL that forwards to the peers");
  add_choice_flags(command, options.socket_mode, "--socket-mode",
                   "Connect to Slack in Socket Mode (the default without --url)", "--http",
                   "Receive Slack's requests at --url (the default with --url)");
  add_choice_flags(command, options.personas, "--personas", "Set up OAuth, which personas need",
                   "--no-personas", "Do not ask about personas");
  add_parsed_option(command, "--client-id", options.client_id, parse_client_id,
                    "The app's client ID; implies --personas");
  for (const Credential credential : kCredentials) {
    const CredentialInfo info = info_of(credential);
    CredentialFlags& flags = options.sources[credential];
    CLI::Option* file = command.add_option("--" + info.file + "-file", flags.file,
                                           "Read the " + info.name + " from this file");
    command
        .add_option("--" + info.file + "-env", flags.variable,
                    "Read the " + info.name + " from this variable")
        ->excludes(file);
  }
  add_parsed_option(command, "--slack-api-url", options.api_url, parse_api_url_flag,
                    "Slack's Web API (default: " + SlackApiConfig().url + ")");
  add_parsed_option(command, "--proxy", options.proxy, parse_proxy_flag,
                    "An HTTP proxy for connections to Slack, as host:port");
  command.add_flag_callback(
      "--no-check", [&options] { options.check = false; },
      "Store the credentials without checking them with Slack");
}

}  // namespace

void add_setup(CLI::App& app, Action& action) {
  auto options = std::make_shared<SetupOptions>();
  CLI::App* command =
      app.add_subcommand("setup", "Create the first peer, and connect it to Slack and a provider");
  add_slack_app_options(*command, *options);
  const std::vector<CLI::Option*> for_slack =
      command->get_options([](CLI::Option* one) { return one->get_name() != "--help"; });
  CLI::Option* no_slack = command->add_flag("--no-slack", options->no_slack, "Run without Slack");
  for (CLI::Option* option : for_slack) no_slack->excludes(option);
  add_paging_options(*command, options->paging);
  NewPeer& peer = options->peer;
  add_dir_option(*command, peer.dir);
  command->add_option("--name", peer.name, "Name of the peer (default: the host name)");
  command->add_option("--cluster", peer.cluster, "Name of the cluster (default: a random name)");
  command->add_option("--operator-dir", peer.operator_dir,
                      "Directory for the operator keys (default: ~/muster-operator)");
  add_address_options(*command, peer.address, peer.listen_addresses);
  add_site_options(*command, peer.site);
  command->add_flag("--json", options->json, "Print the result as JSON, and ask nothing");
  command->footer(
      "At a terminal, setup asks for what the options leave open. Run it again to continue after\n"
      "an interruption, to replace a secret, or to add personas. The file name - reads one line\n"
      "from standard input; several such secrets are read in the order of the options above.\n\n"
      "Examples:\n  sudo muster setup\n  sudo muster setup --no-slack\n"
      "  sudo muster setup --app-token-file app-token --bot-token-file bot-token");
  command->callback([options, &action] { action = [options] { return run_setup(*options); }; });
}

}  // namespace node::cli
