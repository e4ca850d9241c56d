// Distinguishes a lack of space from other disk errors, given an errno.
#pragma once

#include <cerrno>

namespace node {

[[nodiscard]] inline bool is_disk_full(int code) {
  return code == ENOSPC || code == EDQUOT || code == EFBIG;
}

}  // namespace node
