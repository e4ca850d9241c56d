// `muster proxy`: prints the configuration of the proxy on this machine.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>

#include "node/cli/common/admin_client.h"
#include "node/cli/proxy/commands.h"
#include "node/cli/proxy/files.h"
#include "slack/domain/sites/place.h"

namespace node::cli {
namespace {

using WriteProxyFile = std::string (*)(const ProxyLayout&);

struct ProxyOptions {
  AdminOptions peer;
  std::vector<std::string> private_networks;
};

int print_proxy_file(const ProxyOptions& options, WriteProxyFile write) {
  auto client = AdminClient::open(options.peer);
  if (!client) return failed(client.error(), kUnusable);
  const auto sites = client->ask("GET", slack::sites::kSitesPath);
  if (!sites) return failed(sites.error(), client->failure());
  const auto layout = lay_out_proxy(*sites, options.private_networks);
  if (!layout) return failed(layout.error());
  for (const std::string& warning : layout->warnings) std::cerr << "Warning: " << warning << "\n";
  std::cout << write(*layout);
  return kDone;
}

}  // namespace

void add_proxy(CLI::App& app, Action& action) {
  CLI::App* group = app.add_subcommand("proxy", "Print the file for the proxy on this machine");
  group->require_subcommand(1);
  group->footer("Example:\n  sudo muster proxy caddy | sudo tee /etc/caddy/Caddyfile");
  const auto options = std::make_shared<ProxyOptions>();
  const auto add_networks = [options](const std::vector<std::string>& texts) {
    for (const std::string& text : texts) {
      const auto network = parse_private_network(text);
      if (!network) throw CLI::ValidationError("--private", network.error().message);
      options->private_networks.push_back(*network);
    }
  };
  const auto add = [&](const std::string& name, const char* what, const std::string& file,
                       WriteProxyFile write) {
    CLI::App* command = group->add_subcommand(name, what);
    command
        ->add_option_function<std::vector<std::string>>(
            "--private", add_networks,
            "Reach other sites' peers in this network without TLS, as in 10.0.0.0/8")
        ->delimiter(',');
    add_admin_options(*command, options->peer);
    command->footer(crdt::concat(
        "The file serves this site's address and the shared ones. It prefers this site's peers, "
        "and\nreaches another site through that site's HTTPS address. Print it again when you add "
        "or\nremove a peer.\n\nExample:\n  sudo muster proxy ",
        name, " | sudo tee ", file, "\n  sudo systemctl reload ", name));
    command->callback([options, &action, write] {
      require_peer(options->peer);
      action = [options, write] { return print_proxy_file(*options, write); };
    });
  };
  add("caddy", "Print a Caddyfile", "/etc/caddy/Caddyfile", caddy_file);
  add("haproxy", "Print HAProxy's configuration", "/etc/haproxy/haproxy.cfg", haproxy_file);
}

}  // namespace node::cli
