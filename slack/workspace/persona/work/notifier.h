// Sends users a direct message about each of their problems, once.
//
// A message is recorded before it is sent, and repeated only if Slack certainly did not post it.
#pragma once

#include <map>
#include <string>

#include "slack/runtime/feature/backlog.h"
#include "slack/workspace/persona/model/problems.h"
#include "slack/workspace/persona/work/turn.h"

namespace slack::persona {

class Notifier {
 public:
  explicit Notifier(Workbench& bench) : bench_(bench) {}

  // Returns whether the user has been told everything.
  bool advance(const PersonaTurn& turn);

  // The installations whose bot cannot send messages.
  [[nodiscard]] const std::map<std::string, std::string>& errors() const { return errors_; }

 private:
  [[nodiscard]] bool uninstalled(const Account& account) const;
  void send(const Account& account, const Problem& problem);

  Workbench& bench_;
  std::map<std::string, std::string> errors_;
};

}  // namespace slack::persona
