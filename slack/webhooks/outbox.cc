#include "slack/webhooks/outbox.h"

#include <algorithm>
#include <utility>

namespace slack::webhooks {
namespace {

constexpr std::size_t kTextBytesPerSlot = 1'024;  // Several times the size of a typical event.

std::size_t text_bytes_of(const Delivery& delivery) {
  return delivery.message.event().before.size() + delivery.message.event().after.size();
}

}  // namespace

bool Outbox::full() const {
  return size() >= size_max_ || text_bytes_ >= size_max_ * kTextBytesPerSlot;
}

std::optional<std::uint64_t> Outbox::oldest_row() const {
  std::optional<std::uint64_t> oldest;
  for (const auto& [position, delivery] : deliveries_) {
    oldest = std::min(oldest.value_or(delivery.row), delivery.row);
  }
  return oldest;
}

void Outbox::add(Delivery delivery) {
  if (!positions_.emplace(delivery.receipt, ++added_).second) return;
  text_bytes_ += text_bytes_of(delivery);
  deliveries_.emplace(added_, std::move(delivery));
}

Delivery* Outbox::find(const crdt::Bytes& receipt) {
  const auto found = positions_.find(receipt);
  return found == positions_.end() ? nullptr : &deliveries_.at(found->second);
}

void Outbox::erase(const crdt::Bytes& receipt) {
  const auto position = positions_.extract(receipt);
  if (position) text_bytes_ -= text_bytes_of(deliveries_.extract(position.mapped()).mapped());
}

}  // namespace slack::webhooks
