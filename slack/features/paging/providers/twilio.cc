#include "slack/features/paging/providers/twilio.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

constexpr std::string_view kTextReplyPath = "/paging/twilio/sms";
constexpr std::string_view kKeyPressPath = "/paging/twilio/call";
constexpr std::string_view kDeliveryReportPath = "/paging/twilio/status";
constexpr std::array<std::string_view, 1> kTwilioHeaders{"X-Twilio-Signature"};
constexpr std::size_t kTwilioBodyBytesMax = 32 << 10;  // A text of 1,600 characters, encoded.

constexpr std::size_t kTextTitleBytesMax = 160;
constexpr std::size_t kTextLinkCharsMax = 400;  // A large bundle's link would cost ten segments.
constexpr std::size_t kSpokenTitleBytesMax = 200;
constexpr std::string_view kTwimlStart = R"(<?xml version="1.0" encoding="UTF-8"?><Response>)";

// --- Settings ---

// A setting in ProviderSettings::more.
struct TwilioCap {
  const char* key;
  std::size_t standard;

  [[nodiscard]] std::size_t in(const ProviderSettings& settings) const {
    const auto given = settings.more.find(key);
    return given == settings.more.end()
               ? standard
               : crdt::parse_integer<std::size_t>(given->second).value_or(standard);
  }
};

constexpr TwilioCap kTextsMax{"max_texts", 5};
constexpr TwilioCap kCallsMax{"max_calls", 3};

std::string read_phone_number(const ValueReader& value) {
  std::string number = value.text(1, 40);
  std::erase_if(
      number, [](char c) { return std::string_view(" -.()/").find(c) != std::string_view::npos; });
  const bool valid = number.size() >= 8 && number.size() <= 16 && number[0] == '+' &&
                     number[1] != '0' && std::all_of(number.begin() + 1, number.end(), is_digit);
  if (!valid)
    value.fail(R"(expected a phone number with its country code, such as "+15005550001")");
  return number;
}

void load_twilio(ValueReader& section, ConfigServices& services, ProviderSettings& twilio) {
  twilio.url =
      without_trailing_slashes(load_provider_url(section, services, "https://api.twilio.com"));
  twilio.user = section.trimmed_or("account_sid", "");
  if (section.present() && !is_name(twilio.user)) {
    section.fail("account_sid", "expected the account's SID, which starts with AC");
  }
  twilio.from = load_sender(section, read_phone_number);
  for (const TwilioCap& cap : {kTextsMax, kCallsMax})
    twilio.more[cap.key] = std::to_string(section.number_or(cap.key, cap.standard, 1, 100));
  load_provider_secret(section, services, "auth_token", true, twilio);
}

void copy_twilio(const ProviderSettings& twilio, nlohmann::json& out) {
  out["account_sid"] = twilio.user;
  for (const TwilioCap& cap : {kTextsMax, kCallsMax}) out[cap.key] = cap.in(twilio);
  copy_secret(twilio, "auth_token", out);
}

const ProviderSection* twilio_section() {
  static const ProviderSection kSection{
      "twilio",
      {"url", "allow_http", "account_sid", "from", "auth_token_file", "auth_token_env",
       kTextsMax.key, kCallsMax.key},
      load_twilio,
      copy_twilio};
  return &kSection;
}

// --- Sending ---

