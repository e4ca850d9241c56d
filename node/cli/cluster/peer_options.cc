#include "node/cli/cluster/peer_options.h"

#include <CLI/CLI.hpp>
#include <array>
#include <cstdint>
#include <filesystem>

#include "node/cli/common/default_config.h"
#include "node/cli/common/parsed_option.h"
#include "node/config/base_url.h"
#include "node/net/host_port.h"

namespace node::cli {
namespace {

constexpr int kPortOffsetMax = 50'000;  // Keeps every default port below 65536.

}  // namespace

void add_address_options(CLI::App& command, std::string& address,
                         ListenAddresses& listen_addresses) {
  command.add_option("--address", address,
                     "Address at which other peers reach this one (default: host name and port)");
  const std::array options{
      command.add_option("--listen", listen_addresses.peers,
                         "Listen address for peers (default: " + listen_addresses.peers + ")"),
      command.add_option(
          "--slack-listen", listen_addresses.slack,
          "Listen address for Slack and OAuth (default: " + listen_addresses.slack + ")"),
      command.add_option(
          "--admin-listen", listen_addresses.admin,
          "Listen address for the admin API (default: " + listen_addresses.admin + ")")};
  const auto shift = [&listen_addresses, options](int offset) {
    const std::array addresses{&listen_addresses.peers, &listen_addresses.slack,
                               &listen_addresses.admin};
    for (std::size_t i = 0; i < options.size(); ++i) {
      if (options[i]->count() > 0) continue;
      HostPort shifted = parse_host_port(*addresses[i]).value();
      shifted.port = static_cast<std::uint16_t>(shifted.port + offset);
      *addresses[i] = to_string(shifted);
    }
  };
  command
      .add_option_function<int>("--port-offset", shift,
                                "Add this to the default ports, for several peers on one machine")
      ->check(CLI::Range(0, kPortOffsetMax).description(""));
}

void add_site_options(CLI::App& command, SiteChoice& site) {
  CLI::Option* name = add_parsed_option(command, "--site", site.name, parse_site_name,
                                        "Name of the peer's site, such as its region");
  add_parsed_option(command, "--site-url", site.url, parse_site_url,
                    "The HTTPS URL of the proxy at that site")
      ->needs(name);
}

void add_dir_option(CLI::App& command, std::string& dir) {
  command.add_option("--dir", dir,
                     "Directory for the peer (default: that of MUSTER_CONFIG, or /var/lib/muster)");
}

crdt::Result<std::string> peer_dir_or_default(const std::string& dir) {
  if (!dir.empty()) return dir;
  const std::filesystem::path config = std::filesystem::absolute(default_config_path());
  if (config.filename() != "config.json") {
    return crdt::Error(
        "MUSTER_CONFIG is " + default_config_path() +
        ", but this command writes a file named config.json; change it, or use --dir");
  }
  return config.parent_path().string();
}

}  // namespace node::cli
