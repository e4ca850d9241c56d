// Decodes a document once for each of its versions. Equal versions imply equal contents, so nothing
// has to be invalidated. See docs/design/features.md.
#pragma once

#include <memory>
#include <string>
#include <type_traits>
#include <utility>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/decoded_values.h"

namespace slack {

// Like a Result of a constant. The value lasts as long as this does, even if its document changes.
template <class T>
class Decoded {
 public:
  Decoded(std::shared_ptr<const T> value) : value_(std::move(value)) {}
  Decoded(crdt::Error error) : error_(std::move(error)) {}

  explicit operator bool() const { return value_ != nullptr; }
  // These two REQUIRE a value.
  const T& operator*() const { return *value_; }
  const T* operator->() const { return value_.get(); }
  // Returns null after an error.
  [[nodiscard]] const std::shared_ptr<const T>& shared() const { return value_; }
  [[nodiscard]] const crdt::Error& error() const { return error_; }

 private:
  std::shared_ptr<const T> value_;
  crdt::Error error_;
};

// `kDecode` is a function of a document, or of a key and its document, and of nothing else.
template <auto kDecode>
struct Decoder {
  static auto decode([[maybe_unused]] const std::string& key, const crdt::Document& document) {
    if constexpr (std::is_invocable_v<decltype(kDecode), const crdt::Document&>) {
      return kDecode(document);
    } else {
      return kDecode(key, document);
    }
  }
};

template <auto kDecode>
using DecodedBy = decltype(Decoder<kDecode>::decode({}, {}));

// Fails while the document is corrupt, unless its present version has been decoded before.
template <auto kDecode>
[[nodiscard]] Decoded<DecodedBy<kDecode>> decoded(DocumentReader& context, const std::string& key) {
  using T = DecodedBy<kDecode>;
  const auto version = context.version(key);
  if (!version) return crdt::Error(version.error());
  DecodedValues& values = context.decoded_values();
  if (auto known = values.find(typeid(Decoder<kDecode>), key, *version))
    return std::static_pointer_cast<const T>(std::move(known));
  std::size_t bytes = sizeof(T);
  auto value = context.inspect(key, [&](const crdt::Document& document) {
    bytes += document.memory_bytes();
    return std::make_shared<const T>(Decoder<kDecode>::decode(key, document));
  });
  if (!value) return crdt::Error(value.error());
  values.keep(typeid(Decoder<kDecode>), key, {*value, *version, bytes});
  return *std::move(value);
}

}  // namespace slack
