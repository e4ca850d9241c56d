// The `muster-demo` program, which `muster demo` and `muster fake-slack` run.
#include <csignal>
#include <string>
#include <vector>

#include "node/cli/program/program.h"
#include "node/demo/demo.h"
#include "node/demo/fake_slack.h"

int main(int argc, char** argv) {
  std::signal(SIGUSR1, SIG_IGN);  // As in node/main.cc: `pkill muster` matches this program too.
  const auto define = [](CLI::App& app, node::cli::Action& action) {
    node::cli::add_demo(app, action);
    node::cli::add_fake_slack(app, action);
  };
  return node::cli::run_program(define, std::vector<std::string>(argv + 1, argv + argc));
}
