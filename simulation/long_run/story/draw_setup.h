// Draws a company's configuration, and the edits that its operators make later.
#pragma once

#include <array>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "simulation/core/random_stream.h"

namespace simulation::long_run {

inline constexpr const char* kAnnouncementsChannel = "CANNOUNCE1";

// Alerts have the labels "team", whose values are the first names of these services, and "env".
inline constexpr std::array kDrawnServices{"shop", "search", "billing"};
inline constexpr std::array kDrawnEnvironments{"prod", "prod", "prod", "prod", "staging", "dev"};

// Returns the names of a section's entries.
[[nodiscard]] std::vector<std::string> entry_names(const nlohmann::json& setup,
                                                   const char* section);

class SetupDrawer {
 public:
  // With `keeps_defaults`, only required keys are set.
  SetupDrawer(std::uint64_t seed, bool keeps_defaults, bool has_slack, Duration length);

  // Returns a file for `muster apply`, with ten people.
  [[nodiscard]] nlohmann::json setup();
  // Returns a JSON merge patch for `setup`, for the time `at`.
  [[nodiscard]] nlohmann::json edit(const nlohmann::json& setup, Time at);

 private:
  using Json = nlohmann::json;

  // Whether to set an optional key, one time in `times`.
  [[nodiscard]] bool sets(std::uint64_t times) {
    return !keeps_defaults_ && random_.chance(1, times);
  }
  [[nodiscard]] Json one_of(const Json& choices) {
    return choices.at(random_.below(choices.size()));
  }
  [[nodiscard]] Json some_people(std::size_t count);
  [[nodiscard]] std::string some_time(Time from, Time to);
  void add_owner(Json& entry);

  [[nodiscard]] Json contact(const std::string& person, const std::string& provider);
  [[nodiscard]] Json person(const std::string& name);
  [[nodiscard]] Json period();
  [[nodiscard]] Json hours();
  [[nodiscard]] Json layer(bool is_first);
  [[nodiscard]] Json schedule();
  [[nodiscard]] Json step(const Json& setup, bool is_first);
  [[nodiscard]] Json policy(const Json& setup);
  [[nodiscard]] Json environment_test();
  [[nodiscard]] Json service(const Json& setup, const std::string& name);
  [[nodiscard]] Json rules(const Json& setup);
  [[nodiscard]] Json heartbeat(const Json& setup, const std::string& name);
  [[nodiscard]] Json window(const Json& setup);
  [[nodiscard]] Json safeguards(const Json& setup);
  [[nodiscard]] Json settings(const Json& setup);

  [[nodiscard]] Json further_route(const Json& setup);
  void add_holidays(Json& value);
  void add_rarer_keys(Json& setup);

  RandomStream random_;
  bool keeps_defaults_;
  bool has_slack_;
  Duration length_;
  std::vector<std::string> people_;
};

}  // namespace simulation::long_run
