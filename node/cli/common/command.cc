#include "node/cli/common/command.h"

#include <iostream>

#include "node/cli/common/machine_time.h"

namespace node::cli {

int failed(const crdt::Error& error, int code) {
  // The message may quote a peer's response.
  std::cerr << "muster: " << shown_sentence(error.message) << "\n";
  return code;
}

}  // namespace node::cli
