// Real replicas in virtual time, used only through their API and the team's phones.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "tests/node/sequences/events.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"

namespace tests::sequences {

// Its functions throw if Muster refuses anything but a command.
class Site {
 public:
  explicit Site(const Setup& setup);

  // Returns the reply to a command. A wait does nothing.
  std::string perform(const Event& event);
  void pass_until(Time time);

  [[nodiscard]] std::vector<Message> take_messages() { return std::exchange(messages_, {}); }
  // By the name of each firing alert.
  [[nodiscard]] std::map<std::string, Status> statuses(std::size_t peer);

 private:
  node::HttpReply call(const std::string& method, const std::string& target,
                       const nlohmann::json& body, const std::string& credential = kOperator,
                       std::size_t peer = 0);
  nlohmann::json require(const std::string& method, const std::string& target,
                         const nlohmann::json& body = {},
                         const std::string& credential = kOperator);
  [[nodiscard]] std::string credential_of(const Person& person);
  void report(const Event& event);
  void change_rota(const Event& event);
  [[nodiscard]] std::string command(const Event& event);
  void answer_posts();
  void receive(const slack::HttpCall& post);
  [[nodiscard]] Time time_of(crdt::WallTime time) const;

  Setup setup_;
  ReplicaCluster cluster_;
  crdt::WallTime start_;
  std::size_t effects_seen_ = 0;
  std::vector<Message> messages_;
  std::map<Person, std::string> cookies_;
  std::map<Person, std::string> absences_;
  std::string disk_id_;
  std::string incident_id_;  // Disk's, or the one that Ann has declared.
};

}  // namespace tests::sequences
