#include "slack/features/alerts/mail/settings.h"

#include <re2/re2.h>
#include <algorithm>

#include "crdt/base/duration.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/form.h"
#include "slack/base/text/labels.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/url.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::alerts {
namespace {

using oncall::ProviderSettings;

std::vector<std::string> listed_senders(const ProviderSettings& mailbox) {
  static const re2::RE2 kEntry(R"(([^\s,;]+))");
  const std::string list = to_lower(mailbox.at("senders"));
  std::vector<std::string> senders;
  re2::StringPiece unread(list);
  for (std::string one; re2::RE2::FindAndConsume(&unread, kEntry, &one);) senders.push_back(one);
  return senders;
}

void load_mailbox(ValueReader& section, ConfigServices&, ProviderSettings& mailbox) {
  mailbox.url = to_lower(mailbox.url);
  if (mailbox.url.ends_with('/')) mailbox.url.pop_back();
  if (equal_ignoring_case(mailbox.at("senders"), "anyone")) mailbox.more["senders"].clear();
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
    std::ignore = oncall::read_web_url(section["token_url"],
                                       is_loopback_host(authority_of_url(token_url)), false);
}

bool mailbox_uses_oauth(const SettingOwners& in) {
  return !in.of<ProviderSettings>().at("token_url").empty();
}
bool mailbox_uses_password(const SettingOwners& in) { return !mailbox_uses_oauth(in); }

}  // namespace

const ConfigSection* mailbox_section() {
  using namespace setting;
  using oncall::provider_secret;
  using oncall::provider_text;
  static const ConfigSection kSection = oncall::provider_section(
      oncall::kMailboxSection,
      {text("url", &ProviderSettings::url, kShared | kServer),
       text("user", &ProviderSettings::user, kShared),
       secret("password", provider_secret("password"), kShared,
              {.is_required = mailbox_uses_password}),
       provider_text("folder", kShared, "INBOX"), provider_text("done_folder", kShared, "Muster"),
       provider_text("every", kShared, "10s"), provider_text("service", kShared),
       provider_text("senders", kShared), provider_text("tls", kShared),
       provider_text("token_url", kShared | kServer), provider_text("client_id", kShared),
       provider_text("scope", kShared),
       secret("client_secret", provider_secret("client_secret"), kShared,
              {.is_required = mailbox_uses_oauth}),
       secret("refresh_token", provider_secret("refresh_token"), kShared)},
      if_present(load_mailbox));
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
  const std::string refresh_token = mailbox.secret_at("refresh_token");
  return HttpCall{.url = mailbox.at("token_url"),
                  .body = encode_form({{"grant_type", refresh_token.empty() ? "client_credentials"
                                                                            : "refresh_token"},
                                       {"client_id", mailbox.at("client_id")},
                                       {"client_secret", mailbox.secret_at("client_secret")},
                                       {"refresh_token", refresh_token},
                                       {"scope", mailbox.at("scope")}}),
                  .content_type = "application/x-www-form-urlencoded"};
}

MailboxLogin login_of(const ProviderSettings& mailbox, const std::string& access_token) {
  const bool is_plain = mailbox.at("tls").empty() ? is_loopback_host(authority_of_url(mailbox.url))
                                                  : mailbox.at("tls") == "off";
  return {mailbox.user, access_token.empty() ? mailbox.secret_at("password") : access_token,
          !access_token.empty(), is_plain ? MailTls::kOff : MailTls::kRequired};
}

}  // namespace slack::alerts
