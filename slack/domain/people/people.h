// The replicated directory of Slack users, which supplies names while Slack is down.
//
// The document "person/<user>" has one entry for each installation that has asked Slack about the
// user. The first is at the path "facts", and the others are at "via/<installation>".
// Sign-ins without Slack, and paging, rely on a stored AccountStatus.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "slack/runtime/feature/context.h"

namespace slack::users {

// Only Slack Connect and Enterprise Grid give a user several. A further one replaces the oldest.
inline constexpr std::size_t kPersonEntriesMax = 8;

// What Slack last said about a user's account. Entries store these numbers.
enum class AccountStatus : std::uint8_t { kUnknown, kMember, kGuest, kDeactivated };

struct Person {
  static constexpr std::chrono::days kFreshFor{7};

  std::string name;          // Empty if Slack would not say.
  std::string installation;  // Through which Slack was asked.
  crdt::WallTime asked{};
  std::string time_zone{};  // An IANA name. Empty if it is unknown.
  AccountStatus account_status = AccountStatus::kUnknown;
  std::string team{};  // The user's own, which can differ from `installation`.
  std::string enterprise{};
  std::string mail_hash{};  // See hash_of_mail(). Empty without the scope users:read.email.

  static auto fields(auto& self) {
    return std::tie(self.name, self.installation, self.asked, self.time_zone, self.account_status,
                    self.team, self.enterprise, self.mail_hash);
  }

  // Whether the user belongs to the installation, as opposed to sharing a channel with it.
  [[nodiscard]] bool is_at_home() const {
    return installation == team || installation == enterprise;
  }
  [[nodiscard]] bool stale_at(crdt::WallTime time) const { return asked + kFreshFor < time; }
};

using PersonEntries = std::map<std::string, Person>;  // By path.

[[nodiscard]] PersonEntries read_person_entries(const crdt::Document& document);
// Returns the entry that says most about the account: the newest from the user's own workspace, if
// there is one. Its status is unknown if there are no entries.
[[nodiscard]] Person account_in(const PersonEntries& entries);
[[nodiscard]] PersonEntries find_person_entries(FeatureContext& context, std::string_view user);
[[nodiscard]] std::optional<Person> find_person(FeatureContext& context, std::string_view user,
                                                std::string_view installation);

// Writes only if the installation's entry is missing, different or stale. Sets `asked`. An empty
// or unknown field keeps the stored value. Returns false if the store refused the change.
bool store_person(FeatureContext& context, const std::string& user, Person person);

// Ignores case. Returns "" for an empty address.
[[nodiscard]] std::string hash_of_mail(std::string_view address);

// Reads each person's name once. See PeopleList::name_of(). The context must outlive it.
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
