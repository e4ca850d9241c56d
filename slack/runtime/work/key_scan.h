// Lists the documents under a prefix a few at a time, so that a large store delays no request.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/runtime/feature/context.h"

namespace slack::work {

// The pause between two slices of background work, during which requests are served.
inline constexpr std::chrono::milliseconds kSlicePause{2};

class KeyScan {
 public:
  static constexpr std::size_t kKeysPerSlice = 128;

  explicit KeyScan(std::string_view prefix) : prefix_(prefix) {}

  [[nodiscard]] bool done() const { return done_; }

  [[nodiscard]] std::vector<std::string> next(FeatureContext& context) {
    if (done_) return {};
    std::vector<std::string> keys = context.document_keys(prefix_, after_, kKeysPerSlice);
    done_ = keys.size() < kKeysPerSlice;
    if (!done_) after_ = keys.back();
    return keys;
  }

 private:
  std::string prefix_;
  std::string after_;
  bool done_ = false;
};

}  // namespace slack::work
