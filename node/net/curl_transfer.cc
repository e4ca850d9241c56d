#include "node/net/curl_transfer.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <system_error>
#include <utility>

#include "crdt/base/check.h"
#include "node/net/aws_signature.h"
#include "node/net/curl_multi.h"
#include "node/os/clock.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

using Failure = WebFailure::Kind;

constexpr const char* kHeadersTooLong = "the response headers are too long";

std::string lower_case(std::string_view text) {
  std::string out(text);
  std::ranges::transform(out, out.begin(), [](unsigned char c) { return std::tolower(c); });
  return out;
}

}  // namespace

CurlTransfer::CurlTransfer(const WebRequest& request, const Proxy& proxy, const TlsTrust& trust)
    : request_(request), easy_(curl_easy_init()) {
  CHECK(easy_ != nullptr);
  set_route(proxy, trust);
  set_headers();
  set_body();
  set_curl_option(easy_, CURLOPT_ERRORBUFFER, detail_.data());
  set_curl_option(easy_, CURLOPT_PREREQFUNCTION, &before_send);
  set_curl_option(easy_, CURLOPT_PREREQDATA, this);
  set_curl_option(easy_, CURLOPT_HEADERFUNCTION, &on_header);
  set_curl_option(easy_, CURLOPT_HEADERDATA, this);
  set_curl_option(easy_, CURLOPT_WRITEFUNCTION, &on_body);
  set_curl_option(easy_, CURLOPT_WRITEDATA, this);
  if ((!request.on_data || request.bounded_stream) && request.method != "HEAD") {
    // Rejects an excessive Content-Length without waiting for the body.
    const auto limit = std::min<std::size_t>(request.response_bytes_max, PTRDIFF_MAX);
    set_curl_option(easy_, CURLOPT_MAXFILESIZE_LARGE, static_cast<curl_off_t>(limit));
  }
}

CurlTransfer::~CurlTransfer() {
  curl_easy_cleanup(easy_);
  curl_mime_free(form_);
  curl_slist_free_all(headers_);
}

void CurlTransfer::set_route(const Proxy& proxy, const TlsTrust& trust) {
  // If libcurl rejects the URL here, the transfer ends with CURLE_URL_MALFORMAT.
  curl_easy_setopt(easy_, CURLOPT_URL, request_.url.c_str());
  set_curl_option(easy_, CURLOPT_PROTOCOLS_STR, "http,https");
  set_curl_option(easy_, CURLOPT_DISALLOW_USERNAME_IN_URL, 1L);
  set_curl_option(easy_, CURLOPT_PATH_AS_IS, 1L);
  // CurlMulti assumes that an idle connection receives nothing, which is not true of HTTP/2.
  set_curl_option(easy_, CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});

  // libcurl tries IPv6 and IPv4 in parallel. Within a family, it gives an address half of this time
  // before it tries the next. The caller's timer ends the request first.
  set_curl_option(easy_, CURLOPT_CONNECTTIMEOUT_MS, (request_.timeout * 5 / 4).count());

  set_curl_proxy(easy_, proxy);
  set_curl_trust(easy_, trust);
}

// In libcurl's header list, "Name:" removes a default header and "Name;" sends an empty one.
void CurlTransfer::set_headers() {
  const auto add = [this](const std::string& line) {
    headers_ = curl_slist_append(headers_, line.c_str());
    CHECK(headers_ != nullptr);
  };
  for (const auto& [name, value] : request_.headers) {
    add(std::string(name).append(value.empty() ? ";" : ": ").append(value));
  }
  if (!request_.bearer_token.empty()) add("Authorization: Bearer " + request_.bearer_token);
  if (request_.aws) {
    for (const auto& [name, value] : aws_signature_headers(request_, read_clock().wall)) {
      add(std::string(name).append(": ").append(value));
    }
  }
  add("Expect:");
  if (request_.form.empty()) add("Content-Type:");
  set_curl_option(easy_, CURLOPT_HTTPHEADER, headers_);
  set_curl_option(easy_, CURLOPT_USERAGENT, "muster");
  if (!request_.user.empty() && !request_.aws) {
    set_curl_option(easy_, CURLOPT_USERNAME, request_.user.c_str());
    set_curl_option(easy_, CURLOPT_PASSWORD, request_.password.c_str());
  }
}

void CurlTransfer::set_body() {
  set_curl_option(easy_, CURLOPT_CUSTOMREQUEST, request_.method.c_str());
  if (request_.method == "HEAD") {
    set_curl_option(easy_, CURLOPT_NOBODY, 1L);
  } else if (!request_.form.empty()) {
    form_ = curl_mime_init(easy_);
    for (const FormPart& field : request_.form) {
      curl_mimepart* part = curl_mime_addpart(form_);
      CHECK(curl_mime_data(part, field.content.data(), field.content.size()) == CURLE_OK);
      curl_mime_name(part, field.name.c_str());
      if (!field.filename.empty()) curl_mime_filename(part, field.filename.c_str());
      if (!field.content_type.empty()) curl_mime_type(part, field.content_type.c_str());
    }
    set_curl_option(easy_, CURLOPT_MIMEPOST, form_);
  } else if (request_.method != "GET" || !request_.body.empty()) {
    const auto size = static_cast<curl_off_t>(request_.body.size());
    set_curl_option(easy_, CURLOPT_POSTFIELDSIZE_LARGE, size);
    set_curl_option(easy_, CURLOPT_POSTFIELDS, request_.body.data());
  }
}

