#include "node/config/backup_settings.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>

#include "gossip/crypto/noise_keys.h"
#include "node/config/cluster_settings.h"
#include "node/config/keys.h"
#include "node/config/membership_file.h"
#include "node/config/sections.h"
#include "node/os/text_file.h"
#include "node/s3/protocol.h"
#include "slack/base/json/json_reader.h"

namespace node {
namespace {

// Reads parts of a configuration, with the same rules as load_config().
struct PartialConfig {
  PartialConfig(const nlohmann::json& json, const std::string& path,
                const SecretValues& shared = {})
      : root(json, error, ""),
        files(path.empty() ? "" : std::filesystem::absolute(path).parent_path(), root, config,
              inputs, shared) {}

  void load_network_and_s3() {
    slack::ValueReader network = root.object("network");
    read_rows(*std::ranges::find(file_section().parts, "network", &ConfigSection::name), network,
              files, owners_in(config));
    load_network_section(network, files, config);
    load_s3_section(root.object("s3"), files, config);
  }

  std::optional<crdt::Error> error;
  Config config;
  ConfigInputs inputs;
  slack::ValueReader root;
  ConfigFiles files;
};

crdt::Result<nlohmann::json> read_config_json(const std::string& path) {
  const auto file = read_text_file(path);
  if (!file) return file.error();
  return parse_config(file->text, path);
}

std::string first_aws_variable(const AwsVariables& variables,
                               std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names) {
    if (const auto found = variables.find(name); found != variables.end()) return found->second;
  }
  return "";
}

std::optional<AwsKeys> aws_keys_in(const AwsVariables& variables) {
  const AwsKeys keys{first_aws_variable(variables, {"AWS_ACCESS_KEY_ID"}),
                     first_aws_variable(variables, {"AWS_SECRET_ACCESS_KEY"}),
                     first_aws_variable(variables, {"AWS_SESSION_TOKEN"})};
  if (!is_credential(keys.id) || !is_credential(keys.secret)) return std::nullopt;
  return keys;
}

// Adds what `section` lacks.
void add_aws_server(const AwsVariables& variables, nlohmann::json& section) {
  const auto copy = [&](const char* key, std::initializer_list<std::string_view> names) {
    const std::string value = first_aws_variable(variables, names);
    if (!value.empty()) section.emplace(key, value);
  };
  copy("region", {"AWS_REGION", "AWS_DEFAULT_REGION"});
  copy("endpoint", {"AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"});
  copy("ca_file", {"AWS_CA_BUNDLE"});
}

nlohmann::json with_given_s3_settings(const nlohmann::json& of_file, const GivenS3Settings& given) {
  nlohmann::json section = of_file.is_object() ? of_file : nlohmann::json::object();
  if (given.instance_profile || given.texts.contains("access_key_id")) {
    // The file's roles trust the file's user.
    for (const char* key : {"access_key_id", "secret_access_key_file", "secret_access_key_env",
                            "instance_profile", "metadata_endpoint", "role_arn", "read_role_arn",
                            "external_id", "role_seconds", "sts_endpoint"})
      section.erase(key);
  }
  for (const auto& [key, value] : given.texts) section[key] = value;
  if (given.instance_profile) section["instance_profile"] = true;
  section["allow_http"] = true;  // The URL's scheme is the operator's choice.
  return section;
}

crdt::Result<S3Config> s3_access_from(const AwsVariables& variables) {
  const auto keys = aws_keys_in(variables);
  if (!keys) {
    return crdt::Error(
        "no S3 credentials; add an s3 section to the configuration, or set AWS_ACCESS_KEY_ID and "
        "AWS_SECRET_ACCESS_KEY. muster restore also takes them as options");
  }
  nlohmann::json section = {{"access_key_id", keys->id},
                            {"secret_access_key_env", "AWS_SECRET_ACCESS_KEY"},
                            {"allow_http", true}};  // The URL's scheme is the operator's choice.
  add_aws_server(variables, section);
  PartialConfig partial(section, "");
  load_s3_section(partial.root, partial.files, partial.config);
  if (partial.error) return crdt::Error("invalid AWS_* variable: " + partial.error->message);
  S3Config s3 = partial.config.s3.value_or(S3Config{});
  s3.keys = *keys;
  return s3;
}

}  // namespace

