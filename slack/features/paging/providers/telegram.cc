#include "slack/features/paging/providers/telegram.h"

#include <openssl/crypto.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/sha256.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

constexpr std::string_view kTelegramSection = "telegram";
constexpr std::string_view kTelegramUpdatePath = "/paging/telegram";
constexpr std::array<std::string_view, 1> kTelegramHeaders{"X-Telegram-Bot-Api-Secret-Token"};
constexpr std::size_t kTelegramBodyBytesMax = 256 << 10;  // A refused update would be repeated.
constexpr std::size_t kTelegramAnswerBytesMax = 200;

// A group's id is negative. Its members could all use a link that signs in.
std::string read_chat_id(const ValueReader& value) {
  const std::string id =
      value.json().is_number_integer() ? value.json().dump() : std::string(trim(value.text(1, 20)));
  if (crdt::parse_integer<std::int64_t>(id).value_or(0) <= 0)
    value.fail("expected the number that the bot answers to /start, not a user name or a group");
  return id;
}

crdt::Result<void> check_telegram_token(const std::string& token) {
  if (consists_of(token, ":-_") && token.contains(':')) return {};
  return crdt::Error("expected the token from BotFather, such as 123:ABC");
}

HttpCall telegram_method(const ProviderSettings& settings, std::string_view method,
                         const nlohmann::json& arguments) {
  return {.url = settings.url + "/bot" + settings.secret + '/' + std::string(method),
          .body = json_text(arguments)};
}

// Telegram posts only to HTTPS.
bool takes_updates(const std::string& base_url) { return base_url.starts_with("https://"); }

// All peers derive the same one.
std::string update_secret(const ProviderSettings& settings) {
  return to_base64url(hmac_sha256(settings.secret, "updates"));
}

std::optional<HttpCall> telegram_registration(const AppSettings& app, const std::string& base_url) {
  const ProviderSettings& settings = app.of<PagingSettings>().section(kTelegramSection);
  if (settings.url.empty() || !takes_updates(base_url)) return std::nullopt;
  return telegram_method(
      settings, "setWebhook",
      {{"url", base_url + std::string(kTelegramUpdatePath)},
       {"secret_token", update_secret(settings)},
       {"allowed_updates", nlohmann::json::array({"message", "callback_query"})}});
}

// Without a parse mode, the text stays text. A button has room for 64 bytes, but a press brings the
// message with it, so the token is read from the link at its end.
template <bool kIsRegistered>
HttpCall telegram_message(const Outgoing& outgoing) {
  const auto& [notification, settings, app, now] = outgoing;
  std::string links;
  for (const Notification::Link& link : notification.actions()) {
    if (links.size() <= kPushUrlCharsMax) links.append("\n\n").append(link.url);
  }
  nlohmann::json message{{"chat_id", notification.contact.address},
                         {"text", cut_to_bytes(notification.title, kPushTitleBytesMax) + "\n\n" +
                                      cut_to_bytes(notification.text, kPushTextBytesMax) + links},
                         {"link_preview_options", {{"is_disabled", true}}}};
  if (notification.is_notice() && !notification.is_urgent) message["disable_notification"] = true;
  // A press goes to the bot's one address. Only the link leads to a peer that is cut off.
  if (kIsRegistered && notification.can_acknowledge() && takes_updates(notification.base_url) &&
      notification.peer.empty()) {
    message["reply_markup"]["inline_keyboard"][0][0] = {{"text", notification.action_label()},
                                                        {"callback_data", "ack"}};
  }
  return telegram_method(settings, "sendMessage", message);
}

