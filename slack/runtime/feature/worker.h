// One part of a feature's background work, and the list of a feature's parts.
// See docs/design/features.md.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/log_row.h"

namespace slack::work {

// The log row `row` has touched the document or record `key`, on this peer or on another.
struct Change {
  std::string_view key;
  std::uint64_t row = 0;
  crdt::Touch touch{};  // Of a document. If it is not known, it stands for anything.
};

// Prefixes of the keys of documents or records. The views must outlive the worker.
using Prefixes = std::vector<std::string_view>;

class Worker {
 public:
  virtual ~Worker() = default;

  // Is read once, and must not use the store.
  [[nodiscard]] virtual Prefixes follows() const = 0;
  // The newest change to each followed key is reported at least once. Return false to have the row
  // reported again later, to all workers that follow it. No later row is reported until then.
  virtual bool changed(const Change& change) = 0;
  // Runs at the end of most batches, so it must be cheap when idle. Returns the next deadline.
  [[nodiscard]] virtual std::optional<crdt::Instant> tick() = 0;
  // Returns the oldest reported row whose work is unfinished, so that a restart reports it again.
  // Only a worker that finds its work in the store after a restart may always return nothing.
  [[nodiscard]] virtual std::optional<std::uint64_t> oldest_row() const = 0;
};

// A worker that follows no keys. Its work comes from the clock, from requests or from other parts.
class Ticker : public Worker {
 public:
  [[nodiscard]] Prefixes follows() const final { return {}; }
  bool changed(const Change&) final { return true; }
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const final { return std::nullopt; }
};

// Several workers as one. They get each change, and their ticks, in the order of the list.
class Workers final : public Worker {
 public:
  Workers() = default;
  // The workers must be constructed already, and must outlive the list.
  Workers(std::initializer_list<Worker*> workers);

  // Whether any worker follows anything, or this key.
  [[nodiscard]] bool is_following() const { return !prefixes_.empty(); }
  [[nodiscard]] bool is_following(std::string_view key) const;

  [[nodiscard]] Prefixes follows() const override { return prefixes_; }
  bool changed(const Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override;

 private:
  struct Entry {
    Worker* worker;
    Prefixes prefixes;
  };

  std::vector<Entry> entries_;
  Prefixes prefixes_;  // Of all entries, each once.
};

}  // namespace slack::work