// Twilio refuses a message whose callback it could not reach.
bool takes_callbacks(const Outgoing& outgoing) {
  return !outgoing.notification.is_only_sign_in() &&
         (!outgoing.app.of<PagingSettings>().public_url.empty() ||
          outgoing.notification.base_url.starts_with("https://"));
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

using TwilioFields = std::vector<std::pair<std::string_view, std::string>>;

HttpCall twilio_call(const Outgoing& outgoing, std::string_view resource,
                     const TwilioFields& more) {
  const auto& [notification, twilio, app, now] = outgoing;
  const std::string report =
      notification.base_url + std::string(kDeliveryReportPath) +
      "?t=" + (notification.signs_in ? notification.report_token : notification.token) + '&' +
      form_encode("route", notification.route);
  TwilioFields fields{{"To", notification.contact.address}, {"From", twilio.from}};
  fields.insert(fields.end(), more.begin(), more.end());
  fields.emplace_back("StatusCallback", takes_callbacks(outgoing) ? report : "");
  HttpCall call =
      form_call(twilio.url + "/2010-04-01/Accounts/" + twilio.user + std::string(resource), fields);
  call.headers.emplace_back("Authorization",
                            "Basic " + to_base64(twilio.user + ':' + twilio.secret));
  return call;
}

HttpCall text_request(const Outgoing& outgoing) {
  return twilio_call(outgoing, "/Messages.json",
                     {{"Body", text_body(outgoing.notification, takes_callbacks(outgoing))},
                      {"ValidityPeriod", "900"}});  // By default, a text can arrive ten hours late.
}

HttpCall call_request(const Outgoing& outgoing) {
  return twilio_call(outgoing, "/Calls.json",
                     {{"Twiml", call_script(outgoing.notification, takes_callbacks(outgoing))}});
}

SendResult read_text_result(const Notification& notification, const HttpResult& response) {
  SendResult result = read_http_status(notification, response);
  if (result.error.empty()) result.external_id = notification.code;
  return result;
}

// --- Twilio's requests ---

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

// Has one verb, such as "Say", or none if `text` is empty.
RouteResponse twiml_response(std::string_view verb, std::string_view text) {
  std::string document(kTwimlStart);
  if (!text.empty()) {
    document.append("<").append(verb).append(">").append(escape_xml(text));
    document.append("</").append(verb).append(">");
  }
  return {200, "text/xml; charset=utf-8", document + "</Response>"};
}

// Accepts "ack", "OK 1234", "1234" and the like. Returns the code, which may be empty.
std::optional<std::string> read_text_reply(std::string_view body) {
  std::string word;
  std::string code;
  for (const char c : to_lower(body.substr(0, 100))) {
    if (is_digit(c)) code += c;
    if (is_letter(c)) word += c;
  }
  constexpr std::array kWords{"a", "ack", "acked", "acknowledge", "acknowledged", "ok", "okay"};
  const bool meant = word.empty() ? !code.empty() : std::ranges::count(kWords, word) > 0;
  return meant ? std::optional(code) : std::nullopt;
}

// Each reply costs a text, so numbers that no page is waiting for get none.
RouteResponse serve_text_reply(PageAnswers& answers, const Form& form) {
  std::vector<WaitingPage> pages = answers.waiting_for(*find_provider("sms"), form.at("From"));
  if (pages.empty()) return twiml_response("Message", "");
  const auto code = read_text_reply(form.at("Body"));
  if (!code) return twiml_response("Message", "Not acknowledged. Reply ACK to acknowledge.");
  const bool any_texted =
      std::ranges::any_of(pages, [](const WaitingPage& one) { return !one.external_id.empty(); });
  std::erase_if(pages, [&](const WaitingPage& one) {
    if (code->empty()) return any_texted && one.external_id.empty();
    return *code != one.code && *code != one.external_id;
  });
  if (pages.empty()) {
    return twiml_response("Message",
                          "No page with that number is waiting, but another is. Reply ACK.");
  }
  for (const WaitingPage& one : pages) {
    if (!answers.acknowledge(one)) return error_response(503, kAcknowledgementFailed);
  }
  return twiml_response("Message", "Acknowledged.");
}

// A text that Twilio has accepted can still be refused by the carrier.
RouteResponse serve_delivery_report(PageAnswers& answers, const Form& query, const Form& form) {
  const std::string status(form.has("CallStatus") ? form.at("CallStatus")
                                                  : form.at("MessageStatus"));
  constexpr std::array kFailures{"busy", "failed", "no-answer", "undelivered"};
  if (std::ranges::count(kFailures, status) > 0) {
    const std::string code(form.at("ErrorCode"));
    answers.report_failure(query.at("t"), std::string(query.at("route")),
                           "Twilio reported " + status + (is_name(code) ? ", error " + code : ""));
  }
  return twiml_response("", "");
}

RouteResponse serve_twilio(const AppSettings& app, const RouteRequest& request,
                           PageAnswers& answers) {
  const ProviderSettings& twilio = app.of<PagingSettings>().section(twilio_section()->key);
  if (twilio.url.empty()) return error_response(404, "Twilio is not configured");
  const auto form = Form::parse(request.body);
  if (!form) return error_response(400, "invalid form: " + form.error().message);
  if (!has_twilio_signature(twilio.secret, public_base_url(app) + std::string(request.target),
                            *form, request.headers.at(0))) {
    return error_response(403,
                          "the signature does not match; check paging.public_url and "
                          "paging.twilio.auth_token_file");
  }
  if (request.route.path == kTextReplyPath) return serve_text_reply(answers, *form);
  const std::string_view token = request.query.at("t");
  if (!answers.is_valid(token)) return twiml_response("Say", "This page is too old.");
  if (request.route.path == kDeliveryReportPath)
    return serve_delivery_report(answers, request.query, *form);
  if (form->at("Digits") != "1") return twiml_response("Say", "The page was not acknowledged.");
  const auto answer = answers.acknowledge(token);
  return answer ? twiml_response("Say", *answer) : error_response(503, kAcknowledgementFailed);
}

Route twilio_route(std::string_view path, std::string_view description,
                   std::size_t body_bytes_max = kSmallBodyBytesMax) {
  return {"POST", path, Access::kPublic, description, body_bytes_max, kTwilioHeaders};
}

}  // namespace

Provider sms_provider() {
  return {
      .name = "sms",
      .read_address = read_phone_number,
      .is_personal = [](std::string_view) { return true; },
      .sign_in_method = "sms",
      .section = twilio_section(),
      .send = send_request<text_request, read_text_result>,
      .cap = [](const ProviderSettings& settings) { return kTextsMax.in(settings); },
      .rings = true,
      .routes = {twilio_route(kTextReplyPath, "Receive a text from Twilio", kTwilioBodyBytesMax),
                 twilio_route(kDeliveryReportPath, "Receive a delivery report from Twilio")},
      .serve = serve_twilio};
}

Provider voice_provider() {
  return {.name = "voice",
          .read_address = read_phone_number,
          .sign_in_provider = "sms",
          .section = twilio_section(),
          .send = send_request<call_request>,
          .cap = [](const ProviderSettings& settings) { return kCallsMax.in(settings); },
          .rings = true,
          .routes = {twilio_route(kKeyPressPath, "Receive a key press from Twilio")},
          .serve = serve_twilio};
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
