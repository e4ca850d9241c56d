// Keeps what has been decoded from documents, for all features of one replica. See decoded.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <typeinfo>

namespace slack {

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

  // Returns the replica's only `State`, which is never dropped. That is for configuration, whose
  // previous value stays in force while its document is invalid or corrupt.
  template <class State>
  [[nodiscard]] State& lasting() {
    std::shared_ptr<void>& state = lasting_[&typeid(State)];
    if (!state) state = std::make_shared<State>();
    return *static_cast<State*>(state.get());
  }

 private:
  // Keys share long prefixes, so the index compares their hashes first.
  using Name = std::tuple<std::uint64_t, const std::type_info*, std::string_view>;

  struct Slot {
    const std::type_info* decoder;
    std::string key;
    Value value;
  };

  [[nodiscard]] static Name name_of(const std::type_info& decoder, std::string_view key);
  void drop(std::list<Slot>::iterator slot);

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  std::list<Slot> slots_;  // The one that was used last comes last.
  std::map<Name, std::list<Slot>::iterator> index_;
  std::map<const std::type_info*, std::shared_ptr<void>> lasting_;
};

}  // namespace slack
