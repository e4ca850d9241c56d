#include "node/server/mailbox_client.h"

#include <boost/asio/post.hpp>
#include <utility>

#include "node/net/curl_multi.h"
#include "node/os/clock.h"
#include "node/server/blocking_transfer.h"
#include "node/server/server_replies.h"

namespace node {

class MailboxClient::Connection {
 public:
  Connection(MailboxClient& client, slack::MailboxLogin login, const char* mechanisms)
      : login_(std::move(login)),
        guard_([this, &client] { return client.stopping_ || read_clock().steady >= deadline_; }),
        easy_(curl_easy_init()) {
    CHECK(easy_ != nullptr);
    guard_.watch(easy_);
    replies_.watch(easy_);
    set_curl_proxy(easy_, client.proxy_);
    set_curl_trust(easy_, client.trust_);
    set_curl_option(easy_, CURLOPT_PROTOCOLS_STR, "imap,imaps");
    set_curl_option(easy_, CURLOPT_USE_SSL,
                    long{login_.tls == slack::MailTls::kOff ? CURLUSESSL_NONE : CURLUSESSL_ALL});
    set_curl_option(easy_, CURLOPT_USERNAME, login_.user.c_str());
    set_curl_option(easy_, login_.is_oauth ? CURLOPT_XOAUTH2_BEARER : CURLOPT_PASSWORD,
                    login_.secret.c_str());
    set_curl_option(easy_, CURLOPT_LOGIN_OPTIONS, mechanisms);
    set_curl_option(easy_, CURLOPT_WRITEFUNCTION, &take_data);
    set_curl_option(easy_, CURLOPT_WRITEDATA, this);
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection() {
    guard_.stop_reading();
    curl_easy_cleanup(easy_);
  }

  [[nodiscard]] const slack::MailboxLogin& login() const { return login_; }

  slack::HttpResult run(const slack::HttpCall& call) {
    data_.clear();
    bytes_max_ = call.response_bytes_max;
    deadline_ = read_clock().steady + call.timeout;
    curl_easy_setopt(easy_, CURLOPT_URL, call.url.c_str());
    set_curl_option(easy_, CURLOPT_CUSTOMREQUEST, call.body.empty() ? nullptr : call.body.c_str());
    // A silent address gets half of this time, and then the next is tried.
    set_curl_option(easy_, CURLOPT_CONNECTTIMEOUT_MS, call.timeout.count());
    set_curl_option(easy_, CURLOPT_TIMEOUT_MS, 2 * call.timeout.count());
    slack::HttpResult result = result_of(curl_easy_perform(easy_));
    std::string refusal = replies_.take_refusal();
    if (result.status != 200) result.body = std::move(refusal);
    return result;
  }

 private:
  [[nodiscard]] slack::HttpResult result_of(CURLcode code) const {
    switch (code) {
      case CURLE_OK:
        return {.status = 200, .body = data_};
      case CURLE_LOGIN_DENIED:
      case CURLE_AUTH_ERROR:
        return {.status = 401, .error = std::string(slack::kMailLoginRefused)};
      case CURLE_QUOTE_ERROR:
      case CURLE_REMOTE_FILE_NOT_FOUND:
        return {404};
      case CURLE_WEIRD_SERVER_REPLY:
        return {.error = "the server does not speak IMAP"};
      case CURLE_USE_SSL_FAILED:
        return {.error = "the server does not offer STARTTLS"};
      default:
        return {.error =
                    curl_easy_strerror(guard_.has_abandoned() ? CURLE_OPERATION_TIMEDOUT : code)};
    }
  }

  // A server may send more of a message than it was asked for.
  static std::size_t take_data(char* data, std::size_t, std::size_t size, void* connection) {
    auto& self = *static_cast<Connection*>(connection);
    self.data_.append(data, std::min(size, self.bytes_max_ - self.data_.size()));
    return size;
  }

  slack::MailboxLogin login_;
  crdt::Instant deadline_;
  TransferGuard guard_;
  ServerReplies replies_;
  CURL* easy_;
  std::string data_;
  std::size_t bytes_max_ = 0;
};

MailboxClient::MailboxClient(boost::asio::io_context& io, TlsTrust trust, Proxy proxy)
    : io_(io), trust_(std::move(trust)), proxy_(std::move(proxy)) {}

MailboxClient::~MailboxClient() {
  stopping_ = true;
  thread_.stop();
  thread_.join();
}

slack::HttpResult MailboxClient::perform(const slack::HttpCall& call) {
  const slack::MailboxLogin& login = call.mailbox.value();
  slack::HttpResult result;
  for (const char* mechanisms : {login.is_oauth ? "AUTH=XOAUTH2" : kSimpleLogins, kAnyLogin}) {
    if (!connection_ || connection_->login() != login)
      connection_ = std::make_unique<Connection>(*this, login, mechanisms);
    const std::string first_refusal = std::exchange(result, connection_->run(call)).body;
    if (result.status == 401 && !first_refusal.empty()) result.body = first_refusal;
    if (result.status != 200) connection_.reset();
    if (result.status != 401) break;
  }
  return result;
}

void MailboxClient::send(slack::HttpCall call, slack::OnHttpResult on_result) {
  boost::asio::post(thread_, [this, call = std::move(call), on_result = std::move(on_result)] {
    boost::asio::post(io_, [on_result, result = perform(call)] { on_result(result); });
  });
}

}  // namespace node
