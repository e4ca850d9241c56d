// Runs the console's rehearsal in a child process, and passes its events on to the browser.
//
// A peer runs one at a time. It ends when the browser has gone, so nothing is stored. Use this only
// on the loop's thread. The loop must not run after it is destroyed.
#pragma once

#include <boost/asio/io_context.hpp>
#include <functional>
#include <memory>
#include <utility>

#include "node/core/effects.h"

namespace node {

class RehearsalStream {
 public:
  // Returns false if the exchange is no longer open.
  using Send = std::function<bool(const StreamPart&)>;

  RehearsalStream(boost::asio::io_context& io, Send send) : io_(io), send_(std::move(send)) {}

  // Takes a reply with `is_to_rehearse`, and returns the start of the stream or a refusal.
  [[nodiscard]] HttpReply start(const HttpReply& copy);
  // Does nothing unless that exchange has the rehearsal.
  void cancel(ExchangeId exchange);

 private:
  struct Run;

  void read_event(const std::shared_ptr<Run>& run);
  void finish(Run& run);

  boost::asio::io_context& io_;
  Send send_;
  std::shared_ptr<Run> run_;
};

}  // namespace node
