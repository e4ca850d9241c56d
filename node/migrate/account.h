// Another pager's account, as entries for `muster apply` and notes on what they lack.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/migrate/comparison.h"

namespace node::migrate {

// An entry names only entries of earlier sections, so convert them in this order.
enum class Section : std::uint8_t {
  kPeople,
  kTeams,
  kSchedules,
  kPolicies,
  kServices,
  kHeartbeats,
  kMaintenance,
};
inline constexpr std::array<std::string_view, 7> kSectionNames{
    "people", "teams", "schedules", "policies", "services", "heartbeats", "maintenance"};

struct Entry {
  Section section{};
  std::string name{};
  std::string title{};     // Its name in the other product.
  nlohmann::json value{};  // Null if it is left out.
  // What was not carried over, and what to do instead. Equal notes are reported together.
  std::vector<std::string> notes{};
  std::vector<std::string> remarks{};    // Comments that ask for no action.
  std::optional<Rendering> rendering{};  // Of a schedule that is to be compared.

  void note(std::string text);
  // Checks a value as `muster apply` would.
  [[nodiscard]] crdt::Result<void> check(const nlohmann::json& candidate) const;
  // Sets the value, or notes why it cannot.
  void put(nlohmann::json candidate);
};

// An alert that the product has handled. The ids are the product's.
struct RecentAlert {
  std::string title;
  crdt::WallTime at;
  std::string service;
  std::string source;  // Muster's name for the format of `body`.
  nlohmann::json body;
  // What is absent, the API does not tell.
  std::optional<std::set<std::string>> notified{};
  std::optional<bool> was_urgent{};
  std::optional<std::string> policy{};  // Empty for none.
};

class Account {
 public:
  using Convert = std::function<void(Entry&, const nlohmann::json& item)>;
  using OnProgress = std::function<void(Section, std::size_t done, std::size_t total)>;

  // Shifts are compared in `range`. What has ended by `since` is left out.
  Account(std::string product, Interval range, crdt::WallTime since, OnProgress on_progress = {})
      : product_(std::move(product)),
        range_(range),
        since_(since),
        on_progress_(std::move(on_progress)) {}

  // Adds an entry for each item that has an "id", and calls `convert` for it. The entry is named
  // after the text under `title_key`. The order of the items has no effect.
  void add(Section section, const nlohmann::json& items, std::string_view title_key,
           const Convert& convert);
  // For something that belongs to no entry.
  void note(std::string text) { rest_.note(std::move(text)); }

  // Returns nullptr if there is no such entry, or it is left out.
  [[nodiscard]] Entry* find(Section section, const std::string& id);
  // Returns "" instead.
  [[nodiscard]] std::string name_of(Section section, const std::string& id);
  // Also adds a note to `user`, the entry that refers to it.
  [[nodiscard]] std::string need(Section section, const std::string& id, Entry& user);
  // Adds the key "team" to a value, if that team exists.
  void set_owner(nlohmann::json& value, const std::string& team_id);

  [[nodiscard]] const std::string& product() const { return product_; }
  [[nodiscard]] Interval range() const { return range_; }
  [[nodiscard]] crdt::WallTime since() const { return since_; }
  [[nodiscard]] const std::vector<std::string>& notes() const { return rest_.notes; }
  // The ids of those that an entry needs, and that the API did not list.
  [[nodiscard]] const std::set<std::string>& missing_schedules() const {
    return missing_schedules_;
  }
  // By name.
  [[nodiscard]] std::map<std::string, Entry>& entries(Section section) { return entries_[section]; }

  std::size_t recent_alerts_max = 0;
  std::vector<RecentAlert> recent_alerts;

 private:
  std::string product_;
  Interval range_;
  crdt::WallTime since_;
  OnProgress on_progress_;
  std::map<Section, std::map<std::string, Entry>> entries_;
  std::map<std::pair<Section, std::string>, Entry*> by_id_;
  std::set<std::string> missing_schedules_;
  Entry rest_;
};

}  // namespace node::migrate
