// Raises the limit on open files, for commands that can need more than the usual 1,024.
#pragma once

#include <sys/resource.h>

namespace node::cli {

inline void raise_descriptor_limit() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

}  // namespace node::cli
