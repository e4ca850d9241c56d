#include <algorithm>
#include <string>
#include <utility>

#include "node/config/sections.h"
#include "node/net/tls_trust.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

// Takes the forms that NO_PROXY has: "example.com", ".example.com", "*.example.com", "10.0.0.0/8".
void load_direct_hosts(slack::ValueReader& section, Proxy& proxy) {
  proxy.direct = {"localhost", "127.0.0.1", "127.0.0.0/8", "::1"};
  for (const std::string& text : section.trimmed_list("no_proxy")) {
    std::string host = slack::to_lower(text);
    host.erase(0, host.find_first_not_of("*."));
    if (std::ranges::count(host, ':') == 1 && !host.contains('/'))
      host.erase(host.find(':'));  // A port.
    const auto is_valid = [](char c) {
      return slack::is_letter(c) || slack::is_digit(c) || std::string_view(".-_:/").contains(c);
    };
    if (host.empty() || !std::ranges::all_of(host, is_valid) || host.contains("//"))
      section.fail("no_proxy", "expected a list of host names, domains and addresses");
    proxy.direct.push_back(std::move(host));
  }
}

}  // namespace

void load_network_section(slack::ValueReader section, ConfigFiles& files, Config& config) {
  Proxy& proxy = config.network.proxy;
  if (section.has("proxy")) {
    if (section.text("proxy").find_first_of("/@") != std::string::npos)
      section.fail("proxy", "expected host:port, without http://; a login goes into proxy_user");
    proxy.address = read_address(section, "proxy");
  }
  section.record("proxy", proxy.address);
  proxy.user = section.trimmed_or("proxy_user", "");
  const SecretSource password = files.source(section, "proxy_password");
  load_direct_hosts(section, proxy);
  config.network.ca_file = files.path(section.text_or("ca_file", ""));
  if (!proxy.is_set() && !proxy.user.empty())
    section.fail("proxy_user", "has no effect without network.proxy");
  if (proxy.user.empty() == password.is_set())
    section.fail("proxy_user", "and proxy_password_file or proxy_password_env belong together");
  files.defer([password, &files, &network = config.network] {
    if (password.is_set()) network.proxy.password = files.require_line(password);
    files.note_file_name(password, network.proxy.password);
    if (network.ca_file.empty()) return;
    files.watch("network.ca_file", network.ca_file);
    if (const auto trust = TlsTrust::load(network.ca_file); !trust)
      files.fail("network.ca_file", trust.error().message + "; expected a PEM file");
  });
}

void load_proxy(slack::ValueReader& section, ConfigFiles& files, const Config& config,
                Proxy& proxy) {
  const std::string own = section.has("proxy") ? read_address(section, "proxy") : "";
  proxy = {own};
  // The password is read in the second pass. `muster setup --proxy` may name the same proxy again.
  if (own.empty() || own == config.network.proxy.address)
    files.defer([&config, &proxy] { proxy = config.network.proxy; });
}

}  // namespace node
