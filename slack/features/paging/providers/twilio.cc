#include "slack/features/paging/providers/twilio.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/paging/providers/phone_number.h"
#include "slack/features/paging/providers/readers.h"
#include "slack/features/paging/providers/sms_gateway.h"
#include "slack/features/paging/providers/twilio_callbacks.h"

namespace slack::paging {
namespace {

constexpr std::size_t kTextTitleBytesMax = 160;
constexpr std::size_t kTextLinkCharsMax = 400;  // A large bundle's link would cost ten segments.
constexpr std::size_t kSpokenTitleBytesMax = 200;
constexpr std::int64_t kCallbackRefusedCode = 21609;
// These refusals are about the account or its sender, which an operator can correct.
constexpr std::int64_t kSenderRefusedCodes[] = {21210, 21212, 21606, 30002, 572006};
// With these, no peer can reach the number.
constexpr std::int64_t kNumberRefusedCodes[] = {21211, 21215, 21219, 21408,
                                                21608, 21610, 21614, 21659};

// --- Settings ---

// A setting in ProviderSettings::more.
struct TwilioCap {
  const char* key;
  std::size_t standard;

  [[nodiscard]] std::size_t in(const ProviderSettings& settings) const {
    return crdt::parse_integer<std::size_t>(settings.at(key)).value_or(standard);
  }
};

constexpr TwilioCap kTextsMax{"max_texts", 5};
constexpr TwilioCap kCallsMax{"max_calls", 3};
constexpr const char* kApiKeySid = "api_key_sid";
constexpr const char* kMessagingServiceSid = "messaging_service_sid";
constexpr const char* kTextSender = "sms_from";
constexpr std::size_t kTextSenderCharsMax = 16;

void check_twilio_sid(ValueReader& section, const char* key, const std::string& sid,
                      std::string_view prefix, bool is_required = false) {
  if ((is_required || !sid.empty()) && !(is_name(sid) && sid.starts_with(prefix)))
    section.fail(key, "expected a SID that starts with " + std::string(prefix));
}

// `secret` is the auth token, with which Twilio signs its requests. An API key replaces it only in
// Muster's requests.
void load_twilio(ValueReader& section, ConfigServices&, ProviderSettings& twilio) {
  check_twilio_sid(section, "account_sid", twilio.user, "AC", true);
  check_twilio_sid(section, kApiKeySid, twilio.at(kApiKeySid), "SK");
  check_twilio_sid(section, kMessagingServiceSid, twilio.at(kMessagingServiceSid), "MG");
  const std::string sender = twilio.at(kTextSender);
  if (!sender.empty() && (sender.size() > kTextSenderCharsMax || !consists_of(sender, " +-_&")))
    section.fail(kTextSender, "expected a number, a short code or a sender's name");
  const bool can_text = !sender.empty() || !twilio.at(kMessagingServiceSid).empty();
  if (section.has("from") || !can_text) twilio.from = load_sender(section, read_phone_number);
}

bool has_twilio_key(const SettingOwners& in) {
  return !in.of<ProviderSettings>().at(kApiKeySid).empty();
}
bool lacks_twilio_key(const SettingOwners& in) { return !has_twilio_key(in); }

const ConfigSection* twilio_section() {
  using namespace setting;
  static const ConfigSection kSection = provider_section(
      kTwilioSection,
      {web_url({&ProviderSettings::url, "https://api.twilio.com"}, kShared | kBaseUrl),
       flag("allow_http", {}, kShared), text("account_sid", &ProviderSettings::user, kShared),
       text("from", &ProviderSettings::from, kShared | kByHand),
       secret("auth_token", &ProviderSettings::secret, kShared, {.is_required = lacks_twilio_key}),
       provider_text(kApiKeySid, kShared),
       secret("api_key_secret", provider_secret(kApiKeySid), kShared | kMayBeMissing,
              {check_secret_word, has_twilio_key}),
       provider_text(kMessagingServiceSid, kShared), provider_text(kTextSender, kShared),
       provider_number(kTextsMax.key, kTextsMax.standard, 1, 100, kShared),
       provider_number(kCallsMax.key, kCallsMax.standard, 1, 100, kShared)},
      if_present(load_twilio));
  return &kSection;
}

// --- Sending ---

// Twilio refuses a message whose callback it could not reach. Without the auth token, Muster could
// not tell its requests from forged ones.
bool takes_callbacks(const Outgoing& outgoing) {
  return !outgoing.notification.is_notice() && !outgoing.settings.secret.empty() &&
         (!outgoing.app.of<PagingSettings>().public_url.empty() ||
          outgoing.notification.base_url.starts_with("https://"));
}

std::string text_body(const Notification& notification, bool callbacks) {
  std::string body = "Muster: " + cut_to_bytes(notification.title, kTextTitleBytesMax);
  if (notification.is_only_sign_in()) return body + '\n' + notification.link(kSignInPath);
  const std::string link = notification.action_url(kTextLinkCharsMax);
  const bool has_link = link.size() <= kTextLinkCharsMax;
  // A reply goes to the peers that the proxy prefers.
  if (callbacks && (!has_link || cut_off_mark_of(notification.title).empty()))
    body += "\nReply ACK " + notification.code + " to acknowledge.";
  return has_link ? body + '\n' + link : body;
}

// Voicemail also answers a call, so only a key acknowledges.
std::string call_script(const Notification& notification, bool callbacks) {
  const std::string speech =
      "This is Muster. " + cut_to_bytes(notification.title, kSpokenTitleBytesMax) + '.';
  return twiml_to_say(speech, callbacks ? notification.callback(kKeyPressPath) : "");
}

using TwilioFields = std::vector<std::pair<std::string_view, std::string>>;

HttpCall twilio_call(const Outgoing& outgoing, std::string_view resource, bool callbacks,
                     TwilioFields fields) {
  const auto& [notification, twilio, app, now] = outgoing;
  fields.emplace_back("To", notification.contact.address);
  fields.emplace_back("StatusCallback",
                      callbacks ? notification.callback(kDeliveryReportPath) : "");
  HttpCall call =
      form_call(twilio.url + "/2010-04-01/Accounts/" + twilio.user + std::string(resource), fields);
  const auto key = twilio.secrets.find(kApiKeySid);
  const bool has_key = key != twilio.secrets.end() && !twilio.at(kApiKeySid).empty();
  call.headers.emplace_back("Authorization",
                            "Basic " + to_base64(has_key ? twilio.at(kApiKeySid) + ':' + key->second
                                                         : twilio.user + ':' + twilio.secret));
  return call;
}

HttpCall text_request(const Outgoing& outgoing, bool callbacks) {
  const ProviderSettings& twilio = outgoing.settings;
  const std::string service = twilio.at(kMessagingServiceSid);
  std::string sender = twilio.at(kTextSender);
  if (sender.empty() && service.empty()) sender = twilio.from;
  // A sender's name cannot be replied to.
  const bool takes_replies = callbacks && std::ranges::none_of(sender, is_letter);
  return twilio_call(outgoing, "/Messages.json", callbacks,
                     {{"From", sender},
                      {"MessagingServiceSid", service},
                      {"Body", text_body(outgoing.notification, takes_replies)},
                      {"SmartEncoded", "true"},     // One curly quote would double the segments.
                      {"ValidityPeriod", "900"}});  // By default, a text can arrive ten hours late.
}

HttpCall call_request(const Outgoing& outgoing, bool callbacks) {
  return twilio_call(
      outgoing, "/Calls.json", callbacks,
      {{"From", outgoing.settings.from}, {"Twiml", call_script(outgoing.notification, callbacks)}});
}

std::int64_t twilio_code_in(const HttpResult& response) {
  return number_at(parse_json(response.body).value_or(nullptr), "code").value_or(0);
}

SendResult read_twilio_result(const Notification& notification, const HttpResult& response) {
  SendResult result = read_http_status(notification, response);
  if (result.error.empty()) return {.external_id = notification.code};
  if (!result.permanent) return result;
  const std::int64_t code = twilio_code_in(response);
  // A sender can be invalid for one country only, so the other messages do not pause.
  if (std::ranges::contains(kSenderRefusedCodes, code))
    return {.error = result.error, .retry_in = kRefusedRetryIn};
  result.is_final = std::ranges::contains(kNumberRefusedCodes, code);
  return result;
}

// A message that cannot be answered is better than none.
template <auto kWrite>
void send_by_twilio(FeatureContext& context, const Notification& notification, bool callbacks,
                    OnSendResult on_result) {
  request_delivery(
      context, notification, kWrite(outgoing_of(context, notification), callbacks),
      [&context, notification, callbacks,
       on_result = std::move(on_result)](const HttpResult& response) {
        if (callbacks && twilio_code_in(response) == kCallbackRefusedCode) {
          context.warn(
              "Twilio refuses paging.public_url (error 21609), so it reports neither answers nor "
              "deliveries; use a public host name without underscores");
          return send_by_twilio<kWrite>(context, notification, false, on_result);
        }
        SendResult result = read_response<read_twilio_result>(notification, response);
        result.awaits_report = callbacks && result.error.empty();
        on_result(result);
      });
}

template <auto kWrite>
void send_with_callbacks(FeatureContext& context, const Notification& notification,
                         OnSendResult on_result) {
  send_by_twilio<kWrite>(context, notification, takes_callbacks(outgoing_of(context, notification)),
                         std::move(on_result));
}

void send_text(FeatureContext& context, const Notification& notification, OnSendResult on_result) {
  const bool has_gateway =
      notification.contact.provider->section_in(context.settings()) == sms_gateway_section();
  (has_gateway ? send_by_gateway : send_with_callbacks<text_request>)(context, notification,
                                                                      std::move(on_result));
}

}  // namespace

Provider sms_provider() {
  return {.name = "sms",
          .read_address = read_phone_number,
          .is_personal = [](std::string_view) { return true; },
          .sign_in_method = "sms",
          .section = twilio_section(),
          .alternative = sms_gateway_section(),
          .send = send_text,
          .cap = [](const ProviderSettings& settings) { return kTextsMax.in(settings); },
          .rings = true,
          .rings_muted_phone = true,
          .routes = text_routes};
}

Provider voice_provider() {
  return {.name = "voice",
          .read_address = read_phone_number,
          .sign_in_provider = "sms",
          .section = twilio_section(),
          .knows_address = [](const ProviderSettings& twilio,
                              std::string_view) { return !twilio.from.empty(); },
          .send = send_with_callbacks<call_request>,
          .cap = [](const ProviderSettings& settings) { return kCallsMax.in(settings); },
          .rings = true,
          .rings_muted_phone = true,
          .takes_notices = false,
          .routes = call_routes};
}

}  // namespace slack::paging
