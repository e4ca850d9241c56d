// The ways to reach a person. Addresses are private: keep them out of events, logs and errors.
#pragma once

#include <chrono>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/base/json/read_value.h"
#include "slack/domain/oncall/entries/absence.h"

namespace slack::oncall {

struct Provider;

struct Contact {
  const Provider* provider = nullptr;  // One of providers().
  std::string address{};               // Empty if the provider needs none.
  std::chrono::seconds after{0};       // From the start of the step.
  bool overrides_urgency = false;      // `urgent_only` differs from the provider's default.

  [[nodiscard]] bool is_urgent_only() const;
  // A hash of the provider and the address.
  [[nodiscard]] std::string id() const;

  bool operator==(const Contact&) const = default;
};

// An entry of `people`. users::Profile has its other parts.
struct Pageable {
  std::vector<Contact> contacts{};
  std::optional<crdt::WallTime> deactivated{};
  std::optional<Contact> email{};  // It identifies the person, and stands in for missing contacts.
  std::vector<WrittenAbsence> away{};
};

[[nodiscard]] Pageable read_pageable(const ValueReader& root);
[[nodiscard]] nlohmann::json to_json(const std::vector<Contact>& contacts);

[[nodiscard]] std::set<std::string> contact_ids(const std::vector<Contact>& contacts);
// Takes a stored entry of `people`. Returns none if it is null or invalid.
[[nodiscard]] std::vector<Contact> contacts_in_entry(std::string_view json);
// Appends those of `more` whose ids are neither in `contacts` nor in `except`.
void add_other_contacts(std::vector<Contact>& contacts, const std::vector<Contact>& more,
                        std::set<std::string> except = {});

}  // namespace slack::oncall
