// The large response bodies that a listener has not finished sending. Equal bodies are kept once,
// so any number of slow readers of one file cost one copy. Not thread-safe.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace node {

class SharedBodies {
 public:
  using Body = std::shared_ptr<const std::string>;

  SharedBodies() = default;
  SharedBodies(const SharedBodies&) = delete;
  SharedBodies& operator=(const SharedBodies&) = delete;

  // The result must not outlive this object.
  [[nodiscard]] Body share(std::string bytes);

  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  [[nodiscard]] std::size_t largest_bytes() const;

 private:
  // The size comes first, so that most comparisons do not read the content.
  using Key = std::pair<std::size_t, std::string_view>;

  std::map<Key, std::weak_ptr<const std::string>> bodies_;
  std::size_t bytes_ = 0;
};

}  // namespace node
