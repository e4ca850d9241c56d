// Writes the names of entries as they were typed: "Checkout API" for the service `checkout`.
#pragma once

#include <string>
#include <string_view>

namespace slack {
class FeatureContext;
}

namespace slack::incident {

// Results are markup. An entry that is gone, or has no `name`, keeps its key.
class EntryNames {
 public:
  // Knows no entry.
  EntryNames() = default;
  // The context must outlive the object.
  explicit EntryNames(FeatureContext& context) : context_(&context) {}

  // Takes a person, or a policy, schedule or service.
  [[nodiscard]] std::string target(std::string_view target) const;
  [[nodiscard]] std::string service(std::string_view key) const;
  [[nodiscard]] std::string schedule(std::string_view key) const;
  [[nodiscard]] std::string team(std::string_view key) const;

 private:
  [[nodiscard]] std::string entry(std::string_view family, std::string_view key) const;

  FeatureContext* context_ = nullptr;
};

}  // namespace slack::incident
