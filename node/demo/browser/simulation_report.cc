#include "node/demo/browser/simulation_report.h"

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <vector>

#include "node/cli/program/launcher.h"

namespace node::cli {
namespace {

// `./run demo` names itself, so that the simulator is built only for those who want it.
crdt::Result<std::vector<std::string>> simulator_command() {
  if (const char* script = std::getenv("MUSTER_RUN_SCRIPT"))
    return std::vector<std::string>{script, "simulate"};
  const auto program = find_muster_program("muster-sim");
  if (!program) return program.error();
  return std::vector{*program};
}

}  // namespace

SimulationReport::~SimulationReport() {
  if (process_ && process_->running()) ::kill(-process_->pid(), SIGTERM);  // Also ends a build.
}

crdt::Result<std::optional<std::string>> SimulationReport::page() {
  const std::string report = folder_ / "simulation.html";
  const std::string log = folder_ / "simulation.log";
  if (!process_) {
    auto command = simulator_command();
    if (!command) return command.error();
    command->insert(command->end(), {"--faults", "partition", "--minutes", "2", "--html", report});
    auto started = ChildProcess::start(*std::move(command), log);
    if (!started) return started.error();
    process_ = std::move(*started);
  }
  if (process_->running()) return std::optional<std::string>();
  if (std::ifstream in(report); in)
    return std::optional(std::string(std::istreambuf_iterator<char>(in), {}));
  return crdt::Error("the simulator ended with " + std::exchange(process_, std::nullopt)->ending() +
                     "; see " + log);
}

}  // namespace node::cli
