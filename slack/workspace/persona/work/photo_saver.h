// Downloads a user's own photo, so that it can be restored after a persona has replaced it.
#pragma once

#include <map>

#include "slack/workspace/persona/work/turn.h"

namespace slack::persona {

class PhotoSaver {
 public:
  explicit PhotoSaver(Workbench& bench) : bench_(bench) {}

  void advance(const PersonaTurn& turn);

 private:
  void downloaded(const Account& account, const ProfileState& state, const PictureOutcome& outcome);

  Workbench& bench_;
  std::map<Account, Attempts> attempts_;
};

}  // namespace slack::persona
