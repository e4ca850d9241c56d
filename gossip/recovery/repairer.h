// Requests copies of corrupt documents and records from the neighbors, and hands their answers to
// the repository. In a sparse cluster, the neighbors have everything that the other peers have.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "crdt/repository/read_view.h"
#include "crdt/repository/repair_queue.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/link/link.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/output.h"

namespace gossip {

class Repairer {
 public:
  // Open document requests per link. Each answer may take PeerLimits::kFragmentBytesMax.
  static constexpr std::size_t kRequestsMax = 16;

  Repairer(crdt::ReadView& repository, crdt::RepairQueue& repairs, const PeerTable& peers)
      : repository_(repository), repairs_(repairs), peers_(peers) {}

  // Requests the corrupt items that this peer has not been asked for.
  void request(Link& link);
  // Accepts the peer's copy of a record that the caller requests itself.
  void expect_record(const Link& link, const crdt::Bytes& key) {
    states_[link.id].records.insert(key);
  }

  // `fragment` is nullptr if the peer has no intact copy.
  void on_document(const Link& link, const std::string& key, const crdt::Fragment* fragment);
  // The peer's answer could not be merged. The document will be requested again.
  void on_merge_failed(const Link& link, const std::string& key);
  // Returns whether the record was requested.
  bool on_record(const Link& link, const crdt::Bytes& key);
  void on_record_lacking(const Link& link, const crdt::Bytes& key);
  // Stops waiting for answers from peers that have left the cluster.
  void on_peers_removed() { repairs_.reconsider(sources()); }
  // Discards the link's open requests.
  void forget(LinkId link) { states_.erase(link); }

  [[nodiscard]] bool awaits(const Link& link, const std::string& key) const {
    return states_.get(link.id).documents.contains(key);
  }
  // Whether the stored document is unreadable, so that a fragment cannot be merged into it.
  [[nodiscard]] bool unreadable(const std::string& key) const;

 private:
  struct Requests {
    std::set<std::string> documents;
    std::set<crdt::Bytes> records;
  };

  [[nodiscard]] std::set<crdt::Bytes> sources() const;

  crdt::ReadView& repository_;
  crdt::RepairQueue& repairs_;
  const PeerTable& peers_;
  PerLink<Requests> states_;
};

}  // namespace gossip
