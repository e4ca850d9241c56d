// The source of a randomized test's decisions: either a seed, or a script that can be shrunk.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "crdt/base/rng.h"

namespace tests {

class Choices {
 public:
  virtual ~Choices() = default;

  // Returns a number in [0, bound).
  virtual std::uint64_t below(std::uint64_t bound) = 0;

  bool percent(std::uint64_t likelihood) { return below(100) < likelihood; }
};

class SeededChoices : public Choices {
 public:
  explicit SeededChoices(std::uint64_t seed) : rng_(spread(seed)) {}

  std::uint64_t below(std::uint64_t bound) override { return rng_.below(bound); }

 private:
  static crdt::Rng::Seed spread(std::uint64_t seed) {
    crdt::Rng::Seed bytes{};
    for (std::size_t i = 0; i < 8; ++i) bytes[i] = (seed >> (8 * i)) & 255;
    return bytes;
  }

  crdt::Rng rng_;
};

// Reads one byte per decision. After the end of the script, every decision is 0.
class ScriptedChoices : public Choices {
 public:
  explicit ScriptedChoices(std::vector<std::uint8_t> script) : script_(std::move(script)) {}

  std::uint64_t below(std::uint64_t bound) override {
    return next_ < script_.size() ? script_[next_++] % bound : 0;
  }

 private:
  std::vector<std::uint8_t> script_;
  std::size_t next_ = 0;
};

}  // namespace tests
