// Performs ApiCalls against Slack's Web API through a WebClient.
//
// Each call is sent at most once and produces exactly one ApiAnswer, never from within call(). The
// replica decides on rate limits and retries. An answer with status 0 comes with a reason for the
// log, which never contains the token or the call's URL. WebClient's threading rules apply.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "node/net/slack_api_config.h"
#include "node/net/web_client.h"

namespace node {

class SlackClient {
 public:
  static constexpr std::size_t kConnectionsMax = 8;  // Photo uploads leave room for other calls.
  static constexpr std::size_t kWaitingMax = 1'024;

  struct Options {
    SlackApiConfig api;
    // Measured from call(). Slack normally answers within a second.
    std::chrono::milliseconds timeout{10'000};
    std::string ca_file;  // Instead of the system's authorities.
  };
  using OnAnswer = std::function<void(ApiAnswer answer, std::string_view why_lost)>;

  [[nodiscard]] static crdt::Result<std::unique_ptr<SlackClient>> open(boost::asio::io_context& io,
                                                                       const Options& options,
                                                                       OnAnswer on_answer);

  SlackClient(const SlackClient&) = delete;
  SlackClient& operator=(const SlackClient&) = delete;

  // A call that needs a token and has none is answered with Slack's error "not_authed". A call
  // to a URL that parse_slack_url() refuses is answered as unsent.
  void call(ApiCall call);

  // The number of active and queued calls.
  [[nodiscard]] std::size_t under_way() const { return web_.pending(); }

 private:
  SlackClient(boost::asio::io_context& io, const Options& options, const ApiUrl& url,
              const TlsTrust& trust, OnAnswer on_answer);

  boost::asio::io_context& io_;
  const ApiUrl api_url_;
  const std::string base_url_;  // Ends with a slash.
  const std::string token_;
  const std::chrono::milliseconds timeout_;
  const OnAnswer on_answer_;
  WebClient web_;
};

}  // namespace node
