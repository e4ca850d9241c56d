// `muster proxy`: prints or installs the configuration of the proxy on this machine.
#include <fcntl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <array>
#include <cerrno>
#include <cstring>
#include <iostream>
#include <memory>

#include "node/cli/common/admin_client.h"
#include "node/cli/proxy/commands.h"
#include "node/cli/proxy/files.h"
#include "node/os/text_file.h"
#include "node/process/child_process.h"
#include "slack/domain/sites/place.h"

namespace node::cli {
namespace {

struct ProxyKind {
  const char* name;  // Of the subcommand and of the service.
  const char* summary;
  const char* file;
  std::string (*write)(const ProxyLayout&);
};

constexpr std::array kProxyKinds{
    ProxyKind{"caddy", "Print a Caddyfile", "/etc/caddy/Caddyfile", caddy_file},
    ProxyKind{"haproxy", "Print HAProxy's configuration", "/etc/haproxy/haproxy.cfg",
              haproxy_file}};

// Takes the file and the service, and reads the text. Without one, it changes nothing.
constexpr const char* kInstallProxyFile = R"sh(set -e
text=$(cat)
[ -n "$text" ] || exit 0
before=$(cat "$1")
[ -e "$1.original" ] || cp -p "$1" "$1.original"
printf '%s\n' "$text" >"$1"
systemctl reload-or-restart "$2" || { printf '%s\n' "$before" >"$1"; exit 1; })sh";

struct ProxyOptions {
  AdminOptions peer;
  std::vector<std::string> private_networks;
  bool installs = false;
};

int print_proxy_file(const ProxyOptions& options, const ProxyKind& kind, int output) {
  auto client = AdminClient::open(options.peer);
  if (!client) return failed(client.error(), kUnusable);
  const auto sites = client->ask("GET", slack::sites::kSitesPath);
  if (!sites) return failed(sites.error(), client->failure());
  const auto layout = lay_out_proxy(*sites, options.private_networks);
  if (!layout) return failed(layout.error());
  for (const std::string& warning : layout->warnings) std::cerr << "Warning: " << warning << "\n";
  if (write_to_descriptor(output, kind.write(*layout))) return kDone;
  return failed(crdt::Error(crdt::concat("cannot write the file: ", std::strerror(errno))));
}

// Asking the peer drops root's privileges, so the process that needs them starts before that.
int install_proxy_file(const ProxyOptions& options, const ProxyKind& kind) {
  if (::access(kind.file, W_OK) != 0) {
    return failed(crdt::Error(crdt::concat("cannot write ", kind.file, ": ", std::strerror(errno),
                                           "; install ", kind.name, " first, and use sudo")),
                  kUnusable);
  }
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return failed(crdt::Error(std::strerror(errno)));
  auto installer =
      ChildProcess::start({"/bin/sh", "-c", kInstallProxyFile, "muster", kind.file, kind.name},
                          {ends[0], STDOUT_FILENO, STDERR_FILENO}, ChildGroup::kParent);
  ::close(ends[0]);
  const int code = installer ? print_proxy_file(options, kind, ends[1]) : failed(installer.error());
  ::close(ends[1]);
  if (installer) installer->wait();
  if (code != kDone) return code;
  if (installer->exit_code() != 0) {
    return failed(
        crdt::Error(crdt::concat(kind.name, " has not loaded the new file, so ", kind.file,
                                 " is as it was; see `journalctl -u ", kind.name, "`")));
  }
  std::cout << "Wrote " << kind.file << " and reloaded " << kind.name << ".\n";
  return kDone;
}

}  // namespace

void add_proxy(CLI::App& app, Action& action) {
  CLI::App* group = app.add_subcommand("proxy", "Print the file for the proxy on this machine");
  group->require_subcommand(1);
  group->footer("Example:\n  sudo muster proxy caddy --install");
  const auto options = std::make_shared<ProxyOptions>();
  const auto add_networks = [options](const std::vector<std::string>& texts) {
    for (const std::string& text : texts) {
      const auto network = parse_private_network(text);
      if (!network) throw CLI::ValidationError("--private", network.error().message);
      options->private_networks.push_back(*network);
    }
  };
  for (const ProxyKind& kind : kProxyKinds) {
    CLI::App* command = group->add_subcommand(kind.name, kind.summary);
    command->add_flag("--install", options->installs,
                      crdt::concat("Write it to ", kind.file, ", and reload the service"));
    command
        ->add_option_function<std::vector<std::string>>(
            "--private", add_networks,
            "Reach other sites' peers without TLS, in this network or at this host name, as in "
            "10.0.0.0/8")
        ->delimiter(',');
    add_admin_options(*command, options->peer);
    command->footer(crdt::concat(
        "The file serves this site's address and the shared ones. It prefers this site's peers, "
        "and\nreaches another site through that site's HTTPS address. Print it again when you add "
        "or\nremove a peer.\n\nExample:\n  sudo muster proxy ",
        kind.name, " --install"));
    command->callback([options, &action, &kind] {
      require_peer(options->peer);
      action = [options, &kind] {
        return options->installs ? install_proxy_file(*options, kind)
                                 : print_proxy_file(*options, kind, STDOUT_FILENO);
      };
    });
  }
}

}  // namespace node::cli
