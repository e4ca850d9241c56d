#include "node/cli/common/command.h"

#include <iostream>

#include "node/os/log.h"

namespace node::cli {

int failed(const crdt::Error& error, int code) {
  // The message may quote a peer's response.
  std::cerr << "muster: " << escape_control(error.message) << "\n";
  return code;
}

}  // namespace node::cli
