#include "slack/features/paging/providers/http.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/base/text/url.h"
#include "slack/base/text/utf8.h"

namespace slack::paging {
namespace {

constexpr std::chrono::seconds kRateLimitBackoff{30};

// Everyone in the team can read an error, so it must quote neither the address nor the page.
std::vector<std::string> secrets_of_message(const Outgoing& outgoing) {
  const auto& [notification, settings, app, now] = outgoing;
  const std::string& address = notification.contact.address;
  std::vector<std::string> secrets{settings.secret,
                                   address,
                                   address.substr(address.starts_with('+') ? 1 : 0),
                                   notification.token,
                                   notification.report_token,
                                   notification.title,
                                   notification.text};
  for (const auto& [name, secret] : settings.secrets) secrets.push_back(secret);
  return secrets;
}

}  // namespace

void request_delivery(FeatureContext& context, const Notification& notification, HttpCall call,
                      OnHttpResult on_result) {
  const std::string server(server_of_url(call.url));
  call.secrets = secrets_of_message(outgoing_of(context, notification));
  if (notification.subjects.empty() || !context.must_probe(server))
    return request_provider(context, std::move(call), std::move(on_result));
  HttpCall probe{.url = call.mail ? call.url : server + '/', .method = "OPTIONS"};
  if (call.mail) probe.mail.emplace().tls = call.mail->tls;
  request_provider(
      context, std::move(probe), [on_result = std::move(on_result)](const HttpResult& result) {
        on_result({.error = result.unsent ? result.error : std::string(kAwaitsOtherPeers)});
      });
}

std::string_view cut_off_mark_of(std::string_view title) {
  if (title.ends_with(kCutOffBeatMark)) return kCutOffBeatMark;
  return title.ends_with(kCutOffMark) ? kCutOffMark : "";
}

SendResult read_http_status(const Notification&, const HttpResult& result) {
  const int status = result.status;
  if (status / 100 == 2) return {};
  std::string error = "HTTP " + std::to_string(status);
  if (status == 401) return SendResult::bad_account(error + ", the credentials were refused");
  // It may be about one recipient only, so the others must not wait.
  if (status == 403)
    return {.error = error + ", the credentials were refused", .retry_in = kRefusedRetryIn};
  if (status == 429) {
    return {.error = error + ", the provider's rate limit was reached",
            .retry_after = result.retry_after,
            .backoff = kRateLimitBackoff};
  }
  if (status == 503) return {.error = error, .retry_after = result.retry_after};
  if (const auto code = number_at(parse_json(result.body).value_or(nullptr), "code"))
    error += ", error " + std::to_string(*code);
  return {error, status == 400 || status == 413 || status == 422};
}

std::string cut_to_bytes(std::string_view text, std::size_t bytes_max) {
  constexpr std::string_view kDots = "...";  // An ellipsis would halve the size of an SMS.
  std::string valid = to_valid_utf8(text);
  if (valid.size() <= bytes_max) return valid;
  std::size_t size = bytes_max - kDots.size();
  std::string_view mark = cut_off_mark_of(valid);
  if (2 * mark.size() > size) mark = kCutOffMark.size() < size ? kCutOffMark : "";
  size -= mark.size();
  while (size > 0 && (static_cast<unsigned char>(valid[size]) & 0xc0) == 0x80) --size;
  return valid.erase(size).append(kDots).append(mark);
}

HttpCall form_call(std::string url,
                   const std::vector<std::pair<std::string_view, std::string>>& fields) {
  return {.url = std::move(url),
          .body = encode_form(fields),
          .content_type = "application/x-www-form-urlencoded"};
}

}  // namespace slack::paging
