#include "gossip/receive/push_buffer.h"

#include <iterator>
#include <utility>

#include "crdt/base/deadline.h"
#include "gossip/protocol/peer_limits.h"

namespace gossip {
namespace {

// Estimates the memory that a buffered push uses.
std::size_t memory_of(const Push& push) {
  std::size_t bytes = sizeof(Push);
  for (const crdt::DocumentDelta& part : push.change.deltas) {
    const crdt::Delta& delta = part.delta;
    const std::size_t dots =
        delta.after.entries().size() + delta.advance.entries().size() + delta.killed.size();
    bytes += sizeof(part) + part.key.size() + dots * sizeof(crdt::Dot);
    for (const crdt::Leaf& leaf : delta.written) {
      bytes += sizeof(leaf) + leaf.path.size() + leaf.origin.author.size() + leaf.value.size();
    }
  }
  for (const crdt::Record& record : push.change.records) {
    bytes += sizeof(record) + record.key.size() + record.value.size();
  }
  return bytes;
}

}  // namespace

bool PushBuffer::add(crdt::Instant now, LinkId link, const Push& push) {
  Queue& queue = queues_.try_emplace(link, Queue{now + timeout_}).first->second;
  if (queue.pushes.emplace(push.seq, push).second) queue.bytes += memory_of(push);
  return queue.pushes.size() <= PeerLimits::kBufferedPushesMax &&
         queue.bytes <= PeerLimits::kBufferedBytesMax;
}

void PushBuffer::retry(const Apply& apply) {
  while (std::exchange(store_changed_, false)) {
    for (auto& [link, queue] : queues_) {
      for (auto entry = queue.pushes.begin(); entry != queue.pushes.end();) {
        const bool applied = apply(link, entry->second);
        if (applied) queue.bytes -= memory_of(entry->second);
        entry = applied ? queue.pushes.erase(entry) : std::next(entry);
      }
    }
    std::erase_if(queues_, [](const auto& entry) { return entry.second.pushes.empty(); });
  }
}

bool PushBuffer::expired(crdt::Instant now, LinkId link) const {
  const auto found = queues_.find(link);
  return found != queues_.end() && found->second.expires_at <= now;
}

std::optional<crdt::Instant> PushBuffer::wake_at() const {
  std::optional<crdt::Instant> earliest;
  for (const auto& [link, queue] : queues_) crdt::keep_earliest(earliest, queue.expires_at);
  return earliest;
}

}  // namespace gossip
