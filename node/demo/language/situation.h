// The peers and faults that a scenario's lines have produced so far. It needs no cluster, so a file
// can be checked before it runs.
#pragma once

#include <array>
#include <chrono>
#include <map>
#include <set>
#include <string>

#include "node/demo/language/line.h"

namespace node::cli {

enum class PeerCondition { kUp, kDown, kFrozen, kRemoved };

struct PeerSituation {
  PeerCondition condition = PeerCondition::kUp;
  bool is_disk_full = false;
  std::chrono::seconds clock_ahead{0};
};

// One direction of a link.
struct LinkSituation {
  bool is_cut = false;
  std::chrono::milliseconds latency{0};
  bool is_unnoticed = false;  // The cut resets no connection, and no step waits for its detection.

  bool operator==(const LinkSituation&) const = default;
};

struct SiteSituation {
  PeerSet peers;
  bool is_lost = false;

  bool operator==(const SiteSituation&) const = default;
};

struct Situation : LineScope {
  enum class Section { kHead, kSteps, kFinally };

  Situation() = default;
  explicit Situation(int count) { peers = count; }

  Section section = Section::kHead;
  bool has_peers = false;
  bool has_begin = false;
  bool has_samples = true;
  bool may_lack_newest_peer = false;  // `try` has added it, so it may have to be added again.
  std::map<int, std::set<std::string>> providers{};  // By peer, or by 0 for all others.
  std::set<std::string> providers_down{};
  std::map<std::string, SiteSituation> sites{};
  std::map<std::string, HeartbeatLine> heartbeats{};  // The latest line about each.

  [[nodiscard]] bool has_provider(int number, const std::string& name) const;
  [[nodiscard]] bool has_provider(const std::string& name) const;  // On any peer.

  [[nodiscard]] PeerSituation& peer(int number) { return peers_.at(number); }
  [[nodiscard]] const PeerSituation& peer(int number) const { return peers_.at(number); }
  [[nodiscard]] LinkSituation& link(int from, int to) { return links_.at(from * kSlots + to); }
  [[nodiscard]] const LinkSituation& link(int from, int to) const {
    return links_.at(from * kSlots + to);
  }

  [[nodiscard]] PeerSet members() const;  // All but the removed peers.
  [[nodiscard]] PeerSet running() const;  // Without the frozen ones.
  // Fails unless the peer can take a request.
  [[nodiscard]] crdt::Result<void> require_up(int number) const;
  // Whether both are up, and neither direction is cut.
  [[nodiscard]] bool can_link(int a, int b) const;
  // Whether all members can link to each other.
  [[nodiscard]] bool is_connected() const;
  [[nodiscard]] bool has_unnoticed_cut() const;

  // Fails if the line is impossible now, or is a fault that would change nothing.
  [[nodiscard]] crdt::Result<Situation> after(DemoLine line) const;

 private:
  static constexpr int kSlots = kScenarioPeersMax + 1;

  std::array<PeerSituation, kSlots> peers_{};
  std::array<LinkSituation, std::size_t{kSlots} * kSlots> links_{};
};

// Returns "1 2 3".
[[nodiscard]] std::string numbers_of(const PeerSet& peers);

}  // namespace node::cli
