#include "slack/paging/config.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/oncall/contact.h"
#include "slack/oncall/values.h"
#include "slack/paging/scope.h"
#include "slack/text/ascii.h"
#include "slack/text/typed_text.h"
#include "slack/work/webhook_signature.h"

namespace slack::paging {
namespace {

using Provider = PagingSettings::Provider;

constexpr std::array kPagingSettingPaths{"paging.public_url",
                                         "paging.ntfy.url",
                                         "paging.ntfy.allow_http",
                                         "paging.ntfy.token_file",
                                         "paging.ntfy.token_env",
                                         "paging.pushover.url",
                                         "paging.pushover.allow_http",
                                         "paging.pushover.token_file",
                                         "paging.pushover.token_env",
                                         "paging.email.url",
                                         "paging.email.from",
                                         "paging.email.user",
                                         "paging.email.tls",
                                         "paging.email.password_file",
                                         "paging.email.password_env",
                                         "paging.twilio.url",
                                         "paging.twilio.allow_http",
                                         "paging.twilio.account_sid",
                                         "paging.twilio.from",
                                         "paging.twilio.auth_token_file",
                                         "paging.twilio.auth_token_env",
                                         "paging.twilio.max_texts",
                                         "paging.twilio.max_calls",
                                         "paging.webhook.url",
                                         "paging.webhook.allow_http",
                                         "paging.webhook.secret_file",
                                         "paging.webhook.secret_env",
                                         "paging.pagerduty.url",
                                         "paging.pagerduty.allow_http",
                                         "paging.pagerduty.services"};

// Indexed by MailTls.
constexpr std::array<std::string_view, 3> kMailTlsNames{"required", "optional", "off"};

std::string without_trailing_slashes(std::string url) {
  while (url.ends_with('/')) url.pop_back();
  return url;
}

bool is_printable_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c < 0x7f; });
}

// Returns "" if the provider's section is absent.
std::string load_provider_url(ValueReader& section, ConfigServices& services,
                              std::string_view fallback = {}) {
  const bool given = section.has("url");
  (void)section.has("allow_http");
  if (!section.present()) return "";
  return given || fallback.empty() ? services.url(section) : std::string(fallback);
}

// A secret that is named must exist, even if the provider can work without one.
void load_provider_secret(ValueReader& section, ConfigServices& services, const std::string& name,
                          bool required, Provider& provider) {
  const bool named = section.has(name + "_file") || section.has(name + "_env");
  services.secret(section, name, named || (required && section.present()),
                  [&provider, name](const std::string& text) -> crdt::Result<void> {
                    if (std::ranges::any_of(text, [](char c) { return is_control(c); })) {
                      return crdt::Error("expected one line");
                    }
                    provider.secret = text;
                    return name == "secret" ? error_of(work::decode_secret(text))
                                            : crdt::Result<void>();
                  });
}

void load_push_provider(ValueReader section, ConfigServices& services, std::string_view fallback,
                        Provider& provider) {
  provider.url = without_trailing_slashes(load_provider_url(section, services, fallback));
  load_provider_secret(section, services, "token", !fallback.empty(), provider);
  section.refuse_unknown();
}

// Reads a required setting with a reader of values.
std::string load_sender(ValueReader& section, std::string (*read)(const ValueReader&)) {
  const bool given = section.has("from");
  if (!section.present()) return "";
  if (!given) section.fail("from", "is missing");
  std::string sender = read(section["from"]);
  section.record("from", sender);
  return sender;
}

void load_email(ValueReader section, ConfigServices& services, PagingSettings& settings) {
  Provider& email = settings.email;
  email.url = without_trailing_slashes(to_lower(section.trimmed_or("url", "")));
  const std::size_t scheme_end = email.url.find("://");
  const std::string host = scheme_end == std::string::npos ? "" : email.url.substr(scheme_end + 3);
  const bool valid = (email.url.starts_with("smtp://") || email.url.starts_with("smtps://")) &&
                     !host.empty() && is_printable_word(host) &&
                     host.find_first_of("@?#") == std::string::npos;
  if (section.present() && !valid) {
    section.fail("url", "expected a URL such as smtp://mail.example.com:587, without a user name");
  }
  email.from = load_sender(section, read_mail_address);
  email.user = section.trimmed_or("user", "");
  const std::string name =
      host.substr(0, host.starts_with('[') ? host.find(']') + 1 : host.find(':'));
  const bool loopback = name == "localhost" || name == "127.0.0.1" || name == "[::1]";
  const auto tls = std::ranges::find(
      kMailTlsNames, to_lower(section.trimmed_or("tls", loopback ? "optional" : "required")));
  if (tls == kMailTlsNames.end()) return section.fail("tls", "expected required, optional or off");
  settings.email_tls = static_cast<MailTls>(tls - kMailTlsNames.begin());
  load_provider_secret(section, services, "password", !email.user.empty(), email);
  section.refuse_unknown();
}

