#include "slack/runtime/work/ledger.h"

#include <algorithm>
#include <tuple>

#include "crdt/base/byte_io.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::work {
namespace {

constexpr std::string_view kDestinationStatusPath = "status";
constexpr std::string_view kHandoversPath = "handovers";
// Peers must write equal values. The first byte differs from those of an incident's records.
constexpr std::string_view kReceiptValue = "w";

}  // namespace

std::uint16_t tag_of(crdt::BytesView receipt) {
  crdt::ByteReader id(message_id_in(receipt));
  std::ignore = id.number();
  return static_cast<std::uint16_t>(id.number());
}

bool DestinationStatus::writer_may_have(crdt::BytesView receipt) const {
  return !tags || std::ranges::binary_search(*tags, tag_of(receipt));
}

DestinationStatus read_destination_status(const crdt::Document& document) {
  const crdt::Leaf* latest = document.winner(kDestinationStatusPath);
  if (latest == nullptr) return {};
  auto status = unpack<DestinationStatus>(latest->value);
  for (const crdt::Leaf& leaf : document.at(kDestinationStatusPath)) {
    const auto other = unpack<DestinationStatus>(leaf.value);
    status.given_up = std::max(status.given_up, other.given_up);
    status.succeeded_at = std::max(status.succeeded_at, other.succeeded_at);
  }
  return status;
}

DestinationStatus Ledger::status() const {
  const auto document = context_.document(key_);
  return document ? read_destination_status(**document) : DestinationStatus();
}

void Ledger::write(DestinationStatus status) {
  status.written_at = context_.now().wall;
  context_.update(key_, status.written_at,
                  [&](crdt::Edit& edit) { edit.write(kDestinationStatusPath, pack(status)); });
}

std::uint64_t Ledger::handovers() const {
  const auto document = context_.document(key_);
  if (!document) return 0;
  std::uint64_t greatest = 0;
  for (const crdt::Leaf& leaf : (*document)->at(kHandoversPath)) {
    greatest = std::max(greatest, unpack<std::uint64_t>(leaf.value));
  }
  return greatest;
}

void Ledger::write_handovers(std::uint64_t handovers) {
  context_.update(key_, context_.now().wall,
                  [&](crdt::Edit& edit) { edit.write(kHandoversPath, pack(handovers)); });
}

crdt::Bytes Ledger::receipt_key(crdt::WallTime time, const crdt::RequestId& id) const {
  return timeline_key(key_, time, id);
}

// A corrupt receipt was written once, so it counts.
bool Ledger::has_receipt(crdt::BytesView key) const {
  const auto value = context_.record(key);
  return !value || value->has_value();
}

void Ledger::add_receipt(const crdt::Bytes& key) {
  context_.commit({{}, {{key, crdt::Bytes(kReceiptValue)}}});
}

}  // namespace slack::work