crdt::Result<S3Config> load_given_s3_access(const std::string& path, const AwsVariables& variables,
                                            const GivenS3Settings& given) {
  nlohmann::json json = nlohmann::json::object();
  if (!path.empty()) {
    const auto read = read_config_json(path);
    if (!read) return read.error();
    if (read->is_object()) json = *read;
  }
  nlohmann::json& section = json["s3"];
  section = with_given_s3_settings(section, given);
  add_aws_server(variables, section);
  const bool has_keys = !slack::true_at(section, "instance_profile");
  const bool names_secret =
      section.contains("secret_access_key_file") || section.contains("secret_access_key_env");
  AwsKeys keys{"", given.secret};
  if (has_keys && !names_secret) {
    if (keys.secret.empty()) {
      keys.secret = first_aws_variable(variables, {"AWS_SECRET_ACCESS_KEY"});
      keys.session_token = first_aws_variable(variables, {"AWS_SESSION_TOKEN"});
    }
    section.emplace("access_key_id", first_aws_variable(variables, {"AWS_ACCESS_KEY_ID"}));
    section["secret_access_key_env"] = "AWS_SECRET_ACCESS_KEY";
    if (!is_credential(keys.secret) || slack::string_at(section, "access_key_id").empty())
      return crdt::Error("no S3 credentials; give --access-key-id and --secret-access-key-file");
  }
  PartialConfig partial(json, path);
  partial.config.replica.name = path.empty() ? "restore" : partial.root.name("name");
  if (!path.empty())
    partial.config.replica.gossip.cluster = partial.root.object("peers").name("cluster");
  partial.load_network_and_s3();
  if (!partial.error) {
    partial.files.run_deferred();  // Reads the proxy's password, and then the secret.
    if (partial.error && !keys.secret.empty() &&
        partial.error->message.contains("secret_access_key"))
      partial.error.reset();
  }
  if (partial.error) return crdt::Error("invalid S3 settings: " + partial.error->message);
  S3Config s3 = partial.config.s3.value_or(S3Config{});
  if (!keys.secret.empty()) s3.keys = {s3.keys.id, keys.secret, keys.session_token};
  if (s3.backup.folder.ends_with("//")) s3.backup.folder.pop_back();  // The cluster is unknown.
  return s3;
}

AwsVariables read_aws_variables() {
  AwsVariables variables;
  for (const char* name :
       {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_REGION",
        "AWS_DEFAULT_REGION", "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL", "AWS_CA_BUNDLE"}) {
    const char* value = std::getenv(name);
    const std::string text(without_padding(value == nullptr ? "" : value));
    if (!text.empty()) variables[name] = text;
  }
  return variables;
}

crdt::Result<S3Config> load_s3_access(const std::string& path, const AwsVariables& variables) {
  if (path.empty()) return s3_access_from(variables);
  auto json = read_config_json(path);
  if (!json) return json.error();
  const SecretValues shared = add_cluster_s3(path, *json);
  PartialConfig partial(*json, path, shared);
  if (!partial.root.has("s3")) return s3_access_from(variables);
  partial.config.replica.name = partial.root.name("name");
  partial.config.replica.gossip.cluster = partial.root.object("peers").name("cluster");
  partial.load_network_and_s3();
  if (partial.error) return crdt::Error(path + ": " + partial.error->message);

  partial.files.run_deferred();
  if (!partial.config.s3) return s3_access_from(variables);
  S3Config s3 = partial.config.s3.value_or(S3Config{});
  if (!partial.error) return s3;
  const auto keys = aws_keys_in(variables);
  if (!keys) {
    return crdt::Error(path + ": " + partial.error->message +
                       "; fix that, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
  }
  if (keys->id != s3.keys.id) {  // The roles trust the configured user.
    s3.role.arn.clear();
    s3.role.read_arn.clear();
  }
  s3.keys = *keys;
  return s3;
}

crdt::Result<gossip::Config> load_sealing_keys(const std::string& path) {
  const auto json = read_config_json(path);
  if (!json) return json.error();
  PartialConfig partial(*json, path);
  const SecretSource source{
      "peers.cluster_secret_file",
      partial.files.path(partial.root.object("peers").text_or("cluster_secret_file", ""))};
  const std::string text = source.is_set() ? partial.files.read(source) : "";
  if (partial.error) return crdt::Error(path + ": " + partial.error->message);
  gossip::Config keys;
  if (!source.is_set()) return keys;
  const auto key = gossip::private_key_from_hex(text);
  if (!key) return crdt::Error(source.file + " is not a cluster secret: " + key.error().message);
  keys.cluster_secret.emplace().bytes = key->bytes;
  slack::ValueReader peers = partial.root.object("peers");
  const auto membership = load_membership(partial.files.path(peers.text_or("membership_file", "")),
                                          peers.name("cluster"));
  if (membership) keys.roster = membership->entries;
  const auto identity = gossip::private_key_from_hex(partial.files.read(
      {"identity_file", partial.files.path(partial.root.text("identity_file"))}));
  if (identity) keys.identity = *identity;
  return keys;
}

}  // namespace node
