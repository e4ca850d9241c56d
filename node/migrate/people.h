// Writes the entries of people and teams.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "node/migrate/account.h"

namespace node::migrate {

// One of a person's notification rules.
struct Notification {
  std::string kind;     // "email", "sms", "voice", "slack", "push", or the name of another.
  std::string address;  // Empty if the API does not tell.
  std::chrono::seconds after{0};
  bool is_for_quiet_pages = false;
};

struct Person {
  std::string name;
  std::string email;
  std::string zone;
  std::string slack{};
  std::string mobile{};  // A number for texts, which take the place of pushes.
  std::vector<Notification> notifications{};
};

void put_person(Entry& entry, Person person);

struct Member {
  std::string id;
  bool is_manager = false;
};

void put_team(Account& account, Entry& entry, const std::vector<Member>& members);
// Returns the handles of its members and managers.
[[nodiscard]] std::vector<std::string> people_of(const Entry& team);

}  // namespace node::migrate
