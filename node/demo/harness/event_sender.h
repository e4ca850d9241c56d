// Delivers events to peers on loopback, as Slack and a load balancer do together. An event goes to
// a random peer, or to the next one that responds, and a failure is retried on Slack's schedule.
// WebClient's threading rules apply.
#pragma once

#include <cstddef>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "node/net/http_client.h"
#include "node/net/web_client.h"

namespace node::cli {

// Returns the request in which Slack sends an event, a command or an interaction, signed now.
[[nodiscard]] HttpCall signed_body(std::string body, std::string_view signing_secret,
                                   std::size_t retry = 0);

class EventSender {
 public:
  explicit EventSender(boost::asio::io_context& io)
      : io_(io), web_(io, {.active_max = kConcurrentMax}) {}

  // Events are discarded while there are no ports.
  void set_receivers(std::vector<std::uint16_t> ports, std::string signing_secret);
  void send(std::string body, std::size_t retry = 0);
  // Holds back all events and retries, or sends those that were held.
  void hold(bool holding);

  // Whether no request is in flight. A retry may still be scheduled.
  [[nodiscard]] bool idle() const { return web_.pending() == 0; }

 private:
  static constexpr std::size_t kConcurrentMax = 32;  // So that a slow event delays no other.

  struct Attempt {
    std::string body;
    std::size_t retry = 0;
    std::vector<std::uint16_t> untried;
  };

  void try_next_peer(Attempt attempt);
  void schedule_retry(const Attempt& failed);

  boost::asio::io_context& io_;
  WebClient web_;
  std::vector<std::uint16_t> ports_;
  std::string signing_secret_;
  std::minstd_rand random_;
  bool holding_ = false;
  std::vector<Attempt> held_;
};

}  // namespace node::cli
