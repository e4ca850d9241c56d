#include "slack/features/paging/providers/twilio_callbacks.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/typed_text.h"

namespace slack::paging {
namespace {

constexpr std::string_view kTextReplyPath = "/paging/twilio/sms";
constexpr std::array<std::string_view, 1> kTwilioHeaders{"X-Twilio-Signature"};
constexpr std::size_t kTwilioBodyBytesMax = 32 << 10;  // A text of 1,600 characters, encoded.
constexpr std::string_view kTwimlStart = R"(<?xml version="1.0" encoding="UTF-8"?><Response>)";
constexpr std::string_view kTwimlType = "text/xml; charset=utf-8";
constexpr int kWrongKeysMax = 3;
constexpr std::string_view kHasStopped = "the person has replied STOP, and must reply START";

// A report of a delivery has only a code. These are the common ones.
constexpr std::pair<std::int64_t, std::string_view> kReportedErrors[] = {
    {21610, kHasStopped},
    {30002, "the account is suspended"},
    {30003, "the phone is unreachable"},
    {30005, "the number is unknown"},
    {30006, "it is a landline, or its carrier is unreachable"},
    {30007, "the carrier has filtered it"},
    {30032, "the toll-free number is not verified"},
    {30034, "the number is not registered for A2P 10DLC"},
};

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
  return {200, kTwimlType, document + "</Response>"};
}

struct TextReply {
  std::optional<std::string> code;  // Absent if the reply is not understood. It may be empty.
  bool escalates = false;
};

// Accepts "ack", "OK 1234", "1234", "escalate" and the like.
TextReply read_text_reply(std::string_view body) {
  std::string word;
  std::string code;
  for (const char c : to_lower(body.substr(0, 100))) {
    if (is_digit(c)) code += c;
    if (is_letter(c)) word += c;
  }
  constexpr std::array kWords{"a", "ack", "acked", "acknowledge", "acknowledged", "ok", "okay"};
  const bool meant = word.empty() ? !code.empty() : std::ranges::contains(kWords, word);
  const bool escalates = word == "escalate" || word == "esc";
  return {meant || escalates ? std::optional(code) : std::nullopt, escalates};
}

// Twilio itself answers these, and blocks texts from STOP until START.
bool serve_opt_out(PageAnswers& answers, const Provider& sms, const Form& form) {
  constexpr std::array kStopWords{"cancel", "end",  "optout",  "quit",
                                  "revoke", "stop", "stopall", "unsubscribe"};
  const std::string word = to_lower(trim(form.at("Body")));
  if (std::ranges::contains(kStopWords, word) || form.at("OptOutType") == "STOP") {
    answers.report(sms, form.at("From"), DeliveryState::kFailed, std::string(kHasStopped));
    return true;
  }
  if (word != "start" && word != "unstop" && form.at("OptOutType") != "START") return false;
  answers.report(sms, form.at("From"), DeliveryState::kDelivered, "");
  return true;
}

// Names the first page, and counts the others. REQUIRES at least one.
std::string waiting_titles(PageAnswers& answers, const std::vector<WaitingPage>& pages) {
  constexpr std::size_t kTitleBytesMax = 100;
  std::set<std::string> ids;
  for (const WaitingPage& one : pages) ids.insert(one.page);
  return '"' + cut_to_bytes(answers.title_of(pages.front()), kTitleBytesMax) + '"' +
         (ids.size() > 1 ? " and " + std::to_string(ids.size() - 1) + " more" : "");
}

// A reply can come long after its text. Without a code, it therefore answers only the pages that
// were sent to that number, and the response names them.
//
// Each response costs a text, so numbers that no page is waiting for get none.
RouteResponse serve_text_reply(const std::string&, PageAnswers& answers, const Form& /*query*/,
                               const Form& form) {
  const Provider& sms = *find_provider("sms");
  if (serve_opt_out(answers, sms, form)) return twiml_response("Message", "");
  const TextReply reply = read_text_reply(form.at("Body"));
  const std::optional<std::string>& code = reply.code;
  std::vector<WaitingPage> waiting = answers.waiting_for(sms, form.at("From"));
  if (waiting.empty()) {
    const bool is_test = code && answers.answer_test(sms, form.at("From"), *code);
    return twiml_response("Message", is_test ? kTestWorked : "");
  }
  std::vector<WaitingPage> answered;
  std::ranges::copy_if(waiting, std::back_inserter(answered), [&](const WaitingPage& one) {
    return code && (code->empty() ? one.was_sent : *code == one.code || *code == one.external_id);
  });
  if (reply.escalates && !answered.empty())
    return twiml_response("Message", answers.escalate(answered, form.at("MessageSid")));
  for (const WaitingPage& one : answered) {
    if (!answers.acknowledge(one)) return error_response(503, kAcknowledgementFailed);
    std::erase_if(waiting, [&](const WaitingPage& other) { return other.page == one.page; });
  }
  std::string text = answered.empty() ? "Not acknowledged."
                                      : "Acknowledged " + waiting_titles(answers, answered) + '.';
  if (!waiting.empty()) {
    text += " Still waiting: " + waiting_titles(answers, waiting) + ". Reply ACK " +
            waiting.front().code + " for that page.";
  }
  return twiml_response("Message", text);
}

// Voicemail also completes a call. A key press has been reported before, and counts for more.
RouteResponse serve_delivery_report(const std::string&, PageAnswers& answers, const Form& query,
                                    const Form& form) {
  const std::string status(form.has("CallStatus") ? form.at("CallStatus")
                                                  : form.at("MessageStatus"));
  std::string error = "Twilio reported " + status;
  if (status == "delivered") {
    answers.report(query, DeliveryState::kDelivered, "");
  } else if (status == "completed") {
    answers.report(query, DeliveryState::kUnanswered,
                   "the call ended without a key, perhaps in voicemail");
  } else if (status == "busy" || status == "no-answer") {
    answers.report(query, DeliveryState::kUnanswered, error);
  } else if (status == "failed" || status == "undelivered") {
    const auto code = crdt::parse_integer<std::int64_t>(form.at("ErrorCode"));
    if (code) error += ", error " + std::to_string(*code);
    for (const auto& [known, meaning] : kReportedErrors) {
      if (code == known) error.append(" (").append(meaning).append(")");
    }
    answers.report(query, DeliveryState::kFailed, error);
  }
  return twiml_response("", "");
}

RouteResponse serve_key_press(const std::string& base_url, PageAnswers& answers, const Form& query,
                              const Form& form) {
  if (form.at("Digits") == "1") {
    const auto answer = answers.acknowledge(query.at("t"));
    if (!answer) return error_response(503, kAcknowledgementFailed);
    answers.report(query, DeliveryState::kDelivered, "");
    return twiml_response("Say", *answer);
  }
  const int wrong_keys = 1 + crdt::parse_integer<std::uint8_t>(query.at("wrong")).value_or(0);
  if (wrong_keys >= kWrongKeysMax) return twiml_response("Say", "The page was not acknowledged.");
  std::string again = base_url + std::string(kKeyPressPath) + '?';
  for (const char* name : {"t", "route", "attempts"})
    again += form_encode(name, query.at(name)) + '&';
  if (!query.at("peer").empty()) again += form_encode("peer", query.at("peer")) + '&';
  return {200, kTwimlType,
          twiml_to_say("The page is not acknowledged yet.",
                       again + "wrong=" + std::to_string(wrong_keys))};
}

Provider::Handler from_twilio(decltype(&serve_key_press) serve, bool needs_ticket = true) {
  return [=](const AppSettings& app, const RouteRequest& request, PageAnswers& answers) {
    const ProviderSettings& twilio = app.of<PagingSettings>().section(kTwilioSection);
    if (twilio.url.empty()) return error_response(404, "Twilio is not configured");
    const auto form = Form::parse(request.body);
    if (!form) return error_response(400, "invalid form: " + form.error().message);
    // The signature covers the address, which may be that of any site.
    const std::array bases{public_base_url(app), crdt::concat("https://", request.host)};
    const auto base_url = std::ranges::find_if(bases, [&](const std::string& base) {
      return has_twilio_signature(twilio.secret, crdt::concat(base, request.target), *form,
                                  request.headers.at(0));
    });
    if (base_url == bases.end()) {
      return error_response(403,
                            "the signature does not match; check paging.public_url and "
                            "paging.twilio.auth_token_file");
    }
    if (needs_ticket && !answers.is_valid(request.query.at("t")))
      return twiml_response("Say", "This page is too old.");
    return serve(*base_url, answers, request.query, *form);
  };
}

}  // namespace

