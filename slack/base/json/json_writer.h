// Appends JSON to a string, for replies on the request path. It takes under 1 us for a reply, where
// nlohmann's tree takes 9 to 13. Use nlohmann everywhere else.
//
// The calls follow the text: begin_object(), key(), a value, end_object(). The writer adds the
// commas, and replaces bytes that are not UTF-8 with U+FFFD. Calls out of order, or more than
// kDepthMax levels, fail a CHECK.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/check.h"

namespace slack {

class JsonWriter {
 public:
  static constexpr std::size_t kDepthMax = 32;  // One bit each; Block Kit needs six.

  explicit JsonWriter(std::string& out) : out_(out) {}

  JsonWriter& begin_object() { return open('{'); }
  JsonWriter& end_object() { return close('}'); }
  JsonWriter& begin_array() { return open('['); }
  JsonWriter& end_array() { return close(']'); }

  // REQUIRES being directly inside an object.
  JsonWriter& key(std::string_view name);

  JsonWriter& string(std::string_view value);
  JsonWriter& number(std::int64_t value);
  JsonWriter& boolean(bool value);

  // One value that is JSON already. REQUIRES that it is.
  JsonWriter& raw(std::string_view json);

  // key(name).string(value), the usual pair.
  JsonWriter& field(std::string_view name, std::string_view value);

 private:
  JsonWriter& open(char bracket) {
    separate();
    CHECK(depth_ + 1 < kDepthMax);
    ++depth_;
    filled_ &= ~(1U << depth_);
    out_ += bracket;
    return *this;
  }

  JsonWriter& close(char bracket) {
    CHECK(depth_ > 0 && !after_key_);
    --depth_;
    out_ += bracket;
    return *this;
  }

  void separate() {
    if (after_key_) {
      after_key_ = false;
      return;
    }
    const std::uint32_t bit = 1U << depth_;
    if (filled_ & bit) {
      CHECK(depth_ > 0);  // One value at the top.
      out_ += ',';
    }
    filled_ |= bit;
  }

  void quote(std::string_view text);
  void append_with_care(std::string_view text);

  std::string& out_;
  std::size_t depth_ = 0;
  std::uint32_t filled_ = 0;  // Bit d: level d holds something already.
  bool after_key_ = false;
};

}  // namespace slack
