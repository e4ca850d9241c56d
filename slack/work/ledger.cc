#include "slack/work/ledger.h"

#include <algorithm>

#include "slack/feature/packed.h"
#include "slack/feature/timeline_key.h"

namespace slack::work {
namespace {

constexpr std::string_view kDestinationStatusPath = "status";
constexpr std::string_view kHandoversPath = "handovers";
// Peers must write equal values. The first byte differs from those of an incident's records.
constexpr std::string_view kReceiptValue = "w";

// Two peers can get different external ids for one message, so each id has a record of its own, in
// the second of the receipt. Its value is this prefix and the id.
crdt::Bytes external_id_prefix(crdt::BytesView receipt) {
  return crdt::Bytes(kReceiptValue).append(message_id_in(receipt));
}

}  // namespace

DestinationStatus Ledger::status() const {
  const auto document = context_.document(key_);
  const crdt::Leaf* latest = document ? (*document)->winner(kDestinationStatusPath) : nullptr;
  if (latest == nullptr) return {};
  auto status = unpack<DestinationStatus>(latest->value);
  for (const crdt::Leaf& leaf : (*document)->at(kDestinationStatusPath)) {
    const auto other = unpack<DestinationStatus>(leaf.value);
    status.given_up = std::max(status.given_up, other.given_up);
    status.succeeded_at = std::max(status.succeeded_at, other.succeeded_at);
  }
  return status;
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

void Ledger::add_receipt(const crdt::Bytes& key, const std::string& external_id) {
  crdt::Change change{{}, {{key, crdt::Bytes(kReceiptValue)}}};
  if (!external_id.empty()) {
    change.records.push_back(
        {receipt_key(timeline_time(key), crdt::request_id_of({key, external_id})),
         external_id_prefix(key) + external_id});
  }
  context_.commit(change);
}

std::vector<std::string> Ledger::external_ids(crdt::BytesView receipt) const {
  const crdt::BytesView second = receipt.substr(0, receipt.size() - message_id_in(receipt).size());
  const crdt::Bytes prefix = external_id_prefix(receipt);
  std::vector<std::string> ids;
  std::ignore = context_.scan_records(second, second, [&](crdt::BytesView, crdt::BytesView value) {
    if (value.starts_with(prefix)) ids.emplace_back(value.substr(prefix.size()));
    return true;
  });
  return ids;
}

}  // namespace slack::work