std::string twiml_to_say(std::string_view speech, std::string_view action) {
  const std::string say = R"(<Say loop="3">)" + escape_xml(speech) +
                          (action.empty() ? "</Say>" : " Press 1 to acknowledge.</Say>");
  if (action.empty()) return std::string(kTwimlStart) + say + "</Response>";
  return std::string(kTwimlStart) + R"(<Gather numDigits="1" method="POST" action=")" +
         escape_xml(action) + R"(">)" + say + "</Gather></Response>";
}

std::vector<Route> text_routes(const Provider::Bind& bind) {
  return {{"POST", kTextReplyPath, Access::kPublic, "Receive a text from Twilio",
           bind(from_twilio(serve_text_reply, /*needs_ticket=*/false)), any_parameters(),
           kTwilioBodyBytesMax, kTwilioHeaders},
          {"POST", kDeliveryReportPath, Access::kPublic, "Receive a delivery report from Twilio",
           bind(from_twilio(serve_delivery_report)), any_parameters({"t", "route", "attempts"}),
           kSmallBodyBytesMax, kTwilioHeaders}};
}

std::vector<Route> call_routes(const Provider::Bind& bind) {
  return {{"POST", kKeyPressPath, Access::kPublic, "Receive a key press from Twilio",
           bind(from_twilio(serve_key_press)),
           any_parameters({"t", "route", "attempts", "peer", "wrong"}), kSmallBodyBytesMax,
           kTwilioHeaders}};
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
