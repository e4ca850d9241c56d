#include "node/admin/settings/rows.h"
#include "node/config/base_url.h"
#include "node/config/sections.h"
#include "slack/base/ids/slack_id.h"

#include <utility>

namespace node {
namespace {

constexpr const char* kWhereSecretIs =
    "; Slack shows the secret under \"Basic Information\" of your app";
constexpr const char* kWhereAppTokenIs =
    "; create one with the scope connections:write under \"Basic Information\" > \"App-Level "
    "Tokens\" of your app";

// Pasting a token in place of a secret is a common mistake.
void refuse_slack_token(std::string_view secret, const SecretSource& source, ConfigFiles& files) {
  if (secret.starts_with("xox") || secret.starts_with("xapp-")) {
    files.fail(source.key,
               source.name() + " contains a Slack token, not a secret" + kWhereSecretIs);
  }
}

// Returns whether Socket Mode is configured.
bool load_app_token(slack::ValueReader& section, ConfigFiles& files, std::string& token) {
  const SecretSource source = files.source(section, "app_token");
  if (!source.is_set()) return false;
  files.defer([source, &files, &token] {
    token = files.require(source, kWhereAppTokenIs);
    if (const auto valid = check_app_token(token); !valid) {
      files.fail(source.key, valid.error().message + kWhereAppTokenIs);
    }
  });
  return true;
}

// Returns whether one is configured.
bool load_signing_secret(slack::ValueReader& section, ConfigFiles& files, std::string& secret) {
  const SecretSource source = files.source(section, "signing_secret");
  if (!source.is_set()) return false;
  files.defer([source, &files, &secret] {
    secret = files.require_line(source, kWhereSecretIs);
    refuse_slack_token(secret, source, files);
  });
  return true;
}

// The file may be missing or empty, so that it needs to exist only during a rotation.
void load_previous_signing_secret(slack::ValueReader& section, ConfigFiles& files,
                                  ReplicaConfig& replica) {
  const SecretSource source = files.source(section, "previous_signing_secret");
  if (!source.is_set()) return;
  files.defer([source, &files, &replica] {
    if (replica.signing_secret.empty()) {
      files.fail(source.key, "has no effect without signing_secret_file or signing_secret_env");
    }
    replica.previous_signing_secret = files.read_optional(source);
    files.check_line(source, replica.previous_signing_secret);
    refuse_slack_token(replica.previous_signing_secret, source, files);
  });
}

// A missing token is not an error, because `muster init` names the file before it exists.
void read_bot_token(const SecretSource& source, ConfigFiles& files, Config& config) {
  SlackApiConfig& api = config.slack_api;
  const slack::AppSettings& app = config.replica.app;
  api.token = files.read_optional(source);
  config.replica.slack_calls = app.oauth() || !api.token.empty();
  if (!api.token.empty()) {
    if (const auto valid = check_token(api.token); !valid) {
      files.fail(source.key, valid.error().message);
    }
  } else if (!app.oauth() && source.is_set()) {
    api.missing_token_reason = source.absence();
  }
}

std::string authorize_url_for(std::string api_url) {
  if (!api_url.ends_with('/')) api_url += '/';
  const std::size_t api = api_url.rfind("/api/");
  const bool in_path = api != std::string::npos && api > api_url.find("//") + 1;
  if (in_path) api_url.resize(api + 1);
  return api_url + "oauth/v2/authorize";
}

void load_oauth(slack::ValueReader& section, ConfigFiles& files, slack::AppSettings& app) {
  const SecretSource source = files.source(section, "client_secret");
  if (app.client_id.empty() && !source.is_set() && app.public_url.empty()) return;

  const std::string missing =
      "is missing; OAuth needs client_id, client_secret_file or client_secret_env, and public_url";
  if (app.client_id.empty()) section.fail("client_id", missing);
  if (!source.is_set()) section.fail("client_secret_file", missing);
  if (app.public_url.empty()) section.fail("public_url", missing);
  const auto url = parse_base_url(app.public_url);
  if (!url) return section.fail("public_url", url.error().message);
  if (!url->secure) section.fail("public_url", "must use https:// unless the host is loopback");
  app.public_url = url->text;
  files.defer([source, &files, &app] {
    app.client_secret = files.require_line(source, kWhereSecretIs);
    refuse_slack_token(app.client_secret, source, files);
  });
}

void load_workspaces(slack::ValueReader& section, slack::AppSettings& app) {
  for (const std::string& text : std::exchange(app.workspaces, {})) {
    const auto id = slack::parse_id(text, "TE");
    if (!id && text != "*") {
      return section.fail(
          "workspaces", std::string("\"").append(text).append(
                            "\" is not a workspace id (T...), an organization id (E...) or \"*\""));
    }
    app.workspaces.insert(id ? *id : text);
  }
}

bool load_slack_enabled(slack::ValueReader& section, bool has_credential) {
  if (section["enabled"].json() != kSlackIfConfigured) return section.flag_or("enabled", true);
  section.record("enabled", has_credential ? "true" : "false");
  return has_credential;
}

}  // namespace

crdt::Error missing_slack_secret() {
  return crdt::Error(
      std::string("slack.signing_secret_file: is missing; set it or signing_secret_env") +
      kWhereSecretIs +
      ". Socket Mode needs app_token_file instead. To run without Slack, "
      "set slack.enabled to false");
}

void load_slack_section(slack::ValueReader section, ConfigFiles& files, Config& config) {
  config.slack_listen = read_address(section, "listen");
  const bool socket_mode = load_app_token(section, files, config.slack_api.app_token);
  const bool verifies = load_signing_secret(section, files, config.replica.signing_secret);
  load_previous_signing_secret(section, files, config.replica);
  const SecretSource token = files.source(section, "bot_token");
  const bool has_slack = config.replica.app.has_slack =
      load_slack_enabled(section, socket_mode || verifies || token.is_set());
  config.lacks_slack_secret = has_slack && !socket_mode && !verifies;
  if (!has_slack && (socket_mode || token.is_set()))
    section.fail("enabled",
                 "is false, but a token is set; set enabled to true, or remove the token");
  files.defer([token, &files, &config] { read_bot_token(token, files, config); });

  SlackApiConfig& api = config.slack_api;
  if (const auto url = parse_api_url(api.url); !url) section.fail("api_url", url.error().message);
  load_proxy(section, files, config, api.proxy);
  api.extra_ca_file = config.network.ca_file;

  config.replica.app.authorize_url = authorize_url_for(api.url);
  load_workspaces(section, config.replica.app);
  load_oauth(section, files, config.replica.app);
}

}  // namespace node
