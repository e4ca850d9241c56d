#include "node/config/config.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "node/config/base_url.h"
#include "node/config/check.h"
#include "node/config/cluster_settings.h"
#include "node/config/files.h"
#include "node/config/keys.h"
#include "node/config/member_secrets.h"
#include "node/config/sections.h"
#include "node/config/source.h"
#include "node/net/host_port.h"
#include "node/os/text_file.h"
#include "node/state/retention.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/console_path.h"
#include "slack/base/text/sha256.h"
#include "slack/domain/sites/place.h"

namespace node {
namespace {

static_assert(kRetentionDaysMin * std::chrono::hours(24) > kRetentionMin);

// Reads the file's sections into one Config. The first error stays in `error`.
class Loader {
 public:
  explicit Loader(ConfigSource& source)
      : root_(source.json, error, "", &config.values),
        files_(std::filesystem::path(source.path).parent_path(), root_, config, source.inputs,
               source.shared_secrets) {}

  [[nodiscard]] const SecretValues& secrets() const { return files_.secrets(); }

  void load(ConfigCheck depth = ConfigCheck::kKeysAndSecrets) {
    read_rows(file_section(), root_, files_, owners_in(config));
    config.replica.name = root_.name("name");
    const std::string suffix = root_.text("letter");
    if (suffix.size() != 1 || suffix[0] < 'a' || suffix[0] > 'z') {
      root_.fail("letter", "expected one letter, a to z, that no other peer of the cluster has");
    } else {
      config.replica.suffix = suffix[0];
    }
    config.data_dir = files_.path(root_.text("data_dir"));
    files_.defer([this, file = files_.path(root_.text("identity_file"))] { load_identity(file); });
    if (root_.has("drain_ms")) config.lone_drain = config.drain;
    if (root_.has("reply_hold_ms"))
      config.replica.reply_hold_max.emplace(
          root_.number_or("reply_hold_ms", 0, 0, kReplyHoldMsMax));
    load_sections();
    if (!error) check_listeners();
    if (!error) load_place(root_.object("site"));
    if (depth == ConfigCheck::kKeysAndSecrets) files_.run_deferred();
  }

  Config config;
  std::optional<crdt::Error> error;

 private:
  void read_part(const ConfigSection& part) {
    std::vector<slack::ValueReader> objects =
        part.items_max > 0 ? root_.list(part.name) : std::vector{root_.object(part.name)};
    if (part.items_max > 0 && objects.size() > part.items_max)
      root_.fail(part.name, "expected at most " + std::to_string(part.items_max) + ' ' + part.name);
    for (slack::ValueReader& object : objects) read_rows(part, object, files_, owners_in(config));
  }

  void load_sections() {
    for (const ConfigSection& part : file_section().parts) {
      if (part.name != kS3Section) read_part(part);
    }
    load_network_section(root_.object("network"), files_, config);
    load_slack_section(root_.object("slack"), files_, config);
    if (config.lacks_slack_secret && !root_["peers"]["cluster_secret_file"].present() && !error)
      error = missing_slack_secret();
    load_admin(root_.object("admin"));
    load_peers_section(root_.object("peers"), files_, config);
    load_status(root_.object("status"));
    load_log(root_.object("log"));
    slack::ValueReader spool = root_.object("spool");
    config.telemetry.spool_dir =
        files_.path(spool.has("dir") ? spool.text("dir") : config.data_dir + "/spool");
    if (root_.has("s3")) load_s3_section(root_.object("s3"), files_, config);
  }

  void load_admin(slack::ValueReader admin) {
    if (admin.present()) {
      config.admin_listen = read_address(admin, "listen");
    } else {
      admin.record("listen", config.admin_listen);
    }
    std::string& console_url = config.replica.app.console_url;
    if (console_url.empty()) {
      console_url = "http://" + config.admin_listen;
    } else if (const auto url = parse_base_url(console_url)) {
      console_url = slack::without_console_path(url->text);
    } else {
      admin.fail("public_url", url.error().message);
    }
  }

  void load_place(slack::ValueReader site) {
    auto& place = config.replica.app.of<slack::sites::Place>();
    if (!place.site.empty() || !place.url.empty()) {
      if (place.site.empty()) return site.fail("name", "is missing; site.url needs it");
      const auto name = parse_site_name(place.site);
      if (!name) return site.fail("name", name.error().message);
      place.site = *name;
    }
    if (!place.url.empty()) {
      const auto url = parse_site_url(place.url);
      if (!url) return site.fail("url", url.error().message);
      place.url = *url;
    }
    const std::string& address = config.replica.gossip.address;
    place.host = parse_host_port(address.empty() ? config.peers_listen : address).value().host;
    place.slack_listen = config.slack_listen;
    place.admin_listen = config.admin_listen;
  }

  void load_status(slack::ValueReader status) {
    if (!status.present()) return;
    config.status_listen = read_address(status, "listen");
    config.replica.app.serves_status_page = true;
  }

