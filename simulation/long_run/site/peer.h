// Sends requests to the peer of a long run, or to the balancer in front of several.
#pragma once

#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "simulation/long_run/site/peers.h"

namespace simulation::long_run {

inline constexpr const char* kOperatorCredential = "Bearer operator.simulation";

struct Reply {
  int status = 0;  // Zero while the peer is down.
  std::string text{};
  std::map<std::string, std::string> headers{};

  [[nodiscard]] bool is_ok() const { return status / 100 == 2; }
  // Null unless the text is JSON.
  [[nodiscard]] nlohmann::json body() const;
};

class Peer {
 public:
  Peer(Providers& providers, const Story& story);

  [[nodiscard]] Time now() const { return peers_->now(); }
  [[nodiscard]] Peers& peers() { return *peers_; }

  // `credential` is an Authorization header, a cookie, or empty.
  Reply call(const std::string& method, const std::string& target, const nlohmann::json& body = {},
             const std::string& credential = kOperatorCredential);
  // Types `/ir text` in a channel without an incident.
  Reply command(const std::string& user, const std::string& text);
  // Passes on a text that Twilio has received.
  Reply reply_by_text(const std::string& number, const std::string& text);
  Reply call_as_twilio(const std::string& target, const std::map<std::string, std::string>& form);

  [[nodiscard]] bool is_running() const { return peers_->is_running(); }

  // Returns the error in the reply to the latest request, once. Empty if there was none.
  std::string take_error() { return std::exchange(error_, ""); }

 private:
  Reply send(node::HttpRequest request);

  Providers& providers_;
  std::unique_ptr<Peers> peers_;
  std::string error_;
};

}  // namespace simulation::long_run
