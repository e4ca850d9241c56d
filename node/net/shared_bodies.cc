#include "node/net/shared_bodies.h"

namespace node {

SharedBodies::Body SharedBodies::share(std::string bytes) {
  if (const auto known = bodies_.find({bytes.size(), bytes}); known != bodies_.end())
    return known->second.lock();
  auto owned = std::make_unique<const std::string>(std::move(bytes));
  const auto entry = bodies_.try_emplace({owned->size(), *owned}).first;
  bytes_ += owned->size();
  Body body(owned.release(), [this, entry](const std::string* unused) {
    bytes_ -= unused->size();
    bodies_.erase(entry);
    delete unused;
  });
  entry->second = body;
  return body;
}

std::size_t SharedBodies::largest_bytes() const {
  return bodies_.empty() ? 0 : bodies_.rbegin()->first.first;
}

}  // namespace node
