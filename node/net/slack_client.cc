#include "node/net/slack_client.h"

#include <curl/curl.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <cstdint>
#include <utility>

#include "node/net/host_port.h"
#include "node/os/clock.h"
#include "slack/workspace/feature/picture.h"
#include "slack/workspace/outbound/api_body.h"
#include "slack/workspace/outbound/scopes.h"
#include "slack/workspace/outbound/web_api.h"

namespace node {
namespace {

crdt::WallTime response_date(const HttpAnswer& answer) {
  constexpr std::int64_t kYear10000 = 253'402'300'800;  // Far below what WallTime can hold.
  const std::int64_t seconds = curl_getdate(std::string(answer.header("date")).c_str(), nullptr);
  return crdt::WallTime(std::chrono::seconds(seconds > 0 && seconds < kYear10000 ? seconds : 0));
}

// The OAuth methods carry the client secret in their body, and api.test is open to anyone.
bool needs_token(std::string_view method) {
  return !method.starts_with("oauth.") && method != slack::kTestApi;
}

FormPart image_part(std::string image) {
  const std::string type(slack::picture_media_type(image));
  return {"image", std::move(image), type == "image/png" ? "photo.png" : "photo.jpg", type};
}

}  // namespace

crdt::Result<std::unique_ptr<SlackClient>> SlackClient::open(boost::asio::io_context& io,
                                                             const Options& options,
                                                             OnAnswer on_answer) {
  const auto url = parse_api_url(options.api.url);
  if (!url) return url.error();
  if (!options.api.token.empty()) {
    if (const auto valid = check_token(options.api.token); !valid) return valid.error();
  }
  const auto trust =
      url->tls ? TlsTrust::load(options.ca_file, options.api.extra_ca_file) : TlsTrust();
  if (!trust) return trust.error();
  return std::unique_ptr<SlackClient>(
      new SlackClient(io, options, *url, *trust, std::move(on_answer)));
}

SlackClient::SlackClient(boost::asio::io_context& io, const Options& options, const ApiUrl& url,
                         const TlsTrust& trust, OnAnswer on_answer)
    : io_(io),
      api_url_(url),
      base_url_((url.tls ? "https://" : "http://") + to_string(HostPort{url.host, url.port}) +
                url.path),
      token_(options.api.token),
      timeout_(options.timeout),
      on_answer_(std::move(on_answer)),
      web_(io, {trust, options.api.proxy, kConnectionsMax, kWaitingMax}) {}

void SlackClient::call(ApiCall call) {
  WebRequest request;
  request.method = "POST";
  request.url = base_url_ + std::string(call.method);
  if (slack::posts_to_url(call.method)) {
    if (const auto url = parse_slack_url(call.url, UrlScheme::kHttp, api_url_); !url) {
      const std::string why = "refused a " + std::string(call.method) + ": " + url.error().message;
      return boost::asio::post(
          io_, [this, id = call.call, why] { on_answer_({.call = id, .unsent = true}, why); });
    }
    request.url = std::move(call.url);
  } else if (needs_token(call.method)) {
    request.bearer_token = call.token.empty() ? token_ : call.token;
    if (request.bearer_token.empty()) {
      return boost::asio::post(io_, [this, id = call.call] {
        on_answer_({.call = id, .status = 200, .body = R"({"ok":false,"error":"not_authed"})"}, {});
      });
    }
  }
  if (call.image.empty()) {
    slack::ApiBody body = slack::api_body(call.method, std::move(call.body));
    request.headers.emplace_back("Content-Type", body.content_type);
    request.body = std::move(body.bytes);
  } else {
    request.form.push_back(image_part(std::move(call.image)));
  }
  request.timeout = timeout_;
  web_.send(std::move(request), [this, id = call.call, method = call.method](WebResult result) {
    if (!result)
      return on_answer_({.call = id, .unsent = result.error().unsent()}, result.error().message);
    const std::string scopes(method == slack::kTestAuth ? result->header(slack::kScopesHeader)
                                                        : "");
    on_answer_({.call = id,
                .status = result->status,
                .retry_after = retry_after_of(*result, read_clock().wall),
                .body = std::move(result->body),
                .date = response_date(*result),
                .scopes = scopes},
               {});
  });
}

}  // namespace node
