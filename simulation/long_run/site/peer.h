// One production replica on a store in memory. Time jumps to each deadline that the replica sets.
#pragma once

#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "node/engine/driver.h"
#include "node/engine/memory_store.h"
#include "simulation/core/random_stream.h"
#include "simulation/long_run/site/providers.h"

namespace simulation::long_run {

inline constexpr const char* kOperatorCredential = "Bearer operator.long-run";

struct Reply {
  int status = 0;  // Zero while the peer is down.
  std::string text{};
  std::map<std::string, std::string> headers{};

  [[nodiscard]] bool is_ok() const { return status / 100 == 2; }
  // Null unless the text is JSON.
  [[nodiscard]] nlohmann::json body() const;
};

class Peer final : private node::Performer {
 public:
  Peer(Providers& providers, bool has_slack);

  [[nodiscard]] Time now() const { return now_; }
  void advance_to(Time time);

  // `credential` is an Authorization header, a cookie, or empty.
  Reply call(const std::string& method, const std::string& target, const nlohmann::json& body = {},
             const std::string& credential = kOperatorCredential);
  // Types `/ir text` in a channel without an incident.
  Reply command(const std::string& user, const std::string& text);
  // Passes on a text that Twilio has received.
  Reply reply_by_text(const std::string& number, const std::string& text);

  [[nodiscard]] bool is_running() const { return driver_ != nullptr; }
  void stop() { driver_.reset(); }
  void start();

  [[nodiscard]] node::MemoryStore& store() { return store_; }

 private:
  void perform(node::Effects&& effects) override;
  void drop_links() override {}
  void drop_exchanges(node::ExchangeId) override {}

  Reply send(node::HttpRequest request);
  void run_queued();
  // Returns false, and lets no time pass, if the next deadline is after `limit`.
  bool wake_by(Time limit);
  [[nodiscard]] crdt::Now clocks() const;

  Providers& providers_;
  RandomStream random_;
  node::ReplicaConfig config_;
  node::MemoryStore store_;
  std::unique_ptr<node::Driver> driver_;
  Time now_{0};
  node::ExchangeId exchange_;
  Reply reply_;  // To that exchange.
};

}  // namespace simulation::long_run
