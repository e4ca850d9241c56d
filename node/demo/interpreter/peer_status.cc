#include "node/demo/interpreter/peer_status.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "node/demo/language/people.h"

namespace node::cli {

crdt::Result<PeerStatus> parse_peer_status(std::string_view body) {
  try {
    const nlohmann::json json = nlohmann::json::parse(body);
    PeerStatus status;
    status.name = json.at("name");
    status.log_head = json.at("log_head");
    status.documents = json.at("documents");
    status.records = json.at("records");
    status.conflicts = json.value("conflicts", std::uint64_t{0});
    status.state_hash = json.at("state_hash");
    status.read_only = json.at("read_only");
    status.ready = json.at("ready");
    for (const nlohmann::json& peer : json.at("peers")) {
      status.peers.push_back(
          {peer.at("name"), peer.at("state"), peer.value("lag", std::uint64_t{0})});
    }
    return status;
  } catch (const nlohmann::json::exception& error) {
    return crdt::Error("cannot parse the peer's status: " + std::string(error.what()));
  }
}

crdt::Result<void> require_settled(const std::vector<SeenPeer>& peers,
                                   const std::function<bool(int, int)>& can_link) {
  for (int from = 1; from <= std::ssize(peers); ++from) {
    const auto& seen = peers.begin()[from - 1].status;
    for (int to = 1; seen && to <= std::ssize(peers); ++to) {
      const SeenPeer& other = peers.begin()[to - 1];
      const auto link = std::ranges::find(seen->peers, other.name, &LinkStatus::name);
      const std::string state = link == seen->peers.end() ? "unknown" : link->state;
      const bool reaches = to != from && other.status && can_link(from, to);
      if (reaches != (state == "linked"))
        return crdt::Error(
            crdt::concat(name_of(from), " sees its link to ", name_of(to), " as ", state));
      if (reaches && other.status->state_hash != seen->state_hash)
        return crdt::Error(crdt::concat(name_of(from), " and ", name_of(to), " differ"));
    }
  }
  return {};
}

crdt::Error unsettled_after(std::chrono::milliseconds time, const crdt::Error& obstacle) {
  return crdt::Error("the peers did not converge within " + std::to_string(time.count() / 1000) +
                     " s: " + obstacle.message);
}

}  // namespace node::cli
