#include "node/cli/cluster/node_files.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "node/cli/common/default_config.h"
#include "node/config/config.h"
#include "node/config/member_secrets.h"
#include "node/net/dial.h"
#include "node/net/host_port.h"
#include "node/os/entropy.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

// A name is kept only if it cannot be that of another of the peer's files.
bool is_free_name(const std::string& name, const std::map<std::string, std::string>& secrets) {
  constexpr std::array kOwnNames{"cluster-secret", "config.json", "identity.key", "membership",
                                 "store"};
  return slack::is_name(name) && !name.starts_with('.') && !secrets.contains(name) &&
         !std::ranges::contains(kOwnNames, name);
}

// Replaces each secret in `settings` with a file name, and adds it to `secrets` under that name.
void extract_secrets(const std::string& prefix, const nlohmann::json& file_names,
                     nlohmann::json& settings, std::map<std::string, std::string>& secrets) {
  constexpr std::string_view kSuffix = "_file";
  for (const auto& item : settings.items()) {
    std::string name = prefix + item.key();
    if (item.value().is_structured())
      extract_secrets(name + '-', file_names, item.value(), secrets);
    if (!item.value().is_string() || !name.ends_with(kSuffix)) continue;
    name.resize(name.size() - kSuffix.size());
    std::ranges::replace(name, '_', '-');
    const std::string secret = item.value();
    const std::string original = slack::string_at(file_names, file_name_key(secret));
    if (is_free_name(original, secrets)) name = original;
    item.value() = name;
    secrets[name] = secret;
  }
}

std::string config_text(const NodeFiles& files, const nlohmann::json& sections) {
  nlohmann::ordered_json config;
  config["name"] = files.name;
  config["letter"] = std::string(1, files.suffix);
  config["data_dir"] = "store";
  config["identity_file"] = "identity.key";
  config["slack"] = {{"listen", files.listen_addresses.slack}};
  const bool awaits_secrets =
      files.slack_settings.value("enabled", true) && !files.cluster_has_slack;
  if ((awaits_secrets && !files.socket_mode) || !files.signing_secret.empty()) {
    config["slack"]["signing_secret_file"] = "signing-secret";
  }
  if ((awaits_secrets && files.socket_mode) || !files.app_token.empty())
    config["slack"]["app_token_file"] = "app-token";
  if (awaits_secrets || !files.bot_token.empty()) config["slack"]["bot_token_file"] = "bot-token";
  for (const auto& [key, value] : files.slack_settings.items()) config["slack"][key] = value;
  if (!files.client_secret.empty()) config["slack"]["client_secret_file"] = "client-secret";
  config["admin"] = {{"listen", files.listen_addresses.admin}};
  if (!files.site.name.empty()) config["site"]["name"] = files.site.name;
  if (!files.site.url.empty()) config["site"]["url"] = files.site.url;
  config["peers"] = {{"listen", files.listen_addresses.peers},
                     {"cluster", files.cluster},
                     {"list", nlohmann::ordered_json::array()}};
  if (files.membership) {
    config["peers"]["membership_file"] = "membership";
    config["peers"]["cluster_secret_file"] = "cluster-secret";
    config["peers"]["address"] = files.address;
  }
  for (const auto& [key, value] : sections.items()) config[key] = value;
  config["log"] = {{"level", "info"}};
  return config.dump(2) + "\n";
}

crdt::Result<void> write(const NodeFiles& files, const char* name, const std::string& text) {
  return write_new_file(files.dir + "/" + name, text);
}

std::string host_name() {
  std::array<char, 256> name{};
  return ::gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "localhost";
}

}  // namespace

crdt::Result<void> check_names(const std::string& name, const std::string& cluster,
                               const ListenAddresses& listen_addresses) {
  if (!slack::is_name(name) || !slack::is_name(cluster)) {
    return crdt::Error(
        "a peer or cluster name must have 1 to 64 letters, digits, dots, dashes or underscores");
  }
  std::vector<HostPort> taken;
  for (const auto* address :
       {&listen_addresses.peers, &listen_addresses.slack, &listen_addresses.admin}) {
    const auto parsed = parse_host_port(*address);
    if (!parsed) return parsed.error();
    if (std::any_of(taken.begin(), taken.end(),
                    [&](const HostPort& other) { return collide(other, *parsed); })) {
      return crdt::Error("the peer, Slack and admin listeners cannot share port " +
                         std::to_string(parsed->port) + "; choose different ports");
    }
    taken.push_back(*parsed);
  }
  return {};
}

