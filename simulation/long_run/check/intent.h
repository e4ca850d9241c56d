// What a configuration asks for each alert. It shares only the matching of labels and of hours with
// the product.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simulation/core/virtual_time.h"
#include "slack/domain/oncall/entries/hours.h"
#include "slack/domain/oncall/entries/matcher.h"

namespace simulation::long_run {

// An unknown severity is urgent, so it lies between the second and the third.
enum class Rank { kFirst, kSecond, kUnknown, kThird, kFourth };

struct Route {
  Rank rank = Rank::kUnknown;
  bool is_urgent = false;
  std::string silenced_by{};         // "ignore", "trial", "notify: false" or "".
  std::set<std::string> policies{};  // If there is none, an urgent alert is for the fallback.
  std::string service{};             // Empty unless it exists.
  bool is_private = false;
  bool has_hours = false;  // At another time, the alert may take another route.

  Duration close_after{0};
  std::optional<slack::oncall::Hours> urgent_hours{};
  std::string group{};  // Equal for the alerts that `group_by` joins.
  Duration group_interval{0};

  [[nodiscard]] bool rings() const { return is_urgent && silenced_by.empty(); }
};

struct Window {
  slack::oncall::Matcher match{};
  std::set<std::string> services{};  // Empty for all.
  Time start{0};
  Time end = Time::max();
  std::optional<slack::oncall::Hours> hours{};
  std::string name{};  // Of a declared one.
  std::string by{};    // Who has started another one.

  [[nodiscard]] bool covers(const slack::Labels& labels, const std::string& service, Time at) const;
};

[[nodiscard]] slack::oncall::Matcher matcher_of(const nlohmann::json& match);
// Returns `at` if the hours are open then.
[[nodiscard]] Time next_opening(const slack::oncall::Hours& hours, Time at);

class Intent {
 public:
  using Names = std::map<std::string, std::string>;  // Present names by former ones.

  Intent() = default;
  // REQUIRES a file that Muster has accepted.
  Intent(nlohmann::json file, Names present_names);

  [[nodiscard]] const nlohmann::json& file() const { return file_; }
  // `labels` include the severity. `bound_service` is that of the sender's token, or "".
  [[nodiscard]] Route route(const slack::Labels& labels, const std::string& bound_service,
                            Time began) const;

  std::vector<Window> windows;
  std::string fallback;  // Empty for `never`.
  std::optional<Duration> repeat_after;
  Duration mute_after_resolve{0};
  Duration ack_timeout{0};  // "never" outlasts any run.

  [[nodiscard]] std::string present(const std::string& name) const;

 private:
  [[nodiscard]] const nlohmann::json& rule_for(const slack::Labels& labels) const;

  nlohmann::json file_;
  Names present_names_;
  std::vector<slack::oncall::Matcher> rules_;
};

}  // namespace simulation::long_run
