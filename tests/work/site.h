// One peer with a fake Slack and fake providers, which runs the steps of actions.txt.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "node/engine/memory_store.h"
#include "node/engine/virtual_peer.h"
#include "slack/fake/providers.h"
#include "slack/fake/web_api.h"
#include "tests/work/counting_store.h"

namespace tests::work {

// Monday, 2 March 2026, 12:00 UTC.
inline constexpr crdt::WallTime kFirstMoment{std::chrono::seconds(1'772'452'800)};

class Site {
 public:
  Site();

  // Only a peer with the bot token draws boards and creates channels.
  void restart(bool has_bot_token);
  void pass(std::chrono::milliseconds time) { peer_->pass(time); }
  [[nodiscard]] const crdt::Now& now() const { return peer_->now(); }

  // Both throw if the reply is not the expected one.
  nlohmann::json call(const std::string& method, const std::string& target,
                      const nlohmann::json& body = {});
  void run(const std::string& step);

  [[nodiscard]] Counts& counts() { return counted_.counts; }

  // By their names, which begin with a dollar sign. That of a person is their cookie.
  std::map<std::string, std::string, std::greater<>> variables;
  slack::fake::SlackWebApi slack{"xoxb-work", {.record_payloads = false}};

 private:
  // Writes other documents, uncounted, until the cache has unloaded the ones that it had.
  void crowd_cache();
  [[nodiscard]] std::string expanded(std::string text) const;
  [[nodiscard]] const std::string& cookie_of(const std::string& user);
  node::HttpReply send(node::HttpRequest request);
  node::HttpReply command(const std::string& user, const std::string& line,
                          const std::string& channel);

  slack::fake::FakeProviders providers_;
  node::ReplicaConfig config_;
  node::MemoryStore store_;
  CountingStore counted_{store_};
  std::unique_ptr<node::VirtualPeer> peer_;
  std::uint64_t requests_ = 0;
};

// The people with these numbers have Slack accounts.
inline constexpr int kSlackUsers = 10;
[[nodiscard]] inline std::string slack_id_of(int person) {
  return "U0PERSON0" + std::to_string(person);
}

}  // namespace tests::work
