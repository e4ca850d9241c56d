#include "node/net/http_client.h"

#include <optional>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "node/net/host_port.h"
#include "node/net/web_client.h"

namespace node {
namespace {

crdt::Error error_at(const std::string& address, const WebFailure& failure) {
  switch (failure.kind) {
    case WebFailure::Kind::kNotConnected:
    case WebFailure::Kind::kTimeout:
      return crdt::Error(address + " did not answer in time");
    case WebFailure::Kind::kUnreachable:
      return crdt::Error(address + " cannot be reached: " + failure.message);
    default:
      return crdt::Error(address + ": " + failure.message);
  }
}

}  // namespace

crdt::Result<Url> parse_url(std::string_view text) {
  constexpr std::string_view kScheme = "http://";
  if (text.starts_with("https://")) {
    return crdt::Error("https is not supported here; use a peer's own http:// address");
  }
  if (!text.starts_with(kScheme)) {
    return crdt::Error("\"" + std::string(text) +
                       "\" is not a valid URL; expected http://host:port");
  }
  text.remove_prefix(kScheme.size());
  Url url;
  const std::size_t slash = text.find('/');
  if (slash != std::string_view::npos) url.target = text.substr(slash);
  std::string_view authority = text.substr(0, slash);
  const std::size_t colon = authority.rfind(':');
  if (colon != std::string_view::npos && !authority.ends_with(']')) {
    const auto port = crdt::parse_integer<std::uint16_t>(authority.substr(colon + 1));
    if (!port || *port == 0) {
      return crdt::Error("\"" + std::string(authority.substr(colon + 1)) +
                         "\" is not a valid port");
    }
    url.port = *port;
    authority = authority.substr(0, colon);
  }
  if (authority.starts_with('[') && authority.ends_with(']')) {
    authority = authority.substr(1, authority.size() - 2);
  }
  if (authority.empty()) return crdt::Error("the URL has no host");
  url.host = authority;
  return url;
}

struct HttpClient::Loop {
  explicit Loop(TlsTrust trust) : client(io, {.trust = std::move(trust), .active_max = 1}) {}

  boost::asio::io_context io{1};
  WebClient client;
};

HttpClient::HttpClient(std::string host, std::uint16_t port, std::chrono::milliseconds timeout)
    : address_(to_string(HostPort{std::move(host), port})),
      // Any of these would change the host or port of the URL.
      base_url_(address_.find_first_of("/?#") == std::string::npos ? "http://" + address_ : ""),
      timeout_(timeout) {}

HttpClient::HttpClient(std::string base_url, std::chrono::milliseconds timeout)
    : address_(base_url), base_url_(std::move(base_url)), timeout_(timeout) {}

HttpClient::~HttpClient() = default;
HttpClient::HttpClient(HttpClient&& other) noexcept = default;
HttpClient& HttpClient::operator=(HttpClient&& other) noexcept = default;

crdt::Result<HttpAnswer> HttpClient::call(const HttpCall& call) { return stream(call, nullptr); }

crdt::Result<HttpAnswer> HttpClient::stream(const HttpCall& call, const OnPart& on_part) {
  if (!call.target.starts_with('/') || base_url_.empty())
    return crdt::Error(address_ + ": invalid URL");
  if (loop_ == nullptr) {
    const auto trust = base_url_.starts_with("https:") ? TlsTrust::load() : TlsTrust();
    if (!trust) return trust.error();
    loop_ = std::make_unique<Loop>(*trust);
  }
  std::optional<WebResult> result;
  loop_->client.send({.method = call.method,
                      .url = base_url_ + call.target,
                      .headers = call.headers,
                      .body = call.body,
                      .timeout = timeout_,
                      .response_bytes_max = kAnswerBytesMax,
                      .on_data = on_part},
                     [&result](WebResult outcome) { result = std::move(outcome); });
  loop_->io.restart();
  while (!result) loop_->io.run_one();
  if (!*result) return error_at(address_, result->error());
  return std::move(**result);
}

}  // namespace node