  void load_log(slack::ValueReader log) {
    if (const auto level = parse_level(log.text_or("level", "info"))) {
      config.log.level = *level;
    } else {
      log.fail("level", level.error().message);
    }
    const std::string format = slack::to_lower(log.trimmed_or("format", "text"));
    if (format != "text" && format != "json") log.fail("format", "expected text or json");
    config.log.format = format == "json" ? LogFormat::kJson : LogFormat::kText;
    config.log.file = files_.path(log.text_or("file", ""));
  }

  void check_listeners() {
    std::vector<std::pair<const char*, HostPort>> all{
        {"slack.listen", *parse_host_port(config.slack_listen)},
        {"admin.listen", *parse_host_port(config.admin_listen)},
        {"peers.listen", *parse_host_port(config.peers_listen)}};
    if (const auto address = parse_host_port(config.status_listen))
      all.emplace_back("status.listen", *address);
    for (auto one = all.begin(); one != all.end(); ++one) {
      const auto taken = std::find_if(
          all.begin(), one, [&](const auto& other) { return collide(other.second, one->second); });
      if (taken != one) {
        root_.fail(one->first, std::string(taken->first) + " already uses this port");
      }
    }
  }

  void load_identity(const std::string& file) {
    const auto key = gossip::private_key_from_hex(files_.read({"identity_file", file}));
    if (!key) {
      return root_.fail("identity_file", file + " does not contain a valid key (" +
                                             key.error().message +
                                             "); `muster setup` and `muster join` create one");
    }
    config.replica.gossip.identity = *key;
    const gossip::PublicKey own = gossip::public_key_of(*key);
    for (const gossip::PeerConfig& peer : config.replica.gossip.peers) {
      if (peer.public_key == own) {
        root_.fail("peers.list", peer.name +
                                     " has this peer's own key; list only the others, each "
                                     "with its own");
      }
    }
  }

  slack::ValueReader root_;
  ConfigFiles files_;
};

}  // namespace

std::string read_address(slack::ValueReader& section, std::string_view key) {
  std::string value = section.text(key);
  if (const auto parsed = parse_host_port(value); !parsed)
    section.fail(key, parsed.error().message);
  return value;
}

crdt::Result<nlohmann::json> parse_config(std::string_view text, const std::string& path) {
  auto json = slack::parse_edited_file(text);
  if (!json) return crdt::Error(path + ": " + json.error().message);
  if (!json->is_object()) return crdt::Error(path + ": expected an object, {...}");
  return json;
}

std::string Config::member_secrets() const {
  return for_joiners.empty() ? member_secrets_text(*this) : for_joiners;
}

crdt::Result<Config> load_source(ConfigSource& source) {
  Loader loader(source);
  loader.load();
  if (loader.error) return *loader.error;
  source.secrets = loader.secrets();
  source.forms = extract_forms(source.json, source.secrets);
  loader.config.file = source.path;
  loader.config.source = std::make_shared<ConfigSource>(source);
  return std::move(loader.config);
}

crdt::Result<Config> load_config(const std::string& path) {
  ConfigInputs inputs;
  return load_config(path, inputs);
}

crdt::Result<Config> load_config(const std::string& path, ConfigInputs& inputs) {
  const auto file = inputs.read(path);
  if (!file) {
    const char* hint = is_missing_file(path) ? "; create a peer with `muster setup`" : "";
    return crdt::Error(file.error().message + hint);
  }
  const auto json = parse_config(file->text, path);
  if (!json) return json.error();
  ConfigSource source{std::filesystem::absolute(path), *json, inputs,
                      slack::sha256_hex(file->text)};
  auto config = load_source(source);
  inputs = source.inputs;
  if (!config) return crdt::Error(path + ": " + config.error().message);
  return config;
}

crdt::Result<void> check_config(std::string_view text, const std::string& path, ConfigCheck depth) {
  const auto json = parse_config(text, path);
  if (!json) return json.error();
  ConfigSource source{std::filesystem::absolute(path), *json};
  Loader loader(source);
  loader.load(depth);
  if (loader.error) return *loader.error;
  if (loader.config.lacks_slack_secret &&
      !read_cluster_settings(path, *json).contains(kSlackSection))
    return missing_slack_secret();
  return {};
}

crdt::Result<StoreLocation> read_store_location(const std::string& path) {
  const auto file = read_text_file(path);
  if (!file) return file.error();
  const auto json = parse_config(file->text, path);
  if (!json) return json.error();
  std::optional<crdt::Error> error;
  slack::ValueReader root(*json, error, "");
  const std::filesystem::path dir = root.text("data_dir");
  slack::ValueReader peers = root.object("peers");
  const std::filesystem::path membership = peers.text_or("membership_file", "");
  StoreLocation place{{}, root.text("name"), peers.text("cluster"), {}};
  if (error) return crdt::Error(path + ": " + error->message);
  const auto folder = std::filesystem::absolute(path).parent_path();
  place.data_dir = (folder / dir).lexically_normal().string();
  if (!membership.empty()) {
    place.membership_file = (folder / membership).lexically_normal().string();
  }
  return place;
}

}  // namespace node
