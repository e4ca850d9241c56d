#include "slack/features/alerts/mail/settings.h"

#include <re2/re2.h>
#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/duration.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/form.h"
#include "slack/base/text/labels.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::alerts {
namespace {

using oncall::ProviderSettings;

constexpr std::array kMailboxSecrets{"password", "client_secret", "refresh_token"};

bool is_loopback_url(const std::string& url) {
  return re2::RE2::FullMatch(url, R"(\w+://(localhost|127\.0\.0\.1|\[::1\])(:\d+)?(/.*)?)");
}

std::string mailbox_secret(const ProviderSettings& mailbox, std::string_view name) {
  const auto found = mailbox.secrets.find(name);
  return found == mailbox.secrets.end() ? "" : found->second;
}

std::vector<std::string> listed_senders(const ProviderSettings& mailbox) {
  static const re2::RE2 kEntry(R"(([^\s,;]+))");
  const std::string list = to_lower(mailbox.at("senders"));
  std::vector<std::string> senders;
  re2::StringPiece unread(list);
  for (std::string one; re2::RE2::FindAndConsume(&unread, kEntry, &one);) senders.push_back(one);
  return senders;
}

void check_mailbox(ValueReader& section, ProviderSettings& mailbox) {
  if (!re2::RE2::FullMatch(mailbox.url, R"(imaps?://[\w.:\[\]-]+)"))
    section.fail(
        "url", "expected a URL such as imaps://mail.example.com, without a user name or a folder");
  if (mailbox.user.empty() || std::ranges::any_of(mailbox.user, is_control))
    section.fail("user", "expected the name to log in with");
  for (const char* key : {"folder", "done_folder"}) {
    if (!re2::RE2::FullMatch(mailbox.at(key), R"([\w ./-]{1,200})"))
      section.fail(key, "expected a name of ASCII letters, digits, spaces and . / - _");
  }
  if (equal_ignoring_case(mailbox.at("folder"), mailbox.at("done_folder")))
    section.fail("done_folder", "must differ from `folder`");
  const std::string tls = mailbox.more["tls"] = to_lower(mailbox.at("tls"));
  if (!tls.empty() && tls != "required" && tls != "off")
    section.fail("tls", "expected required or off");
  if (section["service"].present()) mailbox.more["service"] = oncall::read_name(section["service"]);
  for (const std::string& sender : listed_senders(mailbox)) {
    if (!re2::RE2::FullMatch(sender, R"([^@<>"]*@[^@<>"]+)"))
      section.fail(
          "senders",
          "expected addresses or domains, such as ups@example.com, @example.net, or anyone");
  }
  if (section["every"].present())
    mailbox.more["every"] = crdt::compact_duration(
        oncall::read_delay(section["every"], std::chrono::seconds(1), std::chrono::minutes(5)));
  const std::string token_url = mailbox.at("token_url");
  if (token_url.empty() != mailbox.at("client_id").empty())
    section.fail("token_url", "OAuth needs both this and `client_id`");
  if (!token_url.empty())
    std::ignore = oncall::read_web_url(section["token_url"], is_loopback_url(token_url), false);
}

void load_mailbox(ValueReader& section, ConfigServices& services, ProviderSettings& mailbox) {
  mailbox.url = to_lower(section.trimmed_or("url", ""));
  if (mailbox.url.ends_with('/')) mailbox.url.pop_back();
  mailbox.user = section.trimmed_or("user", "");
  mailbox.more["folder"] = section.trimmed_or("folder", "INBOX");
  mailbox.more["done_folder"] = section.trimmed_or("done_folder", "Muster");
  mailbox.more["every"] = section.trimmed_or("every", "10s");
  for (const char* key : {"service", "senders", "tls", "token_url", "client_id", "scope"})
    mailbox.more[key] = section.trimmed_or(key, "");
  if (equal_ignoring_case(mailbox.at("senders"), "anyone")) mailbox.more["senders"].clear();
  if (section.present()) check_mailbox(section, mailbox);
  const std::string_view needed = mailbox.at("token_url").empty() ? "password" : "client_secret";
  for (const std::string name : kMailboxSecrets) {
    const bool is_named = section.has(name + "_file") || section.has(name + "_env");
    services.secret(section, name, is_named || (section.present() && name == needed),
                    [&mailbox, name](const std::string& text) -> crdt::Result<void> {
                      if (std::ranges::any_of(text, is_control))
                        return crdt::Error("expected one line");
                      mailbox.secrets[name] = text;
                      return {};
                    });
  }
}

void copy_mailbox(const ProviderSettings& mailbox, nlohmann::json& out) {
  out["user"] = mailbox.user;
  for (const auto& [key, value] : mailbox.more) {
    if (!value.empty()) out[key] = value;
  }
  for (const auto& [name, secret] : mailbox.secrets) out[name + "_file"] = secret;
}

}  // namespace

const oncall::ProviderSection* mailbox_section() {
  static const oncall::ProviderSection kSection{
      oncall::kMailboxSection,
      {"url", "user", "password_file", "password_env", "folder", "done_folder", "every", "service",
       "senders", "tls", "token_url", "client_id", "scope", "client_secret_file",
       "client_secret_env", "refresh_token_file", "refresh_token_env"},
      load_mailbox,
      copy_mailbox};
  return &kSection;
}

std::chrono::seconds poll_interval(const ProviderSettings& mailbox) {
  return crdt::parse_whole<std::chrono::seconds>(mailbox.at("every")).value();
}

bool is_listed_sender(const ProviderSettings& mailbox, const std::string& address) {
  const std::vector<std::string> senders = listed_senders(mailbox);
  return senders.empty() || std::ranges::any_of(senders, [&](const std::string& one) {
           return matches_pattern(one.starts_with('@') ? '*' + one : one, address);
         });
}

std::optional<HttpCall> token_request(const ProviderSettings& mailbox) {
  if (mailbox.at("token_url").empty()) return std::nullopt;
  const std::string refresh_token = mailbox_secret(mailbox, "refresh_token");
  return HttpCall{.url = mailbox.at("token_url"),
                  .body = encode_form({{"grant_type", refresh_token.empty() ? "client_credentials"
                                                                            : "refresh_token"},
                                       {"client_id", mailbox.at("client_id")},
                                       {"client_secret", mailbox_secret(mailbox, "client_secret")},
                                       {"refresh_token", refresh_token},
                                       {"scope", mailbox.at("scope")}}),
                  .content_type = "application/x-www-form-urlencoded"};
}

MailboxLogin login_of(const ProviderSettings& mailbox, const std::string& access_token) {
  const bool is_plain =
      mailbox.at("tls").empty() ? is_loopback_url(mailbox.url) : mailbox.at("tls") == "off";
  return {mailbox.user, access_token.empty() ? mailbox_secret(mailbox, "password") : access_token,
          !access_token.empty(), is_plain ? MailTls::kOff : MailTls::kRequired};
}

}  // namespace slack::alerts
