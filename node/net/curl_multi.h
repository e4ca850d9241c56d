// Runs a libcurl multi handle, and with it a connection pool, on an Asio loop. Internal to
// WebClient.
#pragma once

#include <curl/curl.h>

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "crdt/base/check.h"
#include "node/core/proxy.h"
#include "node/net/tcp.h"
#include "node/net/tls_trust.h"

namespace node {

class CurlMulti {
 public:
  // Called from the loop, outside libcurl, when a transfer ends. It must remove() the transfer.
  using OnDone = std::function<void(CURL* easy, CURLcode code)>;
  // Approves an IP address. An empty function approves all.
  using MayConnect = std::function<bool(const std::string& address)>;

  CurlMulti(boost::asio::io_context& io, std::size_t pool_size, MayConnect may_connect,
            OnDone on_done);
  // REQUIRES: every transfer was removed, and the loop does not run again.
  ~CurlMulti();

  CurlMulti(const CurlMulti&) = delete;
  CurlMulti& operator=(const CurlMulti&) = delete;

  void add(CURL* easy);
  // Closes the connection of an unfinished transfer, so a late response cannot reach another one.
  void remove(CURL* easy);

  // Whether MayConnect refused every address that this transfer tried.
  [[nodiscard]] bool forbidden(CURL* easy) const;

 private:
  struct Watch;

  // The connection attempts of one transfer.
  struct Attempts {
    CurlMulti* multi = nullptr;
    bool approved = false;
    bool refused = false;
  };

  static curl_socket_t open_socket(void* data, curlsocktype, curl_sockaddr* address);
  static int close_socket(void* self, curl_socket_t socket);
  static int watch_socket(CURL*, curl_socket_t socket, int events, void* self, void*);
  static int set_timer(CURLM*, long delay_ms, void* self);

  void wait(const std::shared_ptr<Watch>& watch, int event);
  void advance(curl_socket_t socket, int events);
  void retire_stale_connections();

  const MayConnect may_connect_;
  const OnDone on_done_;
  std::map<CURL*, Attempts> attempts_;
  Timer timer_;
  // Those that have served a transfer. libcurl 7.88 closes an unfinished attempt to connect without
  // calling close_socket(), so its number may belong to any other socket by now.
  std::set<curl_socket_t> connections_;
  std::map<curl_socket_t, std::shared_ptr<Watch>> watches_;  // The sockets libcurl waits on.
  bool gave_up_address_ = false;  // libcurl has stopped waiting for a socket to connect.
  CURLM* multi_ = nullptr;
};

// Sets an option of an easy handle. Options fail only if libcurl lacks a required feature.
template <class Value>
void set_curl_option(CURL* easy, CURLoption option, Value value) {
  CHECK(curl_easy_setopt(easy, option, value) == CURLE_OK);
}

// Makes libcurl ignore the proxy environment variables, also if there is no proxy.
void set_curl_proxy(CURL* easy, const Proxy& proxy);

// Requires TLS 1.2 and a certificate from one of these authorities. `trust` must outlive `easy`.
void set_curl_trust(CURL* easy, const TlsTrust& trust);

}  // namespace node
