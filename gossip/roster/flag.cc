#include "gossip/roster/flag.h"

namespace gossip {

std::string_view code_of(RosterFlag flag) {
  switch (flag) {
    case RosterFlag::kVersionConflict:
      return "version-conflict";
    case RosterFlag::kSharedToken:
      return "shared-token";
    case RosterFlag::kSharedName:
      return "shared-name";
    case RosterFlag::kSharedAddress:
      return "shared-address";
    case RosterFlag::kSharedSuffix:
      return "shared-suffix";
    case RosterFlag::kUnapproved:
      return "unapproved";
    case RosterFlag::kVoidRemoval:
      return "void-removal";
  }
  return {};
}

std::string describe(RosterFlag flag, const Member& member) {
  switch (flag) {
    case RosterFlag::kVersionConflict:
      return "two entries of version " + std::to_string(member.version) +
             " differ; sign a later one to settle it";
    case RosterFlag::kSharedToken:
      return "another key joined with the same token; remove the peer that you do not recognize";
    case RosterFlag::kSharedName:
      return "another peer has the same name; refer to them by key";
    case RosterFlag::kSharedAddress:
      return "another peer has the same address, so one of them is unreachable";
    case RosterFlag::kSharedSuffix:
      return "another peer has the same letter, so task numbers may collide during a network "
             "partition; change one with `muster peers suffix`";
    case RosterFlag::kUnapproved:
      return "a replaced operator key admitted it, so it works alone; run `muster peers approve` "
             "if it is yours, or else `muster peers remove --force`";
    case RosterFlag::kVoidRemoval:
      return "a replaced operator key removed it, so it is still a member; run `muster peers "
             "remove --force` again, or keep it with `muster peers approve`";
  }
  return {};
}

}  // namespace gossip
