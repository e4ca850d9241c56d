// The names of Slack users, stored so that the console can show them while Slack is down.
//
// The document "person/<user>" has one path, "facts".
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "slack/feature/context.h"

namespace slack::users {

inline constexpr std::string_view kPersonKeyPrefix = "person/";

struct Person {
  std::string name;          // Empty if Slack would not say.
  std::string installation;  // Through which Slack was asked.
  crdt::WallTime asked;

  static auto fields(auto& self) { return std::tie(self.name, self.installation, self.asked); }
};

// Leaves document pointers valid.
[[nodiscard]] std::optional<Person> find_person(FeatureContext& context, std::string_view user);
// An empty `name` keeps the stored one.
void store_person(FeatureContext& context, const std::string& id, const std::string& installation,
                  const std::string& name);

// The display name can be a persona, such as "Ann (on call)", so the real name comes first.
[[nodiscard]] std::string real_name_of(const nlohmann::json& user);

// Looks up each name once. The context must outlive it.
class NameCache {
 public:
  explicit NameCache(FeatureContext& context) : context_(context) {}

  // Returns "" for an unknown id.
  [[nodiscard]] const std::string& operator()(std::string_view id);
  void set(const std::string& id, std::string name) { names_[id] = std::move(name); }

 private:
  FeatureContext& context_;
  std::map<std::string, std::string, std::less<>> names_;
};

}  // namespace slack::users
