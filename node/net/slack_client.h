// SlackClient: performs ApiCalls: a POST of JSON each, with the app's token, over a few kept
// connections to Slack.
//
// Shape    call() takes one, and later `on_answer` gets exactly one ApiAnswer for it, never from
//          within call(). Calls go out in the order they came; which may go out at all, and
//          whether one is tried again, is the Replica's matter.
// Size     kConnectionsMax under way; kWaitingMax more wait, beyond that one is answered as lost.
// Errors   an answer of status 0 comes with a sentence for the log, which never holds the token.
// Thread   one: the io_context's, which must not run any more when this is destroyed.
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

namespace node {

class SlackClient {
 public:
  static constexpr std::size_t kConnectionsMax = 4;  // Slack allows some calls a second.
  static constexpr std::size_t kWaitingMax = 1'024;

  struct Options {
    SlackApiConfig api;
    // From call() on. Slack answers within a second; after ten somebody else should be asked.
    std::chrono::milliseconds timeout{10'000};
    std::string ca_file;  // Instead of the system's authorities.
  };
  using OnAnswer = std::function<void(ApiAnswer answer, std::string_view why_lost)>;

  [[nodiscard]] static crdt::Result<std::unique_ptr<SlackClient>> open(boost::asio::io_context& io,
                                                                       const Options& options,
                                                                       OnAnswer on_answer);
  ~SlackClient();

  SlackClient(const SlackClient&) = delete;
  SlackClient& operator=(const SlackClient&) = delete;

  void call(ApiCall call);

  [[nodiscard]] std::size_t under_way() const;  // And waiting.

 private:
  class Impl;
  explicit SlackClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
