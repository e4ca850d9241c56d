// Reads the values of an API request's body or query, and keeps the first error.
#pragma once

#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "slack/base/json/value_reader.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/click.h"
#include "slack/features/api/call.h"

namespace slack::api {

// After an error, methods return harmless values. Each returns nothing for an absent or null value.
class Inputs {
 public:
  using Text = std::optional<std::string>;

  // Reads the query. The call must outlive this object.
  explicit Inputs(const ApiRequest& call);
  // Reads the body, which may have these keys.
  Inputs(const ApiRequest& call, std::initializer_list<std::string_view> keys);
  Inputs(const Inputs&) = delete;
  Inputs& operator=(const Inputs&) = delete;

  [[nodiscard]] ValueReader operator[](std::string_view name) const { return root_[name]; }
  [[nodiscard]] ValueReader required(std::string_view name) const;
  // True also if the value is null.
  [[nodiscard]] bool has(const char* name) const { return json_.contains(name); }
  [[nodiscard]] bool is_true(std::string_view name) const {
    return root_[name].present() && root_[name].boolean();
  }

  // Returns plain text with line feeds as line ends.
  [[nodiscard]] static Text text(const ValueReader& value, std::size_t chars_max);
  [[nodiscard]] static Text phase(const ValueReader& value);
  [[nodiscard]] static std::optional<FieldVersion> version(const ValueReader& value);
  [[nodiscard]] static std::optional<crdt::WallTime> time(const ValueReader& value);
  [[nodiscard]] static Text one_of(const ValueReader& value,
                                   const std::vector<std::string_view>& words);
  // These three read parameters of a query.
  [[nodiscard]] static std::optional<bool> flag(const ValueReader& value);
  [[nodiscard]] static std::uint32_t count(const ValueReader& value, std::uint32_t fallback,
                                           std::uint32_t max);
  [[nodiscard]] static std::size_t limit(const ValueReader& value) { return count(value, 50, 200); }
  [[nodiscard]] Text severity(const ValueReader& value) const;
  [[nodiscard]] Text status(const ValueReader& value) const;
  [[nodiscard]] Text person(const ValueReader& value) const;
  [[nodiscard]] std::vector<std::string> people(const ValueReader& value) const;
  // Takes a person, a policy, a schedule, a service or a team that can be reached now.
  [[nodiscard]] std::optional<StartPage> page(const ValueReader& value) const;
  [[nodiscard]] std::optional<TeamFilter> team(const ValueReader& value) const;

  // Returns a 400 response if anything read so far was invalid.
  [[nodiscard]] std::optional<RouteResponse> refusal() const;

 private:
  const ApiRequest& call_;
  bool is_query_ = false;
  std::optional<crdt::Error> error_;
  nlohmann::json json_ = nlohmann::json::object();
  ValueReader root_{json_, error_};
};

// Takes the key or the shown name of an entry. Returns the key, or "" for an absent value.
[[nodiscard]] std::string entry_in(const ApiRequest& call, std::string_view family,
                                   const ValueReader& value);

}  // namespace slack::api