SendResult read_telegram_result(const Notification& notification, const HttpResult& response) {
  const nlohmann::json body = parse_json(response.body).value_or(nullptr);
  const std::string description = string_at(body, "description");
  const std::string status = "HTTP " + std::to_string(response.status);
  if (description.starts_with("Forbidden") || description.ends_with("chat not found"))
    return SendResult::bad_address(status + ", the person has not started the bot, or blocked it");
  if (response.status == 404)
    return SendResult::bad_account(status + ", the credentials were refused");
  SendResult result = read_http_status(notification, response);
  if (const auto seconds = number_at(child(body, "parameters"), "retry_after"))
    result.retry_after = std::chrono::seconds(std::clamp<std::int64_t>(*seconds, 0, 86'400));
  return result;
}

void send_by_telegram(FeatureContext& context, const Notification& notification,
                      OnSendResult on_result) {
  const auto outbox = context.copy_of(notification.contact.provider->outbox_key());
  const bool is_refused = outbox && outbox->winner(kUnregisteredPath) != nullptr;
  const auto send = is_refused ? send_request<telegram_message<false>, read_telegram_result>
                               : send_request<telegram_message<true>, read_telegram_result>;
  send(context, notification, std::move(on_result));
}

// Telegram runs the method that a response names.
RouteResponse serve_button_press(const nlohmann::json& press, PageAnswers& answers) {
  constexpr std::string_view kTokenMark = "?t=";
  const nlohmann::json& message = child(press, "message");
  const std::string text = string_at(message, "text");
  const std::size_t mark = text.rfind(kTokenMark);
  const std::string token = mark == text.npos ? "" : text.substr(mark + kTokenMark.size());
  std::string reply = "This page is too old. Open the console.";
  if (answers.is_valid(token)) {
    const auto answer = answers.acknowledge(token);
    if (!answer) return error_response(503, kAcknowledgementFailed);
    reply = *answer;
  }
  return json_response({{"method", "answerCallbackQuery"},
                        {"callback_query_id", string_at(press, "id")},
                        {"text", cut_to_bytes(reply, kTelegramAnswerBytesMax)},
                        {"show_alert", true}});
}

RouteResponse serve_telegram(const AppSettings& app, const RouteRequest& request,
                             PageAnswers& answers) {
  const ProviderSettings& settings = app.of<PagingSettings>().section(kTelegramSection);
  if (settings.url.empty()) return error_response(404, "Telegram is not configured");
  const std::string expected = update_secret(settings);
  const std::string_view given = request.headers.at(0);
  if (given.size() != expected.size() ||
      CRYPTO_memcmp(given.data(), expected.data(), given.size()) != 0) {
    return error_response(403, "the secret does not match; check paging.telegram.token_file");
  }
  const nlohmann::json update = parse_json(request.body).value_or(nullptr);
  if (const nlohmann::json* press = member(update, "callback_query"))
    return serve_button_press(*press, answers);
  const nlohmann::json& message = child(update, "message");
  const std::int64_t chat = number_at(child(message, "chat"), "id").value_or(0);
  if (chat <= 0) return json_response(nlohmann::json::object());
  return json_response(
      {{"method", "sendMessage"},
       {"chat_id", chat},
       {"text", string_at(message, "text").starts_with("/start")
                    ? "To be paged here, add this number as a Telegram contact in Muster: " +
                          std::to_string(chat)
                    : "That acknowledges nothing. Press Acknowledge below the page."}});
}

std::vector<Route> telegram_routes(const Provider::Bind& bind) {
  return {{"POST", kTelegramUpdatePath, Access::kPublic, "Receive an update from Telegram",
           bind(serve_telegram), any_parameters(), kTelegramBodyBytesMax, kTelegramHeaders}};
}

}  // namespace

Provider telegram_provider() {
  using namespace setting;
  static const ConfigSection kSection = provider_section(
      kTelegramSection,
      {web_url({&ProviderSettings::url, "https://api.telegram.org"}, kShared | kBaseUrl),
       flag("allow_http", {}, kShared),
       secret("token", &ProviderSettings::secret, kShared | kRequired, {check_telegram_token})});
  return {.name = "telegram",
          .read_address = read_chat_id,
          .is_personal = [](std::string_view) { return true; },
          .section = &kSection,
          .send = send_by_telegram,
          .limits_each_address = true,
          .routes = telegram_routes,
          .registration = telegram_registration};
}

}  // namespace slack::paging
