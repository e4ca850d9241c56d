// What all peers know about one destination of an Outbox. None of it is secret.
//
// The ledger uses two paths of the destination's document, which may have others:
//
//   status     a DestinationStatus
//   handovers  a number that selects the sending peer. The greatest sibling counts.
//
// A *receipt* says that a message needs no further attempt. It is a timeline record of that
// document, named after the message's time and id, so it expires by the message's age.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "slack/runtime/feature/context.h"

namespace slack::work {

// How often the sender rewrites an unchanged status, to show that the destination still exists.
inline constexpr std::chrono::hours kStatusRefresh{1};

struct DestinationStatus {
  std::string host;
  std::string filter;  // Describes which messages the destination gets.
  std::uint64_t waiting = 0;
  std::uint64_t given_up = 0;
  crdt::WallTime succeeded_at;  // Like the other times, the epoch if there is none.
  crdt::WallTime failed_at;
  std::string error;
  std::uint64_t attempts = 0;   // Of the message that failed last.
  crdt::WallTime paused_until;  // As the receiver asked.
  crdt::WallTime written_at;
  // The sorted tag_of() each message that the writer has. Without a list, it may have any.
  std::optional<std::vector<std::uint16_t>> tags{};

  static auto fields(auto& self) {
    return std::tie(self.host, self.filter, self.waiting, self.given_up, self.succeeded_at,
                    self.failed_at, self.error, self.attempts, self.paused_until, self.written_at,
                    self.tags);
  }

  [[nodiscard]] bool writer_may_have(crdt::BytesView receipt) const;

  bool operator==(const DestinationStatus&) const = default;
};

[[nodiscard]] DestinationStatus read_destination_status(const crdt::Document& document);

class Ledger {
 public:
  Ledger(FeatureContext& context, std::string key) : context_(context), key_(std::move(key)) {}

  [[nodiscard]] DestinationStatus status() const;
  void write(DestinationStatus status);

  [[nodiscard]] std::uint64_t handovers() const;
  void write_handovers(std::uint64_t handovers);

  [[nodiscard]] crdt::Bytes receipt_key(crdt::WallTime time, const crdt::RequestId& id) const;
  [[nodiscard]] bool has_receipt(crdt::BytesView key) const;
  void add_receipt(const crdt::Bytes& key);

 private:
  FeatureContext& context_;
  std::string key_;
};

// Returns the message id within a receipt's key.
[[nodiscard]] inline crdt::BytesView message_id_in(crdt::BytesView receipt) {
  return receipt.substr(receipt.size() - std::min(receipt.size(), sizeof(crdt::RequestId)));
}

// Returns 16 bits of that id.
[[nodiscard]] std::uint16_t tag_of(crdt::BytesView receipt);

}  // namespace slack::work
