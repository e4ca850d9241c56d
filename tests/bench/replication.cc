// Replication: 3, 32 and 100 real peers against Serf, and repair at 100,000 channels (minutes)
//
// With arguments, it runs this build's `muster bench replication` with them.
#include <unistd.h>

#include <algorithm>
#include <string>
#include <vector>

#include "node/process/child_process.h"
#include "tests/support/places.h"

namespace {

// Returns the command's exit code, or 1 if a signal killed it.
int run(const std::vector<std::string>& command) {
  const node::ChildStreams own{STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO};
  auto child = node::ChildProcess::start(command, own, node::ChildGroup::kParent).value();
  child.wait();
  return child.exit_code() < 0 ? 1 : child.exit_code();
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> replication = {tests::muster_binary(), "bench", "replication"};
  const auto with = [&](const std::vector<std::string>& more) {
    std::vector<std::string> command = replication;
    command.insert(command.end(), more.begin(), more.end());
    return run(command);
  };
  if (argc > 1) return with({argv + 1, argv + argc});
  int worst = 0;
  for (const char* peers : {"32", "100"}) worst = std::max(worst, with({"--peers", peers}));
  worst = std::max(worst, with({"--peers", "3", "--channels", "100000"}));
  for (const char* program : {"bench_wire", "bench_documents"}) {
    worst = std::max(worst, run({tests::bench_dir() + "/" + program}));
  }
  return worst;
}
