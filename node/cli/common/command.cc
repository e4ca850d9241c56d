#include "node/cli/common/command.h"

#include <iostream>

#include "node/os/log.h"

namespace node::cli {

int failed(const crdt::Error& error, int code) {
  // Part of it may be what a peer answered.
  std::cerr << "muster: " << escape_control(error.message) << "\n";
  return code;
}

}  // namespace node::cli
