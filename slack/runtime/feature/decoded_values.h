// Keeps what has been decoded from documents, for all features of one replica. See decoded.h.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <typeinfo>
#include <utility>
#include <vector>

#include "crdt/base/lookup_table.h"

namespace slack {

// The base of a lasting state that is derived from the documents with a prefix. See derived.h.
struct Follower {
  explicit Follower(std::string_view followed) : prefix(followed) {}

  const std::string prefix;
  std::set<std::string> stale;  // The keys of the documents that have changed since it read them.
  // The documents from before its start are added to those in order. Absent once all have been.
  std::optional<std::string> listed_until = "";
};

class DecodedValues {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{8} << 20;

  struct Value {
    std::shared_ptr<const void> decoded;
    std::uint64_t version = 0;  // Of its document.
    std::size_t bytes = 0;      // An estimate.
  };

  explicit DecodedValues(std::size_t bytes_max = kBytesMax) : bytes_max_(bytes_max) {}
  DecodedValues(const DecodedValues&) = delete;
  DecodedValues& operator=(const DecodedValues&) = delete;

  // `decoder` tells apart the values of one document. Returns null unless it has that version.
  [[nodiscard]] std::shared_ptr<const void> find(const std::type_info& decoder,
                                                 std::string_view key, std::uint64_t version);
  // Beyond the limit, it drops the other values that have been unused for the longest.
  void keep(const std::type_info& decoder, std::string_view key, Value value);
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

  // Returns the replica's only `State`, which is never dropped. That is for a Follower, and for
  // configuration, whose previous value stays in force while its document is invalid or corrupt.
  template <class State>
  [[nodiscard]] State& lasting() {
    std::shared_ptr<void>& state = lasting_[&typeid(State)];
    if (!state) {
      const auto created = std::make_shared<State>();
      if constexpr (std::derived_from<State, Follower>) followers_.push_back(created.get());
      state = created;
    }
    return *static_cast<State*>(state.get());
  }

  // Call it for every change to a document.
  void changed(const std::string& key);

 private:
  using Name = std::pair<const std::type_info*, std::string_view>;  // A decoder and a key.
  struct Hash {
    std::size_t operator()(const Name& name) const;
  };

  struct Slot {
    const std::type_info* decoder;
    std::string key;
    Value value;
  };

  void drop(std::list<Slot>::iterator slot);

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  std::list<Slot> slots_;  // The one that was used last comes last.
  crdt::LookupTable<Name, std::list<Slot>::iterator, Hash> index_;
  std::map<const std::type_info*, std::shared_ptr<void>> lasting_;
  std::vector<Follower*> followers_;  // They are among those.
};

}  // namespace slack
