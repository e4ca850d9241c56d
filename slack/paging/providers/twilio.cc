#include "slack/paging/providers/twilio.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>

#include "slack/text/base64.h"
#include "slack/text/typed_text.h"

namespace slack::paging {
namespace {

constexpr std::size_t kTextTitleBytesMax = 160;
constexpr std::size_t kTextLinkCharsMax = 400;  // A large bundle's link would cost ten segments.
constexpr std::size_t kSpokenTitleBytesMax = 200;
constexpr std::string_view kTwimlStart = R"(<?xml version="1.0" encoding="UTF-8"?><Response>)";

// Twilio refuses a message whose callback it could not reach.
bool takes_callbacks(const PagingSettings& settings, const Notification& notification) {
  return !settings.public_url.empty() || notification.base_url.starts_with("https://");
}

std::string text_body(const Notification& notification, bool callbacks) {
  std::string body = "Muster: " + cut_to_bytes(notification.title, kTextTitleBytesMax);
  if (notification.is_only_sign_in()) return body + '\n' + notification.link(kSignInPath);
  if (callbacks) body += "\nReply ACK " + notification.code + " to acknowledge.";
  const std::string link = notification.link();
  return link.size() > kTextLinkCharsMax ? body : body + '\n' + link;
}

// Voicemail also answers a call, so only a key acknowledges.
std::string call_script(const Notification& notification, bool callbacks) {
  const std::string say = R"(<Say loop="3">This is Muster. )" +
                          escape_xml(cut_to_bytes(notification.title, kSpokenTitleBytesMax)) +
                          (callbacks ? ". Press 1 to acknowledge.</Say>" : ".</Say>");
  if (!callbacks) return std::string(kTwimlStart) + say + "</Response>";
  return std::string(kTwimlStart) + R"(<Gather numDigits="1" method="POST" action=")" +
         escape_xml(notification.link(kKeyPressPath)) + R"(">)" + say + "</Gather></Response>";
}

std::string twilio_signature_of(std::string_view key, const std::string& text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  const std::vector<unsigned char> bytes(text.begin(), text.end());
  HMAC(EVP_sha1(), key.data(), static_cast<int>(key.size()), bytes.data(), bytes.size(),
       digest.data(), &size);
  return to_base64(std::string(digest.begin(), digest.begin() + size));
}

// Returns the URL without its port if it has one, and otherwise with the default port.
std::string with_port_toggled(std::string url) {
  const std::size_t host = url.find("://") + 3;
  const std::size_t end = std::min(url.find('/', host), url.size());
  const std::size_t colon = url.find_last_of(":]", end - 1);
  if (colon != std::string::npos && colon >= host && url[colon] == ':') {
    return url.erase(colon, end - colon);
  }
  return url.insert(end, url.starts_with("https") ? ":443" : ":80");
}

}  // namespace

HttpCall twilio_call(const PagingSettings& settings, const Notification& notification) {
  const PagingSettings::Provider& twilio = settings.twilio;
  const bool text = notification.contact.channel == Channel::kSms;
  const bool callbacks = takes_callbacks(settings, notification) && !notification.is_only_sign_in();
  const std::string report =
      notification.base_url + std::string(kDeliveryReportPath) +
      "?t=" + (notification.signs_in ? notification.report_token : notification.token) + '&' +
      form_encode("route", notification.route);
  HttpCall call = form_call(
      twilio.url + "/2010-04-01/Accounts/" + twilio.user +
          (text ? "/Messages.json" : "/Calls.json"),
      {{"To", notification.contact.address},
       {"From", twilio.from},
       {"Body", text ? text_body(notification, callbacks) : ""},
       {"ValidityPeriod", text ? "900" : ""},  // By default, a text can arrive ten hours late.
       {"Twiml", text ? "" : call_script(notification, callbacks)},
       {"StatusCallback", callbacks ? report : ""}});
  call.headers.emplace_back("Authorization",
                            "Basic " + to_base64(twilio.user + ':' + twilio.secret));
  return call;
}

std::string twiml(std::string_view verb, std::string_view text) {
  std::string document(kTwimlStart);
  if (!text.empty()) {
    document.append("<").append(verb).append(">").append(escape_xml(text));
    document.append("</").append(verb).append(">");
  }
  return document + "</Response>";
}

bool has_twilio_signature(std::string_view auth_token, const std::string& url, const Form& form,
                          std::string_view signature) {
  std::vector<Form::Field> fields = form.fields();
  std::ranges::sort(fields, {}, &Form::Field::name);
  std::string rest;
  for (const Form::Field& field : fields) rest.append(field.name).append(field.value);
  const auto matches = [&](const std::string& signed_url) {
    const std::string expected = twilio_signature_of(auth_token, signed_url + rest);
    return expected.size() == signature.size() &&
           CRYPTO_memcmp(expected.data(), signature.data(), expected.size()) == 0;
  };
  return !auth_token.empty() && (matches(url) || matches(with_port_toggled(url)));
}

}  // namespace slack::paging
