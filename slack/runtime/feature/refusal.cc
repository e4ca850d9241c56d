#include "slack/runtime/feature/refusal.h"

#include <re2/re2.h>
#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/credentials.h"
#include "slack/base/text/form.h"
#include "slack/base/text/html.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

constexpr std::size_t kRefusalBytesRead = 32 << 10;
constexpr std::size_t kRandomWordBytesMin = 16;
constexpr int kMessageDepthMax = 4;
constexpr std::string_view kReasonMark = ": \"";

// In the order in which they are shown.
constexpr std::string_view kMessageFields[] = {"error",      "error_description",
                                               "error-text", "message",
                                               "msg",        "description",
                                               "detail",     "errors",
                                               "reason",     "info",
                                               "messages"};

void add_messages(const nlohmann::json& value, int depth, std::string& text) {
  if (value.is_string() && !text.contains(value.get_ref<const std::string&>()))
    text.append(text.empty() ? "" : "; ").append(value.get_ref<const std::string&>());
  if (depth == kMessageDepthMax) return;
  for (std::size_t i = 0; value.is_array() && i < std::min<std::size_t>(value.size(), 5); ++i)
    add_messages(value[i], depth + 1, text);
  for (const std::string_view name : kMessageFields) {
    if (const nlohmann::json* part = member(value, name)) add_messages(*part, depth + 1, text);
  }
}

std::string message_in(std::string_view body) {
  std::string text = to_valid_utf8(trim(body.substr(0, kRefusalBytesRead)));
  if (text.starts_with('<')) {
    re2::RE2::GlobalReplace(&text, "><", "> <");  // XML's elements would run together.
    return text_of_html(std::move(text));
  }
  const auto parsed = parse_json(text);
  if (!parsed) return text;
  std::string messages;
  add_messages(*parsed, 0, messages);
  if (!messages.empty() || parsed->empty()) return messages;
  return json_text(*parsed);
}

// A webhook's address has its secret in the path or the query.
void add_secrets_of_url(const std::string& url, std::vector<std::string>& secrets) {
  static const re2::RE2 kLogin(R"(://[^/@:]*:?([^/@]*)@)");
  static const re2::RE2 kWord(R"([/?&=;]([^/?&=;]+))");
  if (std::string password; re2::RE2::PartialMatch(url, kLogin, &password))
    secrets.push_back(password);
  re2::StringPiece unread(url);
  unread.remove_prefix(std::min(url.find_first_of("/?", url.find("//") + 2), url.size()));
  for (std::string word; re2::RE2::FindAndConsume(&unread, kWord, &word);) {
    if (word.size() >= kRandomWordBytesMin ||
        (word.size() >= kRandomWordBytesMin / 2 && std::ranges::any_of(word, is_digit)))
      secrets.push_back(word);
  }
}

void add_secrets_of_form(std::string_view text, std::vector<std::string>& secrets) {
  const auto form = Form::parse(text);
  if (!form) return;
  for (const auto& [name, value] : form->fields()) {
    if (name.starts_with("code") || is_credential_field(std::string(name)))
      secrets.emplace_back(value);
  }
}

}  // namespace

std::vector<std::string> secrets_of(const HttpCall& call) {
  std::vector<std::string> secrets = call.secrets;
  if (!call.mailbox) add_secrets_of_url(call.url, secrets);
  if (const std::size_t query = call.url.find('?'); query != call.url.npos)
    add_secrets_of_form(std::string_view(call.url).substr(query + 1), secrets);
  if (call.content_type.ends_with("urlencoded")) add_secrets_of_form(call.body, secrets);
  for (const auto& [name, value] : call.headers) {
    if (!is_credential_field(name)) continue;
    secrets.push_back(value.substr(value.find(' ') + 1));
    if (!value.starts_with("Basic ")) continue;
    const std::string login = from_base64(secrets.back());
    secrets.push_back(login.substr(login.find(':') + 1));
  }
  if (call.mail || call.mailbox) {
    secrets.push_back(call.mail ? call.mail->password : call.mailbox.value().secret);
    secrets.push_back(to_base64(secrets.back()));
  }
  for (std::size_t i = 0, count = secrets.size(); i < count; ++i) {
    std::string encoded = form_encode("", secrets[i]).substr(1);
    if (encoded != secrets[i]) secrets.push_back(std::move(encoded));
    const std::string quoted = json_text(secrets[i]);
    if (quoted.size() > secrets[i].size() + 2)
      secrets.push_back(quoted.substr(1, quoted.size() - 2));
  }
  return secrets;
}

std::string reason_in(std::string_view body, const std::vector<std::string>& secrets) {
  static const re2::RE2 kBlanks(R"([\s\p{Z}\p{Cf}]+)");
  // In "Invalid token: it has expired", what follows the colon is no credential.
  static const re2::RE2 kExplanation(
      R"(((?i:token|secret|password|key|signature)s?): ((?:[A-Za-z][a-z]* ){2}[a-z]))");
  // A provider writes a phone number in its own way.
  static const re2::RE2 kPhoneNumber(
      R"(\+\d[\d ().-]{7,}\d|\(?\b\d{3}\)?[ .-]?\d{3}[ .-]?\d{4,6}\b)");
  if (body.empty()) return "";
  std::string text = printable_text(message_in(body));
  re2::RE2::GlobalReplace(&text, kExplanation, "\\1; \\2");
  text = without_credentials(text, secrets, 2 * kReasonBytesMax);
  re2::RE2::GlobalReplace(&text, kPhoneNumber, std::string(kHiddenValue));
  re2::RE2::GlobalReplace(&text, kBlanks, " ");
  std::ranges::replace(text, '"', '\'');
  std::ranges::replace(text, '<', '(');
  std::ranges::replace(text, '>', ')');
  text = std::string(trim(text));
  if (text.size() <= kReasonBytesMax) return text;
  std::size_t size = kReasonBytesMax - 3;
  while ((static_cast<unsigned char>(text[size]) & 0xc0U) == 0x80) --size;
  return text.erase(size) + "...";
}

std::string with_reason(std::string error, const HttpResult& result) {
  if (!result.reason.empty()) error.append(kReasonMark).append(result.reason).append("\"");
  return error;
}

std::string_view without_reason(std::string_view error) {
  return error.substr(0, error.find(kReasonMark));
}

}  // namespace slack
