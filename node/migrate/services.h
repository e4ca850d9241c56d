// Writes the entry of a service, with its routes and integration keys.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "node/migrate/account.h"

namespace node::migrate {

// The `match` of a route. All of its conditions must hold.
class Conditions {
 public:
  enum class Test : std::uint8_t {
    kEquals,
    kContains,
    kStartsWith,
    kEndsWith,
    kMatches,
    kHasMatch
  };

  // The last two tests take a regular expression, for the whole value or for a part.
  void add(const std::string& label, Test test, const std::string& text, bool is_negated = false);
  // Like add(), for a field that its label does not equal in every alert.
  void add_similar(const std::string& label, Test test, const std::string& text,
                   bool is_negated = false);

  [[nodiscard]] nlohmann::json match() const;
  [[nodiscard]] bool may_miss() const { return may_miss_; }
  [[nodiscard]] bool may_take_more() const { return may_take_more_; }

 private:
  nlohmann::json tests_ = nlohmann::json::object();
  bool may_miss_ = false;
  bool may_take_more_ = false;
};

// An alert that a route would have paged for still pages someone if that route is left out or may
// miss it: later routes that page nobody are then left out.
class ServiceDraft {
 public:
  explicit ServiceDraft(Entry& entry) : entry_(entry) {}

  // Add routes in their order. Without `conditions`, the route cannot be expressed. An empty
  // `policy` pages nobody, and a missing one is a policy that is not in the file. `more` can have
  // "hours" and "service".
  void add_route(const std::string& title, const std::optional<Conditions>& conditions,
                 const std::optional<std::string>& policy,
                 const nlohmann::json& more = nlohmann::json::object());
  // For a product that changes alerts before its routes see them, so that any route may miss.
  void doubt_routes() { lacks_route_ = true; }
  void add_key(const std::string& integration, const std::string& key);
  // `value` has the other keys.
  void put(nlohmann::json value);

 private:
  Entry& entry_;
  nlohmann::json routes_ = nlohmann::json::array();
  nlohmann::json keys_ = nlohmann::json::array();
  std::string policy_;  // That of the route for all alerts, or else of the last one that has one.
  bool lacks_route_ = false;
  bool is_complete_ = false;  // A route takes all alerts.
};

// The products page for every alert, unless they are told otherwise.
void make_all_urgent(Entry& entry, nlohmann::json& value);

// Ends a sentence about an integration that receives e-mail.
[[nodiscard]] std::string advice_for_mail(const Entry& service);
// Returns the name of a policy or a schedule for add_route().
[[nodiscard]] std::optional<std::string> route_target(Account& account, Section section,
                                                      const std::string& id, Entry& user);

}  // namespace node::migrate