// When a reused connection closes without a response, libcurl sends the request again on another
// one, whatever the method. This callback runs before every send and refuses the second.
int CurlTransfer::before_send(void* self, char*, char*, int, int) {
  auto& transfer = *static_cast<CurlTransfer*>(self);
  if (transfer.sent_ && !transfer.request_.repeatable) return CURL_PREREQFUNC_ABORT;
  transfer.sent_ = true;
  transfer.answer_ = {};
  return CURL_PREREQFUNC_OK;
}

std::size_t CurlTransfer::on_header(char* data, std::size_t, std::size_t size, void* self) {
  auto& transfer = *static_cast<CurlTransfer*>(self);
  transfer.header_bytes_ += size;
  transfer.take_header(slack::trim({data, size}));
  return transfer.aborted_ ? CURL_WRITEFUNC_ERROR : size;
}

std::size_t CurlTransfer::on_body(char* data, std::size_t, std::size_t size, void* self) {
  auto& transfer = *static_cast<CurlTransfer*>(self);
  transfer.take_body({data, size});
  return transfer.aborted_ ? CURL_WRITEFUNC_ERROR : size;
}

void CurlTransfer::take_header(std::string_view line) {
  if (header_bytes_ > kResponseHeaderBytesMax) {
    aborted_ = {Failure::kBadResponse, kHeadersTooLong};
  } else if (!sent_) {
    if (proxy_status_.empty()) proxy_status_ = line;
  } else if (answer_.status != 0) {
    return;  // A trailer.
  } else if (line.starts_with("HTTP/")) {
    answer_.headers.clear();  // Drops the headers of a 1xx response.
  } else if (line.empty()) {
    const long status = info(CURLINFO_RESPONSE_CODE);
    if (status >= 200) answer_.status = static_cast<int>(status);
  } else if (const std::size_t colon = line.find(':'); colon != std::string_view::npos) {
    answer_.headers.emplace_back(lower_case(line.substr(0, colon)),
                                 slack::trim(line.substr(colon + 1)));
  }
}

void CurlTransfer::take_body(std::string_view piece) {
  const bool streamed = request_.on_data && answer_.status == 200;
  body_bytes_ += piece.size();
  if (body_bytes_ > request_.response_bytes_max && (!streamed || request_.bounded_stream)) {
    aborted_ = {Failure::kBadResponse, kResponseTooLong};
  } else if (streamed) {
    if (!request_.on_data(piece)) aborted_ = {Failure::kCancelled, "the download was cancelled"};
  } else if (!request_.bounded_stream) {
    answer_.body.append(piece);
  }
}

long CurlTransfer::info(CURLINFO what) const {
  long value = 0;
  curl_easy_getinfo(easy_, what, &value);
  return value;
}

WebResult CurlTransfer::finish(CURLcode code) {
  if (aborted_) return std::move(*aborted_);
  // libcurl also reports success when the connection closes in the middle of the headers.
  if (code == CURLE_OK && answer_.status != 0) return std::move(answer_);
  return sent_ ? failure_after_send(code) : failure_before_send(code);
}

WebFailure CurlTransfer::failure_before_send(CURLcode code) const {
  if (code == CURLE_URL_MALFORMAT || code == CURLE_LOGIN_DENIED) {
    return {Failure::kInvalid, "invalid URL"};
  }
  std::string reason = detail_[0] != '\0' ? detail_.data() : curl_easy_strerror(code);
  const auto os_error = static_cast<int>(info(CURLINFO_OS_ERRNO));
  if (!proxy_status_.empty() && info(CURLINFO_HTTP_CONNECTCODE) / 100 != 2) {
    reason = "the proxy says " + proxy_status_;
  } else if (code == CURLE_PEER_FAILED_VERIFICATION) {
    reason = "certificate verify failed: " + reason;
  } else if (code == CURLE_COULDNT_CONNECT && os_error != 0) {
    reason = std::generic_category().message(os_error);
  }
  return {Failure::kUnreachable, std::move(reason)};
}

// Does not use detail_, which can quote a response, and a response can echo credentials.
WebFailure CurlTransfer::failure_after_send(CURLcode code) const {
  switch (code) {
    case CURLE_FILESIZE_EXCEEDED:
      return {Failure::kBadResponse, kResponseTooLong};
#if CURL_AT_LEAST_VERSION(8, 6, 0)
    case CURLE_TOO_LARGE:
#endif
    case CURLE_OUT_OF_MEMORY:  // How libcurl 7.88 reports a header line above its own limit.
      return {Failure::kBadResponse, kHeadersTooLong};
    case CURLE_UNSUPPORTED_PROTOCOL:
    case CURLE_WEIRD_SERVER_REPLY:
      return {Failure::kBadResponse, "the server does not speak HTTP"};
    default:
      return {Failure::kBadResponse, answer_.status == 0
                                         ? "the server closed the connection without an answer"
                                         : "the response was truncated"};
  }
}

}  // namespace node
