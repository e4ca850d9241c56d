// A Mesh whose members come from a signed roster instead of their configurations.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "gossip/peer/peer.h"
#include "gossip/roster/join.h"
#include "tests/support/gossip/mesh.h"
#include "tests/support/gossip/roster_entries.h"

namespace test {

class RosterMesh {
 public:
  explicit RosterMesh(std::size_t nodes, bool listed = false, std::size_t mesh_max = 32)
      : mesh(nodes, 11, [&](std::size_t at, gossip::Config& config) {
          config.peers.clear();
          config.identity = tests::identity(name(at));
          config.mesh_max = mesh_max;
          set_up(config);
          for (std::size_t i = 0; i < nodes; ++i) {
            const gossip::Member founder = member(i, gossip::RosterState::kActive, 1);
            config.roster.push_back(by_operator(founder));
            if (!listed || i == at) continue;
            config.peers.push_back({founder.name, founder.address, founder.node_key});
          }
        }) {}

  void set_up(gossip::Config& config) const {
    config.operators = {verify_key_of(world.operator_seed)};
    config.cluster_secret.emplace();
    config.member_secrets = "shared";
  }
  static std::string name(std::size_t i) { return std::string(1, static_cast<char>('a' + i)); }
  static gossip::Member member(std::size_t i, gossip::RosterState state, std::uint64_t version) {
    gossip::Member about = tests::member(name(i), state, version);
    about.address = std::to_string(i);
    return about;
  }
  [[nodiscard]] crdt::Record by_operator(const gossip::Member& about) const {
    return to_record(tests::kCluster, world.by_operator(about));
  }
  void set_state(std::size_t i, gossip::RosterState state, std::uint64_t version,
                 std::size_t at = 0) {
    ASSERT_TRUE(mesh.submit(at, by_operator(member(i, state, version))).has_value());
  }

  [[nodiscard]] gossip::Token token(std::uint8_t number, std::size_t sponsor = 0,
                                    int expires = 1'000'000) const {
    gossip::TokenId id{};
    id.fill(number);
    return {tests::kCluster,
            make_permit(tests::kCluster, world.operator_seed, id, tests::wall(expires), 'x',
                        verify_key_of(tests::seed(number))),
            gossip::hash_of({verify_key_of(world.operator_seed)}),
            tests::seed(number),
            gossip::joining_key({}, id),
            {{std::to_string(sponsor), key(sponsor)}}};
  }
  // Returns the join request of a new node called `name`, whose address will be `index`.
  static gossip::JoinRequest request(const gossip::Token& token, const std::string& name,
                                     std::size_t index) {
    return request_to_join(token, tests::identity(name), name, std::to_string(index));
  }
  crdt::Result<gossip::JoinAnswer> join(const gossip::Token& token, const std::string& name,
                                        std::size_t index, std::size_t sponsor = 0) {
    return mesh.join(sponsor, token, tests::identity(name), request(token, name, index));
  }
  // Starts the node that received `answer`.
  std::size_t add(const std::string& name, const gossip::JoinAnswer& answer) {
    gossip::Config config;
    config.cluster = tests::kCluster;
    config.identity = tests::identity(name);
    config.roster = answer.entries;
    set_up(config);
    return mesh.add(config);
  }
  gossip::RosterState state(std::size_t at, const gossip::PublicKey& key) {
    const gossip::RosterStatus* status = mesh.peer(at).roster().find(key);
    EXPECT_NE(status, nullptr);
    return status == nullptr ? gossip::RosterState::kRemoved : status->member.state;
  }
  static gossip::PublicKey key(std::size_t i) { return public_key_of(tests::identity(name(i))); }
  std::size_t linked(std::size_t at) {
    const auto all = mesh.status(at);
    return static_cast<std::size_t>(std::count_if(
        all.begin(), all.end(), [](const auto& peer) { return peer.state == "linked"; }));
  }
  void deliver() {
    while (mesh.deliver_one()) {
    }
  }

  tests::Admissions world;
  Mesh mesh;
};

}  // namespace test
