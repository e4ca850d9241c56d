// Keeps the links between handles and Slack accounts current. See people_list.h.
//
// Every peer derives the same links from the same entries, so all of them may write.
#pragma once

#include <map>
#include <set>
#include <string>

#include "slack/domain/people/people_list.h"

namespace slack::users {

class AccountLinks {
 public:
  explicit AccountLinks(FeatureContext& context) : context_(context) {}

  // `name` is that of an entry in `people`.
  void entry_changed(const std::string& name);
  // For a change of what Slack has said about the user.
  void account_changed(const std::string& user) { changed_accounts_.insert(user); }
  void update();

 private:
  using Accounts = std::map<std::string, std::set<std::string>>;  // By hash_of_mail().

  [[nodiscard]] Accounts read_accounts() const;
  void store(const std::string& id, const std::string& link);

  FeatureContext& context_;
  std::set<std::string> changed_entries_;
  std::set<std::string> changed_accounts_;
};

}  // namespace slack::users
