// A rolling digest of everything that a run does. It proves that a run depends only on its seed.
//
// Each event or effect is one step, with a time, a node, a name and bytes. To find the first
// difference between two runs, the trace can keep the digest after each step and describe one step.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/core/virtual_time.h"

namespace simulation {

class Diagram;

class Trace {
 public:
  // Keeps the digest after each step, which takes 8 bytes a step.
  void keep_digests() { keeps_digests_ = true; }
  // Makes description() describe the step with this zero-based index.
  void describe(std::uint64_t index) { step_to_describe_ = index; }
  // Passes each later step to `diagram`, which must outlive this object. Null stops that.
  void set_diagram(Diagram* diagram) { diagram_ = diagram; }
  [[nodiscard]] Diagram* diagram() const { return diagram_; }

  void add(Time time, std::size_t node, std::string_view what, std::string_view bytes);

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t steps() const { return steps_; }
  [[nodiscard]] const std::vector<std::uint64_t>& digests() const { return digests_; }
  [[nodiscard]] const std::string& description() const { return description_; }

 private:
  void mix(std::string_view bytes);
  void mix(std::uint64_t word);

  std::uint64_t digest_ = 0;
  std::uint64_t steps_ = 0;
  bool keeps_digests_ = false;
  Diagram* diagram_ = nullptr;
  std::vector<std::uint64_t> digests_;
  std::optional<std::uint64_t> step_to_describe_;
  std::string description_;
};

}  // namespace simulation
