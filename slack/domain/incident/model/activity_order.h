// Turns an incident's timeline records into one sequence of activities, the same on every peer.
//
// 1. Activities sort by their CausalOrder, then by request id.
// 2. A request appears once: as the first of its activities, if several peers handled it.
//    Handlings::kAll keeps the others too.
// 3. An Entry stands for its request only if no typed activity of that request is as old.
//
// No activity sorts before the second in its record's key. A reader that adds records in key order
// can therefore take the sequence piece by piece, and needs only about 50 bytes per request.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <utility>
#include <variant>

#include "slack/domain/incident/model/events.h"

namespace slack::incident {

// Which activities to keep of a request that several peers handled.
enum class Handlings { kFirst, kAll };

class ActivityOrder {
 public:
  static constexpr std::uint64_t kNoLimit = std::numeric_limits<std::uint64_t>::max();

  explicit ActivityOrder(Handlings handlings = Handlings::kFirst) : handlings_(handlings) {}

  // Ignores a record that cannot be decoded.
  void add(crdt::BytesView record);

  // Returns the next activity if it sorts before the Unix time `second`. REQUIRES that all records
  // of earlier seconds have been added.
  [[nodiscard]] std::optional<Activity> take(std::uint64_t second = kNoLimit);

 private:
  struct Request {
    std::uint32_t first_typed = std::numeric_limits<std::uint32_t>::max();  // A Unix time.
    bool taken = false;
  };

  [[nodiscard]] Request& state_of(const crdt::RequestId& request);

  Handlings handlings_;
  // An Entry stays encoded, because most are never needed.
  std::multimap<std::pair<CausalOrder, crdt::RequestId>, std::variant<Activity, crdt::Bytes>> held_;
  std::map<std::uint64_t, Request> requests_;  // By a hash of the id.
};

}  // namespace slack::incident
