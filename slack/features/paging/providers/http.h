// What the providers that take HTTP requests have in common.
#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/scope.h"
#include "slack/runtime/feature/refusal.h"

namespace slack::paging {

// Sends a request with the timeout after which a peer hands over to the next one.
inline void request_provider(FeatureContext& context, HttpCall call, OnHttpResult on_result) {
  call.timeout = std::chrono::seconds(8);
  context.request(std::move(call), std::move(on_result));
}

// The same for a message. While FeatureContext::must_probe(), a page only tries the server.
void request_delivery(FeatureContext& context, const Notification& notification, HttpCall call,
                      OnHttpResult on_result);

// One of these ends the title of a page from a peer that is cut off.
inline constexpr std::string_view kCutOffMark = " (Muster peer cut off)";
inline constexpr std::string_view kCutOffBeatMark =
    " (Muster peer cut off; beats may be reaching the other peers)";

// Returns the mark with which the title ends, or "".
[[nodiscard]] std::string_view cut_off_mark_of(std::string_view title);

// Pushover's limits, which the other providers exceed.
inline constexpr std::size_t kPushTitleBytesMax = 250;
inline constexpr std::size_t kPushTextBytesMax = 1'024;
inline constexpr std::size_t kPushUrlCharsMax = 512;

// For a refusal that may be about one recipient only. See SendResult::retry_in.
inline constexpr std::chrono::seconds kRefusedRetryIn{120};

// What a provider needs to write a request.
struct Outgoing {
  const Notification& notification;
  const ProviderSettings& settings;
  const AppSettings& app;
  crdt::WallTime now;
};

// Judges a response by its HTTP status. REQUIRES a status other than 0.
[[nodiscard]] SendResult read_http_status(const Notification& notification,
                                          const HttpResult& result);

// Like `kRead`, but also for a request that got no response. An error gets the provider's reason.
template <auto kRead>
SendResult read_response(const Notification& notification, const HttpResult& result) {
  SendResult read = result.status != 0
                        ? kRead(notification, result)
                        : SendResult{result.error.empty() ? "there was no answer" : result.error};
  if (!read.error.empty()) read.error = with_reason(std::move(read.error), result);
  read.is_outage = result.status == 0 || (result.status >= 500 && !read.permanent &&
                                          read.retry_after.count() + read.backoff.count() == 0);
  return read;
}

[[nodiscard]] inline Outgoing outgoing_of(FeatureContext& context,
                                          const Notification& notification) {
  const AppSettings& app = context.settings();
  return {notification, notification.contact.provider->settings_in(app), app,
          context.cluster_time()};
}

// A Provider::send that makes the request of `kWrite`, and passes its response to `kRead`.
template <auto kWrite, auto kRead = read_http_status>
void send_request(FeatureContext& context, const Notification& notification,
                  OnSendResult on_result) {
  request_delivery(context, notification, kWrite(outgoing_of(context, notification)),
                   [notification, on_result = std::move(on_result)](const HttpResult& result) {
                     on_result(read_response<kRead>(notification, result));
                   });
}

// Shortens text to at most `bytes_max` bytes of valid UTF-8, ending with "..." if it was longer.
// It keeps the mark of a peer that is cut off.
[[nodiscard]] std::string cut_to_bytes(std::string_view text, std::size_t bytes_max);

// Encodes a form. Fields without a value are left out.
[[nodiscard]] HttpCall form_call(
    std::string url, const std::vector<std::pair<std::string_view, std::string>>& fields);

}  // namespace slack::paging
