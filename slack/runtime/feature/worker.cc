#include "slack/runtime/feature/worker.h"

#include <algorithm>

#include "crdt/base/deadline.h"

namespace slack::work {
namespace {

bool has_prefix_of(const Prefixes& prefixes, std::string_view key) {
  return std::ranges::any_of(prefixes, [&](std::string_view one) { return key.starts_with(one); });
}

}  // namespace

Workers::Workers(std::initializer_list<Worker*> workers) {
  for (Worker* worker : workers) {
    entries_.push_back({worker, worker->follows()});
    for (const std::string_view prefix : entries_.back().prefixes) {
      if (!has_prefix_of(prefixes_, prefix)) prefixes_.push_back(prefix);
    }
  }
}

bool Workers::is_following(std::string_view key) const { return has_prefix_of(prefixes_, key); }

bool Workers::changed(const Change& change) {
  bool is_taken = true;
  for (const auto& [worker, prefixes] : entries_) {
    if (has_prefix_of(prefixes, change.key) && !worker->changed(change)) is_taken = false;
  }
  return is_taken;
}

std::optional<crdt::Instant> Workers::tick() {
  std::optional<crdt::Instant> deadline;
  for (const Entry& entry : entries_) crdt::keep_earliest(deadline, entry.worker->tick());
  return deadline;
}

std::optional<std::uint64_t> Workers::oldest_row() const {
  std::optional<std::uint64_t> oldest;
  for (const Entry& entry : entries_) {
    if (const auto row = entry.worker->oldest_row()) oldest = std::min(oldest.value_or(*row), *row);
  }
  return oldest;
}

}  // namespace slack::work
