#include "slack/features/alerts/mail/message.h"

#include <optional>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/html.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/mail/mime.h"
#include "slack/runtime/feature/http_call.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kMailRecipientsMax = 100;

std::string header_line(std::string text) {
  std::ranges::replace_if(text, is_control, ' ');
  return to_valid_utf8(trim(text));
}

// The monitors' patterns read values up to the end of a line.
std::string without_trailing_blanks(std::string_view text) {
  std::string kept;
  for (const char c : text) {
    if (c == '\n') kept.erase(kept.find_last_not_of(" \t\r") + 1);
    kept += c;
  }
  return kept;
}

// A monitor of the mail server can quote one of Muster's ids, so the text counts only in a bounce.
bool is_own_mail(const nlohmann::json& headers, std::string_view from, std::string_view bytes) {
  const auto has_id = [](std::string_view text) { return text.contains(kOwnMailIdSuffix); };
  const bool is_bounce = string_at(headers, "return-path") == "<>" ||
                         from.starts_with("mailer-daemon") || from.starts_with("postmaster@");
  return (is_bounce && has_id(bytes)) || headers.contains(to_lower(kOwnMailHeader)) ||
         has_id(string_at(headers, "message-id")) || has_id(string_at(headers, "in-reply-to")) ||
         has_id(string_at(headers, "references"));
}

std::optional<MimeMessage> decode_mail(std::string_view bytes) {
  // Windows PowerShell saves a whole message as UTF-16.
  std::string message(without_padding(recode_text(bytes)));
  if (!message.contains('\n')) std::ranges::replace(message, '\r', '\n');
  // A mail server's pipe can put this line before the headers.
  if (message.starts_with("From ")) message.erase(0, message.find('\n') + 1);
  return decode_mime(message);
}

crdt::Result<MailMessage> message_of_mime(const std::optional<MimeMessage>& mime,
                                          std::string_view bytes) {
  nlohmann::json headers = nlohmann::json::object();
  for (std::size_t i = 0; mime && i < mime->headers.size(); ++i)
    headers.emplace(to_lower(header_line(mime->headers[i].first)),
                    header_line(mime->headers[i].second));
  if (!mime ||
      !(headers.contains("from") || headers.contains("subject") || !mime->recipients.empty()))
    return crdt::Error("expected an e-mail message that begins with headers such as Subject");
  MailMessage message;
  std::set<std::string> seen;
  for (const std::string& one : mime->recipients) {
    const std::string address = to_lower(header_line(one));
    if (seen.insert(address).second) message.recipients.push_back(address);
  }
  std::string text = to_valid_utf8(trim(mime->text));
  if (text.empty()) text = text_of_html(to_valid_utf8(mime->html));
  std::erase(text, '\r');
  const std::string from = to_lower(header_line(mime->from));
  message.has_other_bytes = mime->has_other_bytes;
  message.is_own = is_own_mail(headers, from, bytes);
  message.is_automatic_reply =
      to_lower(string_at(headers, "auto-submitted")).starts_with("auto-replied");
  message.fields = {{"subject", string_at(headers, "subject")},
                    {"from", from},
                    {"to", comma_list(message.recipients)},
                    {"text", text},
                    {"attachments", header_line(comma_list(mime->attachments))},
                    {"headers", headers}};
  message.recipients.resize(std::min(message.recipients.size(), kMailRecipientsMax));
  return message;
}

}  // namespace

crdt::Result<MailMessage> read_mail(std::string_view bytes) {
  bytes = bytes.substr(0, kMailReadBytesMax);
  auto mime = decode_mail(bytes);
  if (mime) {
    // A color or a no-break space would hide the state at the start of a subject.
    for (auto& [name, value] : mime->headers)
      value = without_padding(without_terminal_codes(to_valid_utf8(value)));
    mime->text = without_trailing_blanks(without_terminal_codes(std::move(mime->text)));
  }
  return message_of_mime(mime, bytes);
}

}  // namespace slack::alerts
