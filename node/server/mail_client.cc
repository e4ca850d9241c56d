#include "node/server/mail_client.h"

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <boost/asio/post.hpp>
#include <memory>
#include <string_view>
#include <utility>

#include "node/net/curl_multi.h"
#include "node/os/clock.h"
#include "node/server/blocking_transfer.h"
#include "node/server/server_replies.h"

namespace node {
namespace {

constexpr std::size_t kMailThreads = 5;  // A full outbox and a test page.

// A server that is still deciding would get the message twice if this peer gave up and tried again.
constexpr std::chrono::seconds kMailConfirmWait{60};
constexpr std::string_view kNoUsableLogin = "the server offers no login that works with a password";

long curl_tls_mode(slack::MailTls tls) {
  if (tls == slack::MailTls::kOff) return CURLUSESSL_NONE;
  return tls == slack::MailTls::kRequired ? CURLUSESSL_ALL : CURLUSESSL_TRY;
}

// One connection to the server.
class MailTransfer {
 public:
  MailTransfer(const slack::HttpCall& call, crdt::Instant deadline,
               const std::atomic<bool>& stopping)
      : call_(call),
        mail_(call.mail.value_or(slack::MailEnvelope{})),
        unsent_(call.body),
        deadline_(deadline),
        guard_([this, &stopping] {
          return stopping ||
                 ((!unsent_.empty() || call_.body.empty()) && read_clock().steady >= deadline_);
        }) {}

  // `logins` are the mechanisms among which libcurl chooses one.
  slack::HttpResult run(const TlsTrust& trust, const Proxy& proxy, const char* logins) {
    const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> recipients(
        curl_slist_append(nullptr, ('<' + mail_.to + '>').c_str()), &curl_slist_free_all);
    const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle(curl_easy_init(),
                                                                     &curl_easy_cleanup);
    CURL* easy = handle.get();
    curl_easy_setopt(easy, CURLOPT_URL, call_.url.c_str());
    set_curl_option(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    set_curl_option(easy, CURLOPT_ERRORBUFFER, detail_.data());
    set_curl_option(easy, CURLOPT_USE_SSL, curl_tls_mode(mail_.tls));
    set_curl_proxy(easy, proxy);
    set_curl_trust(easy, trust);
    set_deadlines(easy);
    replies_.watch(easy);
    if (!mail_.user.empty()) {
      set_curl_option(easy, CURLOPT_USERNAME, mail_.user.c_str());
      set_curl_option(easy, CURLOPT_PASSWORD, mail_.password.c_str());
      set_curl_option(easy, CURLOPT_LOGIN_OPTIONS, logins);
    }
    set_curl_option(easy, CURLOPT_MAIL_FROM, ('<' + mail_.from + '>').c_str());
    set_curl_option(easy, CURLOPT_MAIL_RCPT, recipients.get());
    set_curl_option(easy, CURLOPT_UPLOAD, 1L);
    if (call_.body.empty()) set_curl_option(easy, CURLOPT_CONNECT_ONLY, 1L);
    set_curl_option(easy, CURLOPT_READFUNCTION, &read_body);
    set_curl_option(easy, CURLOPT_READDATA, this);
    const CURLcode code = curl_easy_perform(easy);
    long status = 0;
    curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
    guard_.stop_reading();
    slack::HttpResult result = result_of(code, static_cast<int>(status));
    if (code != CURLE_OK) result.body = replies_.take_refusal();
    return result;
  }

 private:
  void set_deadlines(CURL* easy) {
    using std::chrono::milliseconds;
    const milliseconds left =
        std::max(std::chrono::ceil<milliseconds>(deadline_ - read_clock().steady), milliseconds(1));
    set_curl_option(easy, CURLOPT_CONNECTTIMEOUT_MS, left.count());
    set_curl_option(easy, CURLOPT_TIMEOUT_MS, (left + kMailConfirmWait).count());
    set_curl_option(easy, CURLOPT_SERVER_RESPONSE_TIMEOUT, kMailConfirmWait.count());
    guard_.watch(easy);
  }

  // libcurl's detailed message can quote the recipient.
  [[nodiscard]] slack::HttpResult result_of(CURLcode code, int status) const {
    if (code == CURLE_OK) return {250};
    if (code == CURLE_LOGIN_DENIED || code == CURLE_AUTH_ERROR) {
      return status >= 400 ? slack::HttpResult{status, {}, std::string(slack::kMailLoginRefused)}
                           : slack::HttpResult{.error = std::string(kNoUsableLogin)};
    }
    if (status >= 400) {
      const bool is_sender = std::string_view(detail_.data()).starts_with("MAIL failed");
      return {status, {}, std::string(is_sender ? slack::kMailSenderRefused : "")};
    }
    if (guard_.has_abandoned()) code = CURLE_OPERATION_TIMEDOUT;
    return {.error = code == CURLE_USE_SSL_FAILED ? "the server does not offer STARTTLS"
                                                  : curl_easy_strerror(code),
            .unsent = status == 0};
  }

  static std::size_t read_body(char* buffer, std::size_t, std::size_t size, void* transfer) {
    std::string_view& rest = static_cast<MailTransfer*>(transfer)->unsent_;
    const std::size_t copied = rest.copy(buffer, size);
    rest.remove_prefix(copied);
    return copied;
  }

  const slack::HttpCall& call_;
  slack::MailEnvelope mail_;
  std::string_view unsent_;
  crdt::Instant deadline_;
  TransferGuard guard_;
  ServerReplies replies_;
  std::array<char, CURL_ERROR_SIZE> detail_{};
};

// libcurl tries only the strongest mechanism that a server lists, and many list one that cannot
// work. The simple ones reveal the password, so they come first only if TLS is certain.
slack::HttpResult deliver_mail(const slack::HttpCall& call, crdt::Instant deadline,
                               const TlsTrust& trust, const Proxy& proxy,
                               const std::atomic<bool>& stopping) {
  const bool is_encrypted =
      call.url.starts_with("smtps:") || (call.mail && call.mail->tls == slack::MailTls::kRequired);
  const auto attempt = [&](const char* logins) {
    return MailTransfer(call, deadline, stopping).run(trust, proxy, logins);
  };
  slack::HttpResult result = attempt(is_encrypted ? kSimpleLogins : kAnyLogin);
  const bool another_may_work =
      result.error == kNoUsableLogin || (!is_encrypted && result.error == slack::kMailLoginRefused);
  if (!another_may_work) return result;
  slack::HttpResult second = attempt(is_encrypted ? kAnyLogin : kSimpleLogins);
  return second.error == kNoUsableLogin ? result : second;
}

}  // namespace

MailClient::MailClient(boost::asio::io_context& io, TlsTrust trust, Proxy proxy)
    : io_(io), trust_(std::move(trust)), proxy_(std::move(proxy)), threads_(kMailThreads) {}

MailClient::~MailClient() {
  stopping_ = true;
  threads_.stop();
  threads_.join();
}

void MailClient::send(slack::HttpCall call, slack::OnHttpResult on_result) {
  const crdt::Instant deadline = read_clock().steady + call.timeout;
  boost::asio::post(
      threads_, [this, deadline, call = std::move(call), on_result = std::move(on_result)] {
        const slack::HttpResult result = deliver_mail(call, deadline, trust_, proxy_, stopping_);
        boost::asio::post(io_, [on_result, result] { on_result(result); });
      });
}

}  // namespace node
