#include "node/server/mail_client.h"

#include <curl/curl.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <memory>
#include <string_view>
#include <utility>

#include "node/net/curl_multi.h"
#include "node/os/clock.h"

namespace node {
namespace {

constexpr std::size_t kMailThreads = 5;  // A full outbox and a test page.

std::size_t read_mail_body(char* buffer, std::size_t, std::size_t size, void* unsent) {
  auto& rest = *static_cast<std::string_view*>(unsent);
  const std::size_t copied = rest.copy(buffer, size);
  rest.remove_prefix(copied);
  return copied;
}

int is_mail_client_stopping(void* stopping, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const std::atomic<bool>*>(stopping)->load() ? 1 : 0;
}

long curl_tls_mode(slack::MailTls tls) {
  if (tls == slack::MailTls::kOff) return CURLUSESSL_NONE;
  return tls == slack::MailTls::kRequired ? CURLUSESSL_ALL : CURLUSESSL_TRY;
}

slack::HttpResult deliver_mail(const slack::HttpCall& call, std::chrono::milliseconds timeout,
                               const TlsTrust& trust, const std::atomic<bool>& stopping) {
  const slack::MailEnvelope mail = call.mail.value_or(slack::MailEnvelope{});
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> recipients(
      curl_slist_append(nullptr, ('<' + mail.to + '>').c_str()), &curl_slist_free_all);
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle(curl_easy_init(),
                                                                   &curl_easy_cleanup);
  CURL* easy = handle.get();
  std::string_view unsent = call.body;
  curl_easy_setopt(easy, CURLOPT_URL, call.url.c_str());
  set_curl_option(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
  set_curl_option(easy, CURLOPT_PROXY, "");
  set_curl_option(easy, CURLOPT_NOSIGNAL, 1L);
  set_curl_option(easy, CURLOPT_TIMEOUT_MS, timeout.count());
  set_curl_option(easy, CURLOPT_SERVER_RESPONSE_TIMEOUT, 1 + timeout.count() / 1000);
  set_curl_option(easy, CURLOPT_USE_SSL, curl_tls_mode(mail.tls));
  set_curl_trust(easy, trust);
  if (!mail.user.empty()) {
    set_curl_option(easy, CURLOPT_USERNAME, mail.user.c_str());
    set_curl_option(easy, CURLOPT_PASSWORD, mail.password.c_str());
  }
  set_curl_option(easy, CURLOPT_MAIL_FROM, ('<' + mail.from + '>').c_str());
  set_curl_option(easy, CURLOPT_MAIL_RCPT, recipients.get());
  set_curl_option(easy, CURLOPT_UPLOAD, 1L);
  set_curl_option(easy, CURLOPT_READFUNCTION, &read_mail_body);
  set_curl_option(easy, CURLOPT_READDATA, &unsent);
  set_curl_option(easy, CURLOPT_NOPROGRESS, 0L);
  set_curl_option(easy, CURLOPT_XFERINFOFUNCTION, &is_mail_client_stopping);
  set_curl_option(easy, CURLOPT_XFERINFODATA, &stopping);

  const CURLcode code = curl_easy_perform(easy);
  if (code == CURLE_OK) return {250};
  long status = 0;
  curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
  // libcurl's detailed message can quote the recipient.
  if (status >= 400) return {static_cast<int>(status)};
  return {.error = code == CURLE_USE_SSL_FAILED ? "the server does not offer STARTTLS"
                                                : curl_easy_strerror(code)};
}

}  // namespace

MailClient::MailClient(boost::asio::io_context& io, TlsTrust trust)
    : io_(io), trust_(std::move(trust)), threads_(kMailThreads) {}

MailClient::~MailClient() {
  stopping_ = true;
  threads_.stop();
  threads_.join();
}

void MailClient::send(slack::HttpCall call, slack::OnHttpResult on_result) {
  const crdt::Instant deadline = read_clock().steady + call.timeout;
  boost::asio::post(threads_, [this, deadline, call = std::move(call),
                               on_result = std::move(on_result)] {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - read_clock().steady);
    const slack::HttpResult result =
        deliver_mail(call, std::max(left, std::chrono::milliseconds(1)), trust_, stopping_);
    boost::asio::post(io_, [on_result, result] { on_result(result); });
  });
}

}  // namespace node
