#include "node/config/member_secrets.h"

#include <cstddef>
#include <sstream>
#include <string_view>

#include "gossip/roster/join.h"
#include "node/config/config.h"
#include "node/config/source.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/sha256.h"
#include "slack/features.h"

namespace node {
namespace {

constexpr std::size_t kCopiedWorkspacesMax = 200;  // Far below gossip::kJoinSecretsBytesMax.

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

nlohmann::json copy_proxy(const Proxy& proxy) {
  nlohmann::json copy{{"proxy", proxy.address}, {"no_proxy", proxy.direct}};
  if (!proxy.user.empty())
    copy.update({{"proxy_user", proxy.user}, {"proxy_password_file", proxy.password}});
  return copy;
}

// Returns the sections that earlier releases do not copy, in the format of the others.
nlohmann::json copy_further_sections(const ConfigSource& source) {
  nlohmann::json copy = nlohmann::json::object();
  for (const auto& [name, form] : source.forms) {
    const SettingSection section = find_setting_section(name).value();
    const bool is_retention = name == kRetentionSection && form.at("days") != kRetentionDays;
    if (section.is_webhook() || name == "s3" || name == "personas" || is_retention)
      insert_form(copy, section, form, nullptr);
  }
  for (const char* key : {"instance_profile", "metadata_endpoint", "proxy"}) {
    if (const auto* value = slack::member(slack::child(source.json, "s3"), key))
      copy["s3"][key] = *value;
  }
  return copy;
}

}  // namespace

std::string file_name_key(std::string_view secret) {
  return slack::sha256_hex(secret).substr(0, 12);
}

std::string member_secrets_text(const Config& config, bool cluster_has_slack) {
  const slack::AppSettings& app = config.replica.app;
  const SlackApiConfig& api = config.slack_api;
  nlohmann::json rest = nlohmann::json::object();
  const bool leaves_slack_to_cluster =
      cluster_has_slack && !form_in(config.source->forms, kSlackSection).contains("enabled");
  if (!app.has_slack && !leaves_slack_to_cluster) rest["slack"]["enabled"] = false;
  if (api.url != SlackApiConfig().url) rest["slack"]["api_url"] = api.url;
  if (api.proxy.address != config.network.proxy.address) rest["slack"]["proxy"] = api.proxy.address;
  if (config.network.proxy.is_set()) rest["sections"]["network"] = copy_proxy(config.network.proxy);
  if (!config.network.ca_file.empty()) rest["not_copied"].push_back("network.ca_file");
  if (!config.secret_files.empty()) rest["file_names"] = config.secret_files;
  if (app.workspaces.size() > kCopiedWorkspacesMax) {
    rest["not_copied"].push_back("slack.workspaces");
  } else if (!app.workspaces.empty()) {
    rest["slack"]["workspaces"] = app.workspaces;
  }
  if (app.oauth()) {
    rest["slack"]["client_id"] = app.client_id;
    rest["slack"]["public_url"] = app.public_url;
    rest["client_secret"] = app.client_secret;
  }
  for (const slack::ConfigSection& section : slack::app_hooks().config_sections) {
    nlohmann::json copy = section.copy == nullptr ? nlohmann::json() : section.copy(app);
    if (!copy.empty()) rest["sections"][std::string(section.key)] = std::move(copy);
  }
  rest["admin_listen"] = config.admin_listen;
  rest["status_listen"] = config.status_listen;
  if (app.console_url != "http://" + config.admin_listen) rest["console_url"] = app.console_url;
  if (slack::has_webhooks(app)) rest["not_copied"].push_back("webhooks");
  if (config.s3) rest["not_copied"].push_back("s3");
  if (cluster_has_slack) rest["cluster_has_slack"] = true;
  if (config.source) {
    rest["further"] = copy_further_sections(*config.source);
    if (slack::child(config.source->json, "s3").contains("ca_file"))
      rest["not_copied"].push_back("s3.ca_file");
  }
  const auto text = [&] {
    return config.replica.signing_secret + '\n' + api.token + '\n' + api.app_token + '\n' +
           to_white_space(slack::json_text(rest));
  };
  for (const char* key : {"webhooks", "s3"}) {
    if (config.source && text().size() > gossip::kJoinSecretsBytesMax) rest["further"].erase(key);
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
  secrets.has_settings = true;
  secrets.client_secret = slack::string_at(*rest, "client_secret");
  for (const char* key : {"enabled", "api_url", "proxy", "workspaces", "client_id", "public_url"}) {
    const nlohmann::json* value = slack::member(slack::child(*rest, "slack"), key);
    if (value != nullptr) secrets.slack_settings[key] = *value;
  }
  for (const slack::ConfigSection& section : slack::app_hooks().config_sections) {
    const nlohmann::json& copy = slack::child(slack::child(*rest, "sections"), section.key);
    if (copy.is_object()) secrets.sections[std::string(section.key)] = copy;
  }
  if (const auto& copy = slack::child(slack::child(*rest, "sections"), "network"); copy.is_object())
    secrets.sections["network"] = copy;
  secrets.admin_listen = slack::string_at(*rest, "admin_listen");
  secrets.console_url = slack::string_at(*rest, "console_url");
  secrets.status_listen = slack::string_at(*rest, "status_listen");
  secrets.file_names = slack::child(*rest, "file_names");
  for (const nlohmann::json& key : slack::child(*rest, "not_copied")) {
    if (key.is_string()) secrets.not_copied.push_back(key.get<std::string>());
  }
  secrets.cluster_has_slack = slack::true_at(*rest, "cluster_has_slack");
  for (const char* key : {"webhooks", "s3", "personas", "retention_days"}) {
    const nlohmann::json* copy = slack::member(slack::child(*rest, "further"), key);
    if (copy == nullptr) continue;
    secrets.sections[key] = *copy;
    std::erase(secrets.not_copied, key);
  }
  return secrets;
}

}  // namespace node
