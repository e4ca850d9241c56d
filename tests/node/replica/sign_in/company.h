// Two teams, whose people have handles.
#pragma once

#include <map>
#include <string>

#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {

// Mia manages "pay", in which Lou is on call. Max manages "web". Oda is an operator. Only Cy has a
// Slack account. Each team owns a schedule, a policy and a service, all named after it.
class Company : public SignInTeam {
 public:
  Company();

  // Returns the error of an apply that must be refused.
  [[nodiscard]] std::string refusal_of(const std::string& file);
  // Signs the person in once.
  [[nodiscard]] api::Via as(const std::string& person);

 private:
  std::map<std::string, std::string> cookies_;
};

}  // namespace tests::sign_in