void load_twilio(ValueReader section, ConfigServices& services, PagingSettings& settings) {
  Provider& twilio = settings.twilio;
  twilio.url =
      without_trailing_slashes(load_provider_url(section, services, "https://api.twilio.com"));
  twilio.user = section.trimmed_or("account_sid", "");
  if (section.present() && !is_name(twilio.user)) {
    section.fail("account_sid", "expected the account's SID, which starts with AC");
  }
  twilio.from = load_sender(section, read_phone_number);
  settings.texts_max = section.number_or("max_texts", settings.texts_max, 1, 100);
  settings.calls_max = section.number_or("max_calls", settings.calls_max, 1, 100);
  load_provider_secret(section, services, "auth_token", true, twilio);
  section.refuse_unknown();
}

void load_pagerduty(ValueReader section, ConfigServices& services, PagingSettings& settings) {
  settings.pagerduty.url =
      load_provider_url(section, services, "https://events.pagerduty.com/v2/enqueue");
  std::vector<ValueReader> list = section.list("services");
  section.record("services", "");
  if (section.present() && list.empty()) section.fail("services", "expected at least one service");
  for (ValueReader& service : list) {
    if (!service.has("name")) service.fail("name", "is missing");
    const std::string name = read_name(service["name"]);
    service.record("name", name);
    if (!settings.routing_keys.emplace(name, "").second)
      service.fail("name", "another service has this name");
    services.secret(service, "routing_key", true,
                    [&settings, name](const std::string& text) -> crdt::Result<void> {
                      if (!is_printable_word(text)) return crdt::Error("expected one word");
                      settings.routing_keys[name] = text;
                      return {};
                    });
    service.refuse_unknown();
  }
  section.refuse_unknown();
}

void load_paging(ValueReader& root, ConfigServices& services, AppSettings& app) {
  ValueReader section = root.object("paging");
  PagingSettings& settings = app.paging;
  settings.public_url = without_trailing_slashes(section.trimmed_or("public_url", ""));
  const std::string& url = settings.public_url;
  const bool valid = (url.starts_with("https://") || url.starts_with("http://")) &&
                     is_printable_word(url) && url.find_first_of("@?#") == std::string::npos;
  if (!url.empty() && !valid) {
    section.fail("public_url", "expected a URL such as https://muster.example.com");
  }
  load_push_provider(section.object("ntfy"), services, {}, settings.ntfy);
  load_push_provider(section.object("pushover"), services, "https://api.pushover.net",
                     settings.pushover);
  load_email(section.object("email"), services, settings);
  load_twilio(section.object("twilio"), services, settings);
  load_pagerduty(section.object("pagerduty"), services, settings);
  ValueReader webhook = section.object("webhook");
  settings.webhook.url = load_provider_url(webhook, services);
  load_provider_secret(webhook, services, "secret", false, settings.webhook);
  webhook.refuse_unknown();
  section.refuse_unknown();
}

nlohmann::json copy_paging(const AppSettings& app) {
  const PagingSettings& settings = app.paging;
  nlohmann::json out = nlohmann::json::object();
  const auto add = [&](const char* name, const Provider& provider, const char* secret,
                       nlohmann::json more = nlohmann::json::object()) {
    if (provider.url.empty()) return;
    more["url"] = provider.url;
    if (provider.url.starts_with("http://")) more["allow_http"] = true;
    if (!provider.from.empty()) more["from"] = provider.from;
    if (!provider.secret.empty()) more[secret] = provider.secret;
    out[name] = std::move(more);
  };
  if (!settings.public_url.empty()) out["public_url"] = settings.public_url;
  add("ntfy", settings.ntfy, "token_file");
  add("pushover", settings.pushover, "token_file");
  add("email", settings.email, "password_file",
      {{"user", settings.email.user},
       {"tls", kMailTlsNames.at(static_cast<std::size_t>(settings.email_tls))}});
  add("twilio", settings.twilio, "auth_token_file",
      {{"account_sid", settings.twilio.user},
       {"max_texts", settings.texts_max},
       {"max_calls", settings.calls_max}});
  add("webhook", settings.webhook, "secret_file");
  add("pagerduty", settings.pagerduty, "");
  for (const auto& [name, key] : settings.routing_keys) {
    out["pagerduty"]["services"].push_back({{"name", name}, {"routing_key_file", key}});
  }
  return out;
}

}  // namespace

ConfigSection config_section() {
  ConfigSection section{.key = "paging", .load = load_paging, .copy = copy_paging};
  for (const char* path : kPagingSettingPaths) {
    section.settings.push_back({path, [](AppSettings& running, const AppSettings& loaded) {
                                  running.paging = loaded.paging;
                                }});
  }
  return section;
}

}  // namespace slack::paging
