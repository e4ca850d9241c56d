#include "slack/features/paging/providers/email.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/english_date.h"
#include "slack/base/text/utf8.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

constexpr std::size_t kPlainSubjectBytesMax = 200;
constexpr std::size_t kEncodedWordBytes = 39;  // Keeps the line of the first word within 76.
constexpr std::size_t kMailBodyLineBytes = 57;

// Indexed by MailTls.
constexpr std::array<std::string_view, 3> kMailTlsNames{"required", "optional", "off"};

std::string read_mail_address(const ValueReader& value) {
  std::string address = value.text(1, 254);
  const std::size_t at = address.find('@');
  if (at == std::string::npos || !consists_of(address.substr(0, at), ".!#$%&'*+/=?^_{|}~-") ||
      !consists_of(address.substr(at + 1), ".-")) {
    value.fail(R"(expected an e-mail address without a name, such as "ann@example.com")");
  }
  return address;
}

void load_email(ValueReader& section, ConfigServices&, ProviderSettings& email) {
  email.url = to_lower(email.url);
  while (email.url.ends_with('/')) email.url.pop_back();
  const std::size_t scheme_end = email.url.find("://");
  const std::string host = scheme_end == std::string::npos ? "" : email.url.substr(scheme_end + 3);
  const bool valid = (email.url.starts_with("smtp://") || email.url.starts_with("smtps://")) &&
                     !host.empty() && is_printable_word(host) &&
                     host.find_first_of("@?#") == std::string::npos;
  if (!valid) {
    section.fail("url", "expected a URL such as smtp://mail.example.com:587, without a user name");
  }
  email.from = load_sender(section, read_mail_address);
  const std::string name =
      host.substr(0, host.starts_with('[') ? host.find(']') + 1 : host.find(':'));
  const bool loopback = name == "localhost" || name == "127.0.0.1" || name == "[::1]";
  const std::string tls = to_lower(section.trimmed_or("tls", loopback ? "optional" : "required"));
  if (!std::ranges::contains(kMailTlsNames, tls))
    section.fail("tls", "expected required, optional or off");
  email.more["tls"] = tls;
}

MailTls tls_of(const ProviderSettings& email) {
  const auto given = email.more.find("tls");
  if (given == email.more.end()) return MailTls::kRequired;
  return static_cast<MailTls>(std::ranges::find(kMailTlsNames, given->second) -
                              kMailTlsNames.begin());
}

bool has_mail_login(const SettingOwners& in) { return !in.of<ProviderSettings>().user.empty(); }

SendResult read_smtp_status(const Notification&, const HttpResult& response) {
  const int status = response.status;
  if (status / 100 == 2) return {};
  const std::string error = "SMTP " + std::to_string(status);
  // A relay can ask for a login for one recipient only, which must not hold up the others.
  if (response.error.empty() && status == 530)
    return {error + ", this recipient needs a login", true};
  if (response.error.empty()) return {error, status >= 550};
  if (status < 500) return {error + ", " + response.error};
  return SendResult::bad_account(error + ", " + response.error);
}

// RFC 2047. A word must end with a whole character.
std::string mail_subject(std::string_view text) {
  const bool plain = std::ranges::all_of(text, [](char c) { return c >= ' ' && c < 0x7f; });
  if (plain && text.size() <= kPlainSubjectBytesMax && !text.contains("=?")) {
    return std::string(text);
  }
  std::string words;
  while (!text.empty()) {
    std::size_t size = 0;
    while (size < text.size() && size + 4 <= kEncodedWordBytes) {
      size += first_code_point(text.substr(size)).bytes;
    }
    words.append(words.empty() ? "" : "\r\n ").append("=?UTF-8?B?");
    words.append(to_base64(text.substr(0, size))).append("?=");
    text.remove_prefix(size);
  }
  return words;
}

std::string mail_body(const Notification& notification) {
  std::string text = notification.title + "\n\n";
  if (!notification.is_only_sign_in()) {
    for (const auto& [label, url] : notification.actions())
      text += crdt::concat(label, ": ", url, "\n\n");
  }
  text += notification.text + '\n';
  if (notification.signs_in) {
    text += "\nSign in: " + notification.link(kSignInPath) +
            "\nThe links are personal. Do not forward this message.\n";
  }
  if (!notification.subjects.empty()) text += "\nDetails: " + notification.incident_url + '\n';
  std::string canonical;
  for (const char c : text) canonical += c == '\n' ? std::string("\r\n") : std::string(1, c);
  std::string body;
  for (std::size_t at = 0; at < canonical.size(); at += kMailBodyLineBytes) {
    body.append(to_base64(canonical.substr(at, kMailBodyLineBytes))).append("\r\n");
  }
  return body;
}

}  // namespace

Provider email_provider() {
  using namespace setting;
  static const ConfigSection kSection = provider_section(
      "email",
      {text("url", &ProviderSettings::url, kShared | kServer),
       text("from", &ProviderSettings::from, kShared | kByHand),
       text("user", &ProviderSettings::user, kShared), provider_text("tls", kShared | kByHand),
       secret("password", &ProviderSettings::secret, kShared, {.is_required = has_mail_login})},
      if_present(load_email));
  return {.name = kEmail,
          .read_address = read_mail_address,
          .is_personal = [](std::string_view) { return true; },
          .sign_in_method = "email",
          .section = &kSection,
          .send = send_request<mail_call, read_smtp_status>};
}

HttpCall mail_call(const Outgoing& outgoing) {
  const auto& [notification, email, app, now] = outgoing;
  const std::string& to = notification.contact.address;
  const std::string id = '<' + notification.id + std::string(kOwnMailIdSuffix) +
                         email.from.substr(email.from.find('@') + 1) + '>';
  const std::vector<std::pair<std::string_view, std::string>> headers{
      {"Date", rfc822_text(now)},
      {"From", "Muster <" + email.from + '>'},
      {"To", to},
      {"Subject", mail_subject(notification.title)},
      {"Message-ID", id},
      {kOwnMailHeader, id},
      {"Auto-Submitted", "auto-generated"},
      {"Importance", notification.is_urgent ? "high" : "normal"},
      {"MIME-Version", "1.0"},
      {"Content-Type", "text/plain; charset=UTF-8"},
      {"Content-Transfer-Encoding", "base64"}};
  std::string message;
  for (const auto& [name, value] : headers)
    message.append(name).append(": ").append(value) += "\r\n";
  // The path is the name in EHLO. Strict servers refuse this machine's short one.
  const bool has_name = email.url.find('/', email.url.find("://") + 3) != std::string::npos;
  return {.url = email.url + (has_name ? "" : '/' + email.from.substr(email.from.find('@') + 1)),
          .body = message + "\r\n" + mail_body(notification),
          .mail = MailEnvelope{email.from, to, email.user, email.secret, tls_of(email)}};
}

}  // namespace slack::paging
