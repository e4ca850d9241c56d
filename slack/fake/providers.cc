#include "slack/fake/providers.h"

#include <openssl/hmac.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <regex>

#include "crdt/base/check.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"
#include "slack/base/text/html.h"
#include "slack/base/text/utf8.h"

namespace slack::fake {
namespace {

using nlohmann::json;

constexpr std::size_t kLongChatIdDigits = 12;

HttpResult reply_with(int status, const json& body) { return {status, {}, {}, body.dump()}; }

json form_fields(const std::string& body) {
  json fields = json::object();
  const Form form = Form::parse(body).value();
  for (const auto& field : form.fields()) fields[std::string(field.name)] = field.value;
  return fields;
}

std::string body_of_mail(const std::string& mail) {
  std::string body = mail.substr(mail.find("\r\n\r\n"));
  std::erase_if(body, [](char c) { return c == '\r' || c == '\n'; });
  return from_base64(body);
}

bool longer_than(const json& fields, const char* name, std::size_t chars) {
  return utf8_length(fields.value(name, "")) > chars;
}

HttpResult serve_ntfy(ProviderRequest& request) {
  request.fields = json::parse(request.call.body);
  request.channel = "ntfy";
  request.to = request.fields["topic"];
  const bool fits = request.fields.value("message", "").size() < 4096 &&
                    request.call.body.size() < 8192 && request.fields["actions"].size() <= 3;
  return {fits ? 200 : 400};
}

// The numbers are those of Twilio's test credentials.
HttpResult serve_twilio(ProviderRequest& request) {
  const json& fields = request.fields = form_fields(request.call.body);
  const bool text = request.call.url.ends_with("/2010-04-01/Accounts/AC1/Messages.json");
  request.channel = text ? "sms" : "voice";
  request.to = fields["To"];
  const auto has_login = [&](const char* login) {
    const std::pair<std::string, std::string> header{"Authorization", "Basic " + to_base64(login)};
    return std::ranges::contains(request.call.headers, header);
  };
  const auto refuse = [](int status, int code, const std::string& message) {
    return reply_with(status,
                      {{"code", code},
                       {"message", message},
                       {"more_info", "https://www.twilio.com/docs/errors/" + std::to_string(code)},
                       {"status", status}});
  };
  if (has_login("AC1:trial-token"))
    return refuse(400, 572006,
                  "Invalid template name. Trial accounts can only use predefined SMS templates.");
  if (!has_login("AC1:twilio-token") && !has_login("SK1:key-secret"))
    return refuse(401, 20003, "Authenticate");
  if (!text && !request.call.url.ends_with("/2010-04-01/Accounts/AC1/Calls.json")) return {404};
  static const std::regex kUnreachable("://(localhost|[^/]*_)");
  if (const std::string url = fields.value("StatusCallback", "");
      std::regex_search(url, kUnreachable))
    return refuse(400, 21609, "The 'StatusCallback' URL " + url + " is not a valid URL.");
  if (fields.value("From", "") == "+15005550007")
    return refuse(400, 21606,
                  "The 'From' phone number provided is not a valid message-capable Twilio phone "
                  "number for this destination.");
  if (request.to == "+15005550004")
    return refuse(400, 21610, "Attempt to send to unsubscribed recipient");
  if (request.to == "+15005550009")
    return refuse(400, 21614, "'To' number " + request.to + " is not a valid mobile number");
  const bool has_sender =
      fields.contains("From") || (text && fields.contains("MessagingServiceSid"));
  const bool valid = has_sender && fields.contains(text ? "Body" : "Twiml") &&
                     !longer_than(fields, "Body", 1600) && !longer_than(fields, "Twiml", 4000);
  return reply_with(valid ? 201 : 400, {{"status", "queued"}});
}

HttpResult serve_pagerduty(ProviderRequest& request) {
  const json& fields = request.fields = json::parse(request.call.body);
  const bool triggers = fields["event_action"] == "trigger";
  request.channel = triggers ? "pagerduty" : "withdrawal";
  if (triggers) request.to = fields["routing_key"].get<std::string>().substr(0, 1);
  const json payload = fields.value("payload", json::object());
  const std::set<std::string> severities{"critical", "error", "warning", "info"};
  const bool complete =
      triggers
          ? !payload.value("summary", "").empty() && !longer_than(payload, "summary", 1024) &&
                payload.contains("source") && severities.contains(payload.value("severity", ""))
          : fields["event_action"] == "resolve" && fields.contains("dedup_key");
  if (fields.value("routing_key", "").size() != 32) return {400, {}, {}, "Invalid routing key"};
  if (!complete || longer_than(fields, "dedup_key", 255))
    return reply_with(400, {{"status", "invalid event"}, {"message", "Event object is invalid"}});
  return {202, {}, {}, json{{"status", "success"}, {"dedup_key", fields["dedup_key"]}}.dump()};
}

// Of the chats with short ids, only 1001 has started the bot.
HttpResult serve_telegram(ProviderRequest& request) {
  json& fields = request.fields = json::parse(request.call.body);
  const auto refuse = [](int status, const char* description) {
    return reply_with(status,
                      {{"ok", false}, {"error_code", status}, {"description", description}});
  };
  const bool registers = request.call.url.ends_with("/setWebhook");
  request.channel = registers ? "registration" : "telegram";
  if (!request.call.url.starts_with("https://telegram.test/bot7:bot-token/"))
    return refuse(401, "Unauthorized");
  if (registers) {
    if (!fields.value("url", "").starts_with("https://"))
      return refuse(400, "Bad Request: bad webhook: An HTTPS URL must be provided for webhook");
    if (std::regex_search(fields.value("url", ""), std::regex(R"(:(?!(80|88|443|8443)/)\d+/)")))
      return refuse(
          400, "Bad Request: bad webhook: Webhook can be set up only on ports 80, 88, 443 or 8443");
    if (!std::regex_match(fields.value("secret_token", ""), std::regex(R"([\w-]{0,256})")))
      return refuse(400, "Bad Request: secret token contains unallowed characters");
    return reply_with(200, {{"ok", true}, {"result", true}});
  }
  request.to = fields["chat_id"];
  if (request.to.size() < kLongChatIdDigits && request.to != "1001")
    return refuse(400, "Bad Request: chat not found");
  if (longer_than(fields, "text", 4096)) return refuse(400, "Bad Request: message is too long");
  const json::json_pointer data("/reply_markup/inline_keyboard/0/0/callback_data");
  if (fields.value(data, "").size() > 64) return refuse(400, "Bad Request: BUTTON_DATA_INVALID");
  return reply_with(200, {{"ok", true}, {"result", {{"message_id", 1}}}});
}

// The address is "https://rooms.test/KIND/NAME". The room "gone" has been deleted.
HttpResult serve_room(ProviderRequest& request) {
  static const std::regex kRoom(R"(rooms\.test/(\w+)/([\w-]+))");
  std::smatch parts;
  std::regex_search(request.call.url, parts, kRoom);
  const json& fields = request.fields = json::parse(request.call.body);
  request.channel = parts.str(1);
  request.to = parts.str(2);
  if (request.to == "gone") return {404};
  const std::size_t bytes = request.call.body.size();
  if (request.channel == "discord")
    return {fields.contains("content") && !longer_than(fields, "content", 2000) ? 200 : 400};
  if (request.channel == "mattermost") return {fields.contains("text") ? 200 : 400};
  if (request.channel == "google_chat")
    return {(fields.contains("text") || fields.contains("cardsV2")) && bytes <= 32'000 ? 200 : 400};
  const bool has_card = fields.value("/attachments/0/contentType"_json_pointer, "") ==
                        "application/vnd.microsoft.card.adaptive";
  return {fields.value("type", "") == "message" && has_card && bytes <= 28'000 ? 202 : 400};
}

}  // namespace

oncall::PagingSettings fake_provider_settings() {
  return {"https://page.test",
          {{"ntfy", {.url = "https://ntfy.test"}},
           {"pushover", {.url = "https://pushover.test", .secret = "pushover-token"}},
           {"email", {.url = "smtp://mail.test", .from = "muster@example.com"}},
           {"twilio", {"https://twilio.test", "AC1", "twilio-token", "+15005550006"}},
           {"webhook", {.url = "https://hook.test/page"}},
           {"pagerduty",
            {.url = "https://pagerduty.test/v2/enqueue",
             .secrets = {{"shop", std::string(32, 'a')}}}}}};
}

std::string acknowledgement_link_in(const std::string& text) {
  static const RE2 kLink(R"((/paging/ack\?t=[\w-]+(?:&peer=[\w.%-]+)?))");
  std::string found;
  RE2::PartialMatch(text, kLink, &found);
  return found;
}

std::string ProviderRequest::text() const {
  if (call.mail) {
    const std::string& mail = call.body;
    const std::size_t subject = mail.find("Subject: ") + 9;
    return mail.substr(subject, mail.find("\r\nMessage-ID") - subject) + '\n' + body_of_mail(mail);
  }
  for (const nlohmann::json* part : {&fields, &child(fields, "data")}) {
    if (part->contains("title")) return string_at(*part, "title") + '\n' + fields.dump();
  }
  return fields.contains("Body") ? string_at(fields, "Body") : fields.dump();
}

std::string ProviderRequest::title() const {
  static const RE2 kSpoken(R"(This is Muster\. (.*?)\.(?: Press 1 to acknowledge\.)?</Say>)");
  std::string all = call.mail ? body_of_mail(call.body) : string_at(fields, "title");
  if (RE2::PartialMatch(string_at(fields, "Twiml"), kSpoken, &all)) return decode_entities(all);
  for (const char* path : {"/Body", "/text", "/data/title", "/payload/summary"}) {
    if (const json::json_pointer at(path); all.empty() && fields.contains(at)) all = fields.at(at);
  }
  constexpr std::string_view kSender = "Muster: ";
  if ((channel == "sms" || channel == "gateway") && all.starts_with(kSender))
    all.erase(0, kSender.size());
  return all.substr(0, all.find_first_of("\r\n"));
}

ProviderRequest::Volume ProviderRequest::volume() const {
  const auto rings_if = [](bool is_urgent) { return is_urgent ? Volume::kRing : Volume::kQuiet; };
  if (channel == "ntfy") return rings_if(number_at(fields, "priority") == 5);
  if (channel == "pushover") return rings_if(string_at(fields, "priority") == "2");
  if (channel == "webhook") return rings_if(true_at(fields.at("data"), "urgent"));
  if (channel == "pagerduty") return rings_if(fields.at("payload").at("severity") != "warning");
  if (call.mail) return rings_if(call.body.contains("Importance: high"));
  return Volume::kUnknown;
}

std::string ProviderRequest::link() const {
  std::string found = acknowledgement_link_in(fields.dump());
  CHECK(!found.empty());
  return found;
}

TwilioCallback twilio_callback(const std::string& target,
                               const std::map<std::string, std::string>& form,
                               const std::string& auth_token) {
  std::string body;
  std::string text = "https://page.test" + target;
  for (const auto& [name, value] : form) {
    text += name + value;
    body += form_encode(name, value) + '&';
  }
  const std::vector<unsigned char> bytes(text.begin(), text.end());
  std::array<unsigned char, 20> digest{};
  HMAC(EVP_sha1(), auth_token.data(), static_cast<int>(auth_token.size()), bytes.data(),
       bytes.size(), digest.data(), nullptr);
  return {std::move(body), to_base64(std::string(digest.begin(), digest.end()))};
}

HttpResult FakeProviders::serve_pushover(ProviderRequest& request) {
  static const std::regex kCancellation(R"(/cancel_by_tag/(\w+)\.json)");
  static const std::regex kReceipt(R"(/receipts/(\w+)\.json\?token=pushover-token)");
  std::smatch found;
  const std::string& url = request.call.url;
  if (std::regex_search(url, found, kCancellation)) {
    request.channel = "withdrawal";
    std::erase_if(ringing, [&](const auto& push) {
      return (',' + push.second + ',').contains(',' + found.str(1) + ',');
    });
    return reply_with(200, {{"status", 1}});
  }
  if (std::regex_search(url, found, kReceipt)) {
    request.channel = "receipt";
    return reply_with(200, {{"status", 1}, {"acknowledged", acknowledged.count(found.str(1))}});
  }
  const json& fields = request.fields = form_fields(request.call.body);
  request.channel = "pushover";
  request.to = fields["user"];
  if (fields["token"] != "pushover-token")
    return reply_with(
        400, {{"token", "invalid"}, {"errors", {"application token is invalid"}}, {"status", 0}});
  if (request.to == "unknown")
    return reply_with(
        400, {{"user", "invalid"},
              {"errors", {"user identifier is not a valid user, group, or subscribed user key"}},
              {"status", 0}});
  if (request.to == "nodevice")
    return reply_with(200, {{"info", "no active devices to send to"}, {"status", 1}});
  const bool repeats = fields["priority"] == "2";
  const bool valid = !fields.value("message", "").empty() &&
                     !longer_than(fields, "message", 1024) && !longer_than(fields, "title", 250) &&
                     !longer_than(fields, "url", 512) &&
                     (!repeats || (std::stoi(fields.value("retry", "0")) >= 30 &&
                                   std::stoi(fields.value("expire", "99999")) <= 10'800));
  if (!valid) return reply_with(400, {{"status", 0}});
  if (!repeats) return reply_with(200, {{"status", 1}});
  const std::string receipt = 'r' + std::to_string(++receipts_);
  ringing[receipt] = fields.value("tags", "");
  return reply_with(200, {{"status", 1}, {"receipt", receipt}});
}

HttpResult FakeProviders::serve(ProviderRequest& request) {
  const HttpCall& call = request.call;
  if (call.method == "OPTIONS") return {call.mail ? 250 : 405};
  if (call.url.ends_with("/clear")) {
    request.channel = "withdrawal";
    return {200};
  }
  if (call.url == "https://ntfy.test/") return serve_ntfy(request);
  if (call.url.starts_with("https://pushover.test/1/")) return serve_pushover(request);
  if (call.url.starts_with("https://twilio.test/")) return serve_twilio(request);
  if (call.url.starts_with("https://telegram.test/")) return serve_telegram(request);
  if (call.url.starts_with("https://rooms.test/")) return serve_room(request);
  if (call.url == "https://pagerduty.test/v2/enqueue") return serve_pagerduty(request);
  if (call.url.starts_with("https://gateway.test/")) {
    request.channel = "gateway";
    request.fields = parse_json(call.body).value_or(nullptr);
    request.to = string_at(request.fields, "to");
    return {.status = 202, .body = "0: Accepted for delivery"};
  }
  if (call.url.starts_with("https://monitor.test/")) {
    request.channel = "heartbeat";
    return {200};
  }
  if (call.mail) {
    request.channel = "email";
    request.to = call.mail->to;
    return {250};
  }
  request.fields = json::parse(call.body);
  request.channel = request.fields["data"].contains("event") ? "event" : "webhook";
  request.to = string_at(request.fields["data"], "person");
  return {204};
}

}  // namespace slack::fake
