// One HTTP request as a libcurl easy handle: sets its options, collects the response and translates
// errors. Internal to WebClient.
#pragma once

#include <curl/curl.h>

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "node/core/proxy.h"
#include "node/net/tls_trust.h"
#include "node/net/web_request.h"

namespace node {

class CurlTransfer {
 public:
  // REQUIRES: validate(request) succeeded; `request` and `trust` outlive this object.
  CurlTransfer(const WebRequest& request, const Proxy& proxy, const TlsTrust& trust);
  ~CurlTransfer();

  CurlTransfer(const CurlTransfer&) = delete;
  CurlTransfer& operator=(const CurlTransfer&) = delete;

  [[nodiscard]] CURL* handle() const { return easy_; }

  // Returns the outcome of a transfer that libcurl ended with `code`. Call it once.
  [[nodiscard]] WebResult finish(CURLcode code);
  // Whether it has connected, so that the server may have the request.
  [[nodiscard]] bool has_sent() const { return sent_; }

 private:
  static int before_send(void* self, char*, char*, int, int);
  static std::size_t on_header(char* data, std::size_t, std::size_t size, void* self);
  static std::size_t on_body(char* data, std::size_t, std::size_t size, void* self);

  void set_route(const Proxy& proxy, const TlsTrust& trust);
  void set_headers();
  void set_body();
  void take_header(std::string_view line);
  void take_body(std::string_view piece);
  [[nodiscard]] long info(CURLINFO what) const;
  [[nodiscard]] WebFailure failure_before_send(CURLcode code) const;
  [[nodiscard]] WebFailure failure_after_send(CURLcode code) const;

  const WebRequest& request_;
  CURL* const easy_;
  curl_slist* headers_ = nullptr;
  curl_mime* form_ = nullptr;
  std::array<char, CURL_ERROR_SIZE> detail_{};  // libcurl's description of an error.

  bool sent_ = false;         // The request may have reached the server.
  std::string proxy_status_;  // The status line of the proxy's response to CONNECT.
  std::size_t header_bytes_ = 0;
  std::size_t body_bytes_ = 0;
  HttpAnswer answer_;                  // The status is 0 until the headers are complete.
  std::optional<WebFailure> aborted_;  // The reason a callback stopped the transfer.
};

}  // namespace node
