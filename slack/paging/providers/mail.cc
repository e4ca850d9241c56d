#include "slack/paging/providers/mail.h"

#include <algorithm>
#include <array>

#include "slack/text/base64.h"
#include "slack/text/calendar.h"
#include "slack/text/utf8.h"

namespace slack::paging {
namespace {

constexpr std::size_t kPlainSubjectBytesMax = 200;
constexpr std::size_t kEncodedWordBytes = 39;  // Keeps the line of the first word within 76.
constexpr std::size_t kMailBodyLineBytes = 57;

std::string mail_date(crdt::WallTime time) {
  constexpr std::array kMonths{"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                               "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
  const auto since_epoch = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  const auto days = std::chrono::floor<std::chrono::days>(since_epoch);
  const std::chrono::year_month_day date{std::chrono::sys_days(days)};
  return std::to_string(static_cast<unsigned>(date.day())) + ' ' +
         kMonths.at(static_cast<unsigned>(date.month()) - 1) + ' ' +
         std::to_string(static_cast<int>(date.year())) + ' ' + clock_text(since_epoch - days) +
         " +0000";
}

// RFC 2047. A word must end with a whole character.
std::string mail_subject(std::string_view text) {
  const bool plain = std::ranges::all_of(text, [](char c) { return c >= ' ' && c < 0x7f; });
  if (plain && text.size() <= kPlainSubjectBytesMax && text.find("=?") == std::string_view::npos) {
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
  if (!notification.is_only_sign_in()) text += "Acknowledge: " + notification.link() + "\n\n";
  text += notification.text + '\n';
  if (notification.signs_in) {
    text += "\nSign in: " + notification.link(kSignInPath) +
            "\nThe links are personal. Do not forward this message.\n";
  }
  if (!notification.incident_url.empty()) text += "\nIncident: " + notification.incident_url + '\n';
  std::string canonical;
  for (const char c : text) canonical += c == '\n' ? std::string("\r\n") : std::string(1, c);
  std::string body;
  for (std::size_t at = 0; at < canonical.size(); at += kMailBodyLineBytes) {
    body.append(to_base64(canonical.substr(at, kMailBodyLineBytes))).append("\r\n");
  }
  return body;
}

}  // namespace

HttpCall mail_call(const PagingSettings& settings, const Notification& notification,
                   crdt::WallTime now) {
  const PagingSettings::Provider& email = settings.email;
  const std::string& to = notification.contact.address;
  const std::vector<std::pair<std::string_view, std::string>> headers{
      {"Date", mail_date(now)},
      {"From", "Muster <" + email.from + '>'},
      {"To", to},
      {"Subject", mail_subject(notification.title)},
      {"Message-ID", '<' + notification.id + email.from.substr(email.from.find('@')) + '>'},
      {"Auto-Submitted", "auto-generated"},
      {"Importance", "high"},
      {"MIME-Version", "1.0"},
      {"Content-Type", "text/plain; charset=UTF-8"},
      {"Content-Transfer-Encoding", "base64"}};
  std::string message;
  for (const auto& [name, value] : headers)
    message.append(name).append(": ").append(value) += "\r\n";
  return {.url = email.url,
          .body = message + "\r\n" + mail_body(notification),
          .mail = MailEnvelope{email.from, to, email.user, email.secret, settings.email_tls}};
}

}  // namespace slack::paging
