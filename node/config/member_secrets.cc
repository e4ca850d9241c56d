#include "node/config/member_secrets.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <sstream>
#include <string_view>

#include "gossip/roster/join.h"
#include "node/admin/settings/provider_form.h"
#include "node/config/config.h"
#include "node/config/keys.h"
#include "node/config/source.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/sha256.h"

namespace node {
namespace {

constexpr std::size_t kCopiedWorkspacesMax = 200;  // Far below gossip::kJoinSecretsBytesMax.
// The format has these top-level keys under "further", and the others under "sections".
constexpr std::array kFurtherKeys{"webhooks", "s3", "personas", "retention_days"};

std::string to_white_space(std::string_view bytes) {
  std::string out;
  for (const unsigned char byte : bytes) {
    for (int bit = 7; bit >= 0; --bit) out += ((byte >> bit) & 1) != 0 ? '\t' : ' ';
  }
  return out;
}

std::string from_white_space(std::string_view text) {
  std::string out;
  for (; text.size() >= 8; text.remove_prefix(8)) {
    unsigned byte = 0;
    for (const char bit : text.substr(0, 8)) byte = byte * 2 + (bit == '\t' ? 1 : 0);
    out += static_cast<char>(byte);
  }
  return out;
}

// These are the running values, because a token must not get ahead of slack.api_url.
void copy_slack_settings(Config& config, bool cluster_has_slack, nlohmann::json& rest) {
  nlohmann::json& copy = rest["slack"] = nlohmann::json::object();
  for (const Setting& row : slack_section().settings) {
    if (!row.has(slack::setting::kCopied) || row.is_secret() || !row.field.get) continue;
    if (auto value = row.field.get(owners_in(config)); value != row.field.fallback)
      copy[row.name] = std::move(value);
  }
  if (cluster_has_slack && !form_in(config.source->forms, kSlackSection).contains("enabled"))
    copy.erase("enabled");
  if (config.slack_api.proxy.address != config.network.proxy.address)
    copy["proxy"] = config.slack_api.proxy.address;
  if (config.replica.app.workspaces.size() > kCopiedWorkspacesMax) {
    copy.erase("workspaces");
    rest["not_copied"].push_back("slack.workspaces");
  }
  if (config.replica.app.oauth()) rest["client_secret"] = config.replica.app.client_secret;
}

// Returns a file with the other keys that are copied, in the form of MemberSecrets::sections.
nlohmann::json copy_sections(const ConfigSource& source, const slack::AppSettings& app) {
  nlohmann::json copy = nlohmann::json::object();
  for (const auto& [name, form] : source.forms)
    insert_form(copy, find_setting_section(name).value(), form, nullptr);
  for (const auto& [name, form] : provider_forms(app))
    copy["paging"][name] = provider_in_file(find_provider_section(name).value(), form);
  for (const ConfigSection& section : file_section().parts) {
    for (const Setting& row : section.settings) {
      if (!row.has(slack::setting::kCopied) || row.has(slack::setting::kShared)) continue;
      const auto secret = source.secrets.find(section.name + '.' + row.name);
      if (secret != source.secrets.end()) copy[section.name][row.name + "_file"] = secret->second;
      if (const auto* value = slack::member(slack::child(source.json, section.name), row.name))
        copy[section.name][row.name] = *value;
    }
  }
  if (slack::child(copy, "retention_days") == kRetentionDays) copy.erase("retention_days");
  for (const char* key : {kSlackSection, "admin"}) copy.erase(key);
  return copy;
}

}  // namespace

std::string file_name_key(std::string_view secret) {
  return slack::sha256_hex(secret).substr(0, 12);
}

std::string member_secrets_text(Config config, bool cluster_has_slack) {
  const slack::AppSettings& app = config.replica.app;
  const SlackApiConfig& api = config.slack_api;
  nlohmann::json rest = nlohmann::json::object();
  copy_slack_settings(config, cluster_has_slack, rest);
  if (!config.network.ca_file.empty()) rest["not_copied"].push_back("network.ca_file");
  if (!config.secret_files.empty()) rest["file_names"] = config.secret_files;
  rest["admin_listen"] = config.admin_listen;
  rest["status_listen"] = config.status_listen;
  if (app.console_url != "http://" + config.admin_listen) rest["console_url"] = app.console_url;
  if (cluster_has_slack) rest["cluster_has_slack"] = true;
  if (config.source) {
    const nlohmann::json copy = copy_sections(*config.source, app);
    for (const auto& item : copy.items()) {
      const bool is_further = std::ranges::contains(kFurtherKeys, item.key());
      rest[is_further ? "further" : "sections"][item.key()] = item.value();
    }
    if (slack::child(config.source->json, "s3").contains("ca_file"))
      rest["not_copied"].push_back("s3.ca_file");
  }
  const auto text = [&] {
    return config.replica.signing_secret + '\n' + api.token + '\n' + api.app_token + '\n' +
           to_white_space(slack::json_text(rest));
  };
  for (const char* key : {"webhooks", "s3"}) {
    if (text().size() > gossip::kJoinSecretsBytesMax && rest.contains("further") &&
        rest["further"].erase(key) > 0)
      rest["not_copied"].push_back(key);
  }
  return text();
}

MemberSecrets parse_member_secrets(const std::string& text) {
  MemberSecrets secrets;
  std::string last;
  std::istringstream lines(text);
  for (std::string* line :
       {&secrets.signing_secret, &secrets.bot_token, &secrets.app_token, &last}) {
    std::getline(lines, *line);
  }
  const auto rest = slack::parse_json(from_white_space(last));
  if (!rest || !rest->is_object()) return secrets;
  secrets.client_secret = slack::string_at(*rest, "client_secret");
  for (const Setting& row : slack_section().settings) {
    const nlohmann::json* value = slack::member(slack::child(*rest, "slack"), row.name);
    if (value != nullptr && row.has(slack::setting::kCopied) && !row.is_secret())
      secrets.slack_settings[row.name] = *value;
  }
  for (const KeyInFile& key : config_keys()) {
    const std::string top = key.path.substr(0, key.path.find('.'));
    const nlohmann::json& copy = slack::child(slack::child(*rest, "sections"), top);
    if (key.row.has(slack::setting::kCopied) && copy.is_object() && top != kSlackSection &&
        top != "admin")
      secrets.sections[top] = copy;
  }
  secrets.admin_listen = slack::string_at(*rest, "admin_listen");
  secrets.console_url = slack::string_at(*rest, "console_url");
  secrets.status_listen = slack::string_at(*rest, "status_listen");
  secrets.file_names = slack::child(*rest, "file_names");
  for (const nlohmann::json& key : slack::child(*rest, "not_copied")) {
    if (key.is_string()) secrets.not_copied.push_back(key.get<std::string>());
  }
  secrets.cluster_has_slack = slack::true_at(*rest, "cluster_has_slack");
  for (const char* key : kFurtherKeys) {
    const nlohmann::json* copy = slack::member(slack::child(*rest, "further"), key);
    if (copy == nullptr) continue;
    secrets.sections[key] = *copy;
    std::erase(secrets.not_copied, key);
  }
  return secrets;
}

}  // namespace node
