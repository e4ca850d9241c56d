#include "node/net/curl_multi.h"

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <utility>

namespace node {

// Registers a socket with the loop. libcurl still owns the socket.
struct CurlMulti::Watch {
  using Descriptor = boost::asio::posix::basic_stream_descriptor<TcpExecutor>;

  explicit Watch(const TcpExecutor& executor) : descriptor(executor) {}
  ~Watch() { descriptor.release(); }

  Descriptor descriptor;
  int wanted = 0;   // The CURL_POLL_IN and CURL_POLL_OUT bits that libcurl asked for.
  int waiting = 0;  // The bits that have a pending async_wait.
};

CurlMulti::CurlMulti(boost::asio::io_context& io, std::size_t pool_size, MayConnect may_connect,
                     OnDone on_done)
    : may_connect_(std::move(may_connect)),
      on_done_(std::move(on_done)),
      timer_(io.get_executor()) {
  static const CURLcode kInitialized = curl_global_init(CURL_GLOBAL_DEFAULT);
  CHECK(kInitialized == CURLE_OK);
  multi_ = curl_multi_init();
  CHECK(multi_ != nullptr);
  curl_multi_setopt(multi_, CURLMOPT_MAXCONNECTS, static_cast<long>(pool_size));
  curl_multi_setopt(multi_, CURLMOPT_SOCKETFUNCTION, &watch_socket);
  curl_multi_setopt(multi_, CURLMOPT_SOCKETDATA, this);
  curl_multi_setopt(multi_, CURLMOPT_TIMERFUNCTION, &set_timer);
  curl_multi_setopt(multi_, CURLMOPT_TIMERDATA, this);
}

CurlMulti::~CurlMulti() { curl_multi_cleanup(multi_); }

void CurlMulti::add(CURL* easy) {
  attempts_[easy] = {this};
  set_curl_option(easy, CURLOPT_OPENSOCKETFUNCTION, &open_socket);
  set_curl_option(easy, CURLOPT_OPENSOCKETDATA, &attempts_[easy]);
  set_curl_option(easy, CURLOPT_CLOSESOCKETFUNCTION, &close_socket);
  set_curl_option(easy, CURLOPT_CLOSESOCKETDATA, this);
  set_curl_option(easy, CURLOPT_NOSIGNAL, 1L);
  // Without this, remove() joins the resolver thread and blocks the loop until DNS answers.
  set_curl_option(easy, CURLOPT_QUICK_EXIT, 1L);
  CHECK(curl_multi_add_handle(multi_, easy) == CURLM_OK);
}

void CurlMulti::remove(CURL* easy) {
  CHECK(curl_multi_remove_handle(multi_, easy) == CURLM_OK);
  attempts_.erase(easy);
}

bool CurlMulti::forbidden(CURL* easy) const {
  const Attempts& attempts = attempts_.at(easy);
  return attempts.refused && !attempts.approved;
}

curl_socket_t CurlMulti::open_socket(void* data, curlsocktype, curl_sockaddr* address) {
  auto& attempts = *static_cast<Attempts*>(data);
  CurlMulti& multi = *attempts.multi;
  if (multi.may_connect_) {
    std::array<char, NI_MAXHOST> text{};
    const int error = ::getnameinfo(&address->addr, address->addrlen, text.data(), text.size(),
                                    nullptr, 0, NI_NUMERICHOST);
    if (error != 0 || !multi.may_connect_(text.data())) {
      attempts.refused = true;
      return CURL_SOCKET_BAD;
    }
  }
  attempts.approved = true;
  return ::socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

int CurlMulti::close_socket(void* self, curl_socket_t socket) {
  auto& multi = *static_cast<CurlMulti*>(self);
  multi.watches_.erase(socket);
  multi.connections_.erase(socket);
  return ::close(socket);
}

int CurlMulti::watch_socket(CURL*, curl_socket_t socket, int events, void* self, void*) {
  auto& multi = *static_cast<CurlMulti*>(self);
  if (events == CURL_POLL_REMOVE) {
    const auto watch = multi.watches_.extract(socket);
    multi.gave_up_address_ |= !watch.empty() && watch.mapped()->wanted == CURL_POLL_OUT;
    return 0;
  }
  std::shared_ptr<Watch>& watch = multi.watches_[socket];
  if (watch == nullptr) {
    watch = std::make_shared<Watch>(multi.timer_.get_executor());
    // An exception must not pass through libcurl. If this fails, the transfer times out.
    boost::system::error_code ignored;
    watch->descriptor.assign(socket, ignored);
  }
  watch->wanted = events;
  multi.wait(watch, CURL_POLL_IN);
  multi.wait(watch, CURL_POLL_OUT);
  return 0;
}

int CurlMulti::set_timer(CURLM*, long delay_ms, void* self) {
  auto& multi = *static_cast<CurlMulti*>(self);
  multi.timer_.cancel();
  if (delay_ms < 0) return 0;
  multi.timer_.expires_after(std::chrono::milliseconds(delay_ms));
  multi.timer_.async_wait([&multi](boost::system::error_code error) {
    if (!error) multi.advance(CURL_SOCKET_TIMEOUT, 0);
  });
  return 0;
}

void CurlMulti::wait(const std::shared_ptr<Watch>& watch, int event) {
  if ((watch->wanted & event) == 0 || (watch->waiting & event) != 0) return;
  watch->waiting |= event;
  const bool reading = event == CURL_POLL_IN;
  // The handler holds no reference during advance(): libcurl may close the socket there, and the
  // watch must be gone before the descriptor number is reused.
  watch->descriptor.async_wait(
      reading ? Watch::Descriptor::wait_read : Watch::Descriptor::wait_write,
      [this, event, reading, weak = std::weak_ptr(watch)](boost::system::error_code error) {
        if (error || weak.expired()) return;
        weak.lock()->waiting &= ~event;
        const curl_socket_t socket = weak.lock()->descriptor.native_handle();
        advance(socket, reading ? CURL_CSELECT_IN : CURL_CSELECT_OUT);
        if (const auto alive = weak.lock()) wait(alive, event);
      });
}

void CurlMulti::advance(curl_socket_t socket, int events) {
  retire_stale_connections();
  int count = 0;
  curl_multi_socket_action(multi_, socket, events, &count);
#if !CURL_AT_LEAST_VERSION(8, 4, 0)
  // These versions set no timer for the attempt at a name's next address.
  while (std::exchange(gave_up_address_, false)) {
    CURL_IGNORE_DEPRECATION(curl_multi_socket_all(multi_, &count);)
  }
#endif
  while (const CURLMsg* message = curl_multi_info_read(multi_, &count)) {
    if (message->msg != CURLMSG_DONE) continue;
    curl_socket_t kept = CURL_SOCKET_BAD;
    curl_easy_getinfo(message->easy_handle, CURLINFO_ACTIVESOCKET, &kept);
    if (kept != CURL_SOCKET_BAD) connections_.insert(kept);
    on_done_(message->easy_handle, message->data.result);
  }
}

// Input on an idle connection is a TLS close_notify or an unsolicited response. libcurl 7.88 reuses
// such a connection and relies on resending, which most requests forbid. Shutting it down and
// discarding the input makes libcurl see that it is closed.
void CurlMulti::retire_stale_connections() {
  std::array<char, 4096> input;
  for (const curl_socket_t socket : connections_) {
    if (watches_.contains(socket)) continue;
    while (::recv(socket, input.data(), input.size(), MSG_DONTWAIT) > 0) {
      ::shutdown(socket, SHUT_RDWR);
    }
  }
}

void set_curl_proxy(CURL* easy, const Proxy& proxy) {
  std::string direct;
  for (const std::string& host : proxy.direct) direct.append(direct.empty() ? "" : ",") += host;
  set_curl_option(easy, CURLOPT_PROXY, proxy.address.c_str());
  set_curl_option(easy, CURLOPT_NOPROXY, direct.c_str());
  set_curl_option(easy, CURLOPT_HTTPPROXYTUNNEL, proxy.is_set() ? 1L : 0L);
  if (proxy.user.empty()) return;
  // Every version of libcurl decodes this option. Only some decode the two separate ones.
  const auto encoded = [](std::string_view text) {
    std::string out;
    for (const char c : text) out += c == '%' ? "%25" : c == ':' ? "%3A" : std::string(1, c);
    return out;
  };
  const std::string login = encoded(proxy.user) + ':' + encoded(proxy.password);
  set_curl_option(easy, CURLOPT_PROXYUSERPWD, login.c_str());
}

void set_curl_trust(CURL* easy, const TlsTrust& trust) {
  const curl_ssl_ctx_callback install = [](CURL*, void* context, void* authorities) {
    const bool installed =
        static_cast<TlsTrust*>(authorities)->install(static_cast<SSL_CTX*>(context));
    return installed ? CURLE_OK : CURLE_SSL_CACERT_BADFILE;
  };
  set_curl_option(easy, CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
  set_curl_option(easy, CURLOPT_CAINFO, nullptr);
  set_curl_option(easy, CURLOPT_CAPATH, nullptr);
  set_curl_option(easy, CURLOPT_SSL_CTX_FUNCTION, install);
  set_curl_option(easy, CURLOPT_SSL_CTX_DATA, &trust);
}

}  // namespace node