crdt::Result<void> complete_address(std::string& address, std::string& listen) {
  const auto own = parse_host_port(listen);
  if (!own) return own.error();
  if (address.empty())
    address = is_wildcard(*own) ? to_string(HostPort{host_name(), own->port}) : listen;
  if (const auto parsed = parse_host_port(address); !parsed) return parsed.error();
  const auto endpoints = resolve_address(address);
  if (!endpoints) return {};  // The other peers may know the name.
  if (endpoints->front().address().is_unspecified()) {
    return crdt::Error("no other machine can dial " + address +
                       "; give --address this machine's host name or IP address");
  }
  const auto is_v6 = [](const auto& endpoint) { return endpoint.address().is_v6(); };
  if (own->host == "0.0.0.0" && std::ranges::all_of(*endpoints, is_v6))
    listen = to_string(HostPort{"::", own->port});
  return {};
}

std::string default_name() {
  const std::string name = host_name();
  return name.substr(0, name.find('.'));
}

char default_suffix(const std::string& name) {
  std::size_t digits = name.size();
  while (digits > 0 && name[digits - 1] >= '0' && name[digits - 1] <= '9') --digits;
  if (digits < name.size()) {  // "peer-2" is b.
    unsigned number = 0;
    for (const char c : name.substr(digits)) number = (number * 10 + (c - '0')) % 26;
    return static_cast<char>('a' + (number + 25) % 26);
  }
  const char last = name.empty() ? 'a' : name.back();
  if (last >= 'A' && last <= 'Z') return static_cast<char>(last - 'A' + 'a');
  return last >= 'a' && last <= 'z' ? last : 'a';
}

std::string config_argument(const std::string& dir) {
  const auto normal = [](const std::string& path) {
    return std::filesystem::absolute(path).lexically_normal();
  };
  const std::string config = dir + "/config.json";
  return normal(config) == normal(default_config_path()) ? "" : " --config " + config;
}

std::string start_command(const std::string& dir, bool may_be_running) {
  const auto path = std::filesystem::absolute(dir + "/").lexically_normal();
  if (path != "/var/lib/muster/") return "muster serve" + config_argument(dir);
  // `enable --now` leaves a running service alone.
  return may_be_running ? "sudo systemctl enable muster && sudo systemctl restart muster"
                        : "sudo systemctl enable --now muster";
}

crdt::Result<void> require_writable(const std::string& dir) {
  if (::faccessat(AT_FDCWD, dir.c_str(), W_OK | X_OK, AT_EACCESS) == 0) return {};
  return crdt::Error("cannot write to " + dir + ": " + std::strerror(errno) +
                     "; use sudo, or choose another --dir");
}

crdt::Result<void> refuse_existing(const std::string& dir) {
  for (const char* name : {"config.json", "membership", "cluster-secret"}) {
    std::error_code ignored;
    const std::string path = dir + "/" + name;
    if (std::filesystem::exists(path, ignored)) {
      return crdt::Error(path + " already exists; choose another --dir");
    }
  }
  return {};
}

crdt::Result<gossip::PrivateKey> load_or_create_identity(const std::string& dir) {
  const std::string path = dir + "/identity.key";
  std::error_code ignored;
  if (std::filesystem::exists(path, ignored)) {
    const auto file = read_text_file(path);
    if (!file) return file.error();
    const auto key = gossip::private_key_from_hex(file->text.substr(0, 2 * gossip::kKeyBytes));
    if (!key) return crdt::Error(path + " does not contain a key: " + key.error().message);
    return *key;
  }
  crdt::Rng rng(seed_from_system());
  const gossip::PrivateKey identity = gossip::draw_private_key(rng);
  const auto written = write_new_file(path, gossip::exposed_hex(identity) + "\n");
  if (!written) return written.error();
  return identity;
}

crdt::Result<void> write_files(const NodeFiles& files) {
  if (files.membership) {
    const std::string secret = crdt::to_hex(gossip::view_of(files.cluster_secret.bytes));
    if (const auto done = write(files, "cluster-secret", secret + "\n"); !done) return done;
    const auto done = write(files, "membership", membership_text(*files.membership));
    if (!done) return done;
  }
  std::map<std::string, std::string> secrets{{"signing-secret", files.signing_secret},
                                             {"bot-token", files.bot_token},
                                             {"app-token", files.app_token},
                                             {"client-secret", files.client_secret}};
  nlohmann::json sections = files.sections;
  extract_secrets("", files.file_names, sections, secrets);
  for (const auto& [name, secret] : secrets) {
    std::error_code ignored;
    const bool present = std::filesystem::exists(files.dir + "/" + name, ignored);
    if (secret.empty() || present) continue;  // An operator's own file takes precedence.
    if (const auto done = write(files, name.c_str(), secret + "\n"); !done) return done;
  }
  return write(files, "config.json",
               config_text(files, sections));  // Last, because it marks the folder as complete.
}

}  // namespace node::cli
