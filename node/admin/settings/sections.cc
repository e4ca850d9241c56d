#include "node/admin/settings/sections.h"

#include <algorithm>
#include <utility>

#include "node/admin/settings/provider_form.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"

namespace node {
namespace {

constexpr const char* kServiceSecretKey = "services.NAME";

SettingKey secret_setting(std::string name) { return {std::move(name), "", true}; }
SettingKey separate_secret(std::string name) { return {std::move(name), "", true, true}; }
SettingKey separate_setting(std::string name, nlohmann::json fallback, std::string place = {}) {
  return {std::move(name), std::move(fallback), false, true, std::move(place)};
}

SettingSection section_of_provider(const slack::oncall::ProviderSection* provider) {
  const std::string name(provider->key);
  SettingSection section{name, "/paging/" + name, {}, false, name == "webhook", provider};
  for (const std::string_view setting : provider->settings) {
    if (setting.ends_with("_env")) continue;
    SettingKey key{std::string(setting.substr(0, setting.rfind("_file")))};
    key.is_secret = key.name != setting;
    if (setting == "allow_http") key.fallback = false;
    if (setting.starts_with("max_")) key.fallback = 0;
    section.keys.push_back(setting == "services" ? secret_setting(kServiceSecretKey) : key);
  }
  return section;
}

SettingSection section_of_webhook(std::string_view name) {
  return {.name = std::string(kWebhookSectionPrefix).append(name),
          .place = "/webhooks",
          .keys = {{"url"},
                   {"allow_http", false},
                   secret_setting("secret"),
                   secret_setting("previous_secret"),
                   {"include_private", false},
                   separate_setting("events", nlohmann::json::array())},
          .has_secret_path = true};
}

SettingSection section_of_slack() {
  return {.name = kSlackSection,
          .place = "/slack",
          .keys = {separate_setting("enabled", true),
                   separate_secret("signing_secret"),
                   separate_secret("previous_signing_secret"),
                   separate_secret("bot_token"),
                   separate_secret("app_token"),
                   {"client_id"},
                   secret_setting("client_secret"),
                   {"public_url"},
                   separate_setting("workspaces", nlohmann::json::array())},
          .mixes = true};
}

SettingSection section_of_s3() {
  return {"s3",
          "/s3",
          {{"endpoint"},
           {"region", "us-east-1"},
           {"path_style", true},
           {"allow_http", false},
           {"access_key_id"},
           secret_setting("secret_access_key"),
           {"role_arn"},
           {"read_role_arn"},
           {"external_id"},
           {"role_seconds", 3'600},
           {"sts_endpoint"},
           separate_setting("bucket", ""),
           separate_setting("prefix", "muster"),
           separate_setting("export_seconds", 3'600),
           separate_setting("export_logs", true),
           separate_setting("backup_seconds", 0),
           separate_setting("backup_keep", 30)}};
}

std::vector<SettingSection> make_setting_sections() {
  std::vector<SettingSection> all{
      section_of_slack(),
      {.name = "urls",
       .keys = {separate_setting("console", "", "/admin/public_url"),
                separate_setting("links", "", "/paging/public_url")},
       .mixes = true},
      {"oidc",
       "/oidc",
       {{"url"},
        {"allow_http", false},
        {"client_id"},
        secret_setting("client_secret"),
        {"user_claim"},
        {"email_claim", "email"},
        {"trust_email", false}}},
      section_of_s3(),
      {kRetentionSection,
       "",
       {{.name = "days", .fallback = kRetentionDays, .place = "/retention_days"}}},
      {.name = "heartbeat",
       .place = "/heartbeat",
       .keys = {{"url"}, {"allow_http", false}, separate_setting("every_seconds", 60)},
       .has_secret_path = true},
      {kTrackerSection,
       "/tracker",
       {{"kind"},
        {"url"},
        {"allow_http", false},
        {"project"},
        {"user"},
        {"issue_type"},
        {"canceled_as"},
        secret_setting("token")}},
      {.name = "personas",
       .place = "/personas",
       .keys = {separate_setting("queue_size", 1'000), separate_setting("dead_letter_size", 1'000),
                separate_setting("sweep_seconds", 900)},
       .mixes = true}};
  for (const auto* provider : slack::oncall::provider_sections())
    all.push_back(section_of_provider(provider));
  return all;
}

}  // namespace

const SettingKey* SettingSection::find(std::string_view key) const {
  if (key.starts_with(kServiceSecretPrefix)) key = kServiceSecretKey;
  const auto found = std::ranges::find(keys, key, &SettingKey::name);
  return found == keys.end() ? nullptr : &*found;
}

bool SettingSection::is_secret(std::string_view key) const {
  const SettingKey* found = find(key);
  return found != nullptr && found->is_secret;
}

const std::vector<SettingSection>& setting_sections() {
  static const std::vector<SettingSection> kSections = make_setting_sections();
  return kSections;
}

crdt::Result<SettingSection> find_setting_section(std::string_view name) {
  std::string wanted = slack::to_lower(slack::trim(name));
  if (wanted.starts_with(kWebhookSectionPrefix)) {
    const std::string_view webhook = slack::trim(name).substr(kWebhookSectionPrefix.size());
    if (slack::is_name(webhook)) return section_of_webhook(webhook);
    return crdt::Error(
        "a webhook's name has up to 24 letters, digits, dots, dashes and underscores");
  }
  std::ranges::replace(wanted, '-', '_');
  for (const SettingSection& section : setting_sections()) {
    if (section.name == wanted) return section;
  }
  const slack::oncall::Provider* provider = slack::oncall::find_provider(wanted);
  if (provider != nullptr && provider->section != nullptr)
    return section_of_provider(provider->section);
  return crdt::Error("the cluster stores no such section; expected one of webhooks.NAME, " +
                     slack::comma_list(setting_sections(), &SettingSection::name));
}

crdt::Result<SettingSection> find_provider_section(std::string_view name) {
  auto found = find_setting_section(name);
  if (found && found->provider != nullptr) return found;
  return crdt::Error(
      "there is no such provider; expected one of " +
      slack::comma_list(slack::oncall::provider_sections(), &slack::oncall::ProviderSection::key));
}

const nlohmann::json& form_in(const SettingForms& forms, std::string_view section) {
  static const nlohmann::json kNone;
  const auto found = forms.find(section);
  return found == forms.end() ? kNone : found->second;
}

}  // namespace node
