// The shared keys as a peer has stored them, from which each ApplyPreview starts.
#pragma once

#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <typeinfo>

#include "slack/base/json/json_reader.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack {

struct StoredSetting {
  [[nodiscard]] bool is_set() const { return text != "null"; }
  [[nodiscard]] nlohmann::json value() const { return parse_json(text).value_or(nullptr); }

  // Returns `derive()`, which must depend only on the key and its value, and calls it only once.
  template <class Derive>
  [[nodiscard]] auto derived(Derive derive) const {
    using Value = const std::invoke_result_t<Derive>;
    std::shared_ptr<const void>& kept = results[&typeid(Derive)];
    if (!kept) kept = std::make_shared<Value>(derive());
    return std::static_pointer_cast<Value>(kept);
  }

  std::string text = "null";  // The value as JSON.
  std::string set_by{};
  nlohmann::json siblings{};  // The values that were set concurrently, or null.
  mutable std::map<const std::type_info*, std::shared_ptr<const void>> results{};  // Of derived().
};

}  // namespace slack
