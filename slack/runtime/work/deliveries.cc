#include "slack/runtime/work/deliveries.h"

#include <algorithm>
#include <utility>

#include "slack/runtime/work/ledger.h"

namespace slack::work {
namespace {

constexpr std::size_t kBytesPerDelivery = 1'024;  // Several times the size of a typical message.

}  // namespace

bool Deliveries::full() const {
  return size() >= size_max_ || bytes_ >= size_max_ * kBytesPerDelivery;
}

std::optional<std::uint64_t> Deliveries::oldest_row() const {
  std::optional<std::uint64_t> oldest;
  for (const auto& [position, delivery] : waiting_) {
    oldest = std::min(oldest.value_or(delivery.row), delivery.row);
  }
  return oldest;
}

void Deliveries::add(Delivery delivery) {
  if (!positions_.emplace(delivery.receipt, ++added_).second) return;
  bytes_ += delivery.bytes;
  waiting_.emplace(added_, std::move(delivery));
}

Delivery* Deliveries::find(const crdt::Bytes& receipt) {
  const auto found = positions_.find(receipt);
  return found == positions_.end() ? nullptr : &waiting_.at(found->second);
}

void Deliveries::settle(const crdt::Bytes& receipt) {
  const auto [id, is_new] = settled_ids_.emplace(message_id_in(receipt));
  if (is_new) settled_order_.push_back(*id);
  if (settled_order_.size() > kSettledIdsMax) {
    settled_ids_.erase(settled_order_.front());
    settled_order_.pop_front();
  }
  // This comes last, because `receipt` may belong to the delivery.
  const auto position = positions_.extract(receipt);
  if (position) bytes_ -= waiting_.extract(position.mapped()).mapped().bytes;
}

bool Deliveries::repeats(crdt::BytesView receipt) const {
  return settled_ids_.contains(message_id_in(receipt));
}

}  // namespace slack::work
