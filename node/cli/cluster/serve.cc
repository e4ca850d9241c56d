// `muster serve`: runs a peer until a signal stops it.
#include <fcntl.h>
#include <unistd.h>
#include <CLI/CLI.hpp>
#include <csignal>
#include <exception>
#include <memory>
#include <string>
#include "node/cli/cluster/commands.h"
#include "node/cli/common/default_config.h"
#include "node/cli/common/descriptor_limit.h"
#include "node/config/config.h"
#include "node/os/log.h"
#include "node/os/privileges.h"
#include "node/os/stream/writer.h"
#include "node/server/server.h"

namespace node::cli {
namespace {

constexpr int kStdout = STDOUT_FILENO;

struct ServeOptions {
  std::string config;
  int ready_fd = kStdout;
  bool accept_restored = false;
};

void prepare_process() {
  // A broken pipe or the file size limit must fail one write, not end the process.
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
  // The configuration limits connections, so the usual soft limit of 1,024 descriptors must not.
  raise_descriptor_limit();
}

bool logs_to_terminal(const LogConfig& log) {
  if (log.standard_output) return ::isatty(kStdout) == 1;
  return log.uses_standard_error() && ::isatty(STDERR_FILENO) == 1;
}

// Like failed(), but a reader of standard error that has stalled cannot prevent the exit.
int serve_failed(const crdt::Error& error, int code) {
  StreamWriter(STDERR_FILENO).write("muster: " + escape_control(error.message) + "\n");
  return code;
}

// Writes the line that tells the parent process that all listeners are ready.
void announce_listening(const ServeOptions& options, const std::string& addresses,
                        bool log_on_terminal, StreamWriter& output) {
  const std::string line = "listening " + addresses + "\n";
  if (options.ready_fd == kStdout) {
    const bool logged = log_on_terminal && ::isatty(kStdout) == 1;  // The log has shown the line.
    if (!logged) output.write(line);
    return;
  }
  if (::write(options.ready_fd, line.data(), line.size()) < 0) {
    // The reader has gone. The peer serves anyway.
  }
  ::close(options.ready_fd);
}

// Refuses to run as root on another user's files. That user could direct what root reads and
// writes, and a peer is exposed to the network.
crdt::Result<void> refuse_root(const ServeOptions& options, const std::string& path) {
  const std::string owner = non_root_owner_of(path);
  if (owner.empty()) return {};
  return crdt::Error(path + " does not belong to root; run the peer as its owner: sudo -u " +
                     owner + " muster serve --config " + options.config +
                     (options.accept_restored ? " --accept-restored" : ""));
}

int serve(const ServeOptions& options) {
  if (options.ready_fd != kStdout && ::fcntl(options.ready_fd, F_GETFD) < 0) {
    return serve_failed(
        crdt::Error("--ready-fd is not an open descriptor; open it as in: muster serve "
                    "--ready-fd 3 3>FILE"),
        kUnusable);
  }
  prepare_process();
  if (const auto own = refuse_root(options, options.config); !own) {
    return serve_failed(own.error(), kUnusable);
  }
  auto config = load_config(options.config);
  if (!config) return serve_failed(config.error(), kUnusable);
  if (const auto own = refuse_root(options, config->data_dir); !own) {
    return serve_failed(own.error(), kUnusable);
  }
  config->accept_restored = options.accept_restored;
  const auto log = Log::open(config->log);
  if (!log) return serve_failed(log.error(), kUnusable);
  for (const std::string& warning : config->warnings) (*log)->write(Level::kWarning, warning);
  const auto server = Server::open(*config, **log);
  if (!server) {
    const StartFailure& failure = server.error();
    if (!config->log.uses_standard_error()) (*log)->write(Level::kError, failure.error.message);
    return serve_failed(failure.error, failure.permanent ? kUnusable : kFailed);
  }
  const std::string addresses = "slack=" + (*server)->slack_address() +
                                " admin=" + (*server)->admin_address() +
                                " peers=" + (*server)->peers_address();
  (*log)->write(Level::kInfo, "listening: " + config->replica.name + " of " +
                                  config->replica.gossip.cluster + ", " + addresses);
  StreamWriter output(kStdout);
  announce_listening(options, addresses,
                     (*log)->writes(Level::kInfo) && logs_to_terminal(config->log), output);
  try {
    (*server)->run();
  } catch (const std::exception& error) {
    (*log)->write(Level::kError, std::string("stopping after a fatal error: ") + error.what());
    return serve_failed(crdt::Error(error.what()), kFailed);
  }
  (*log)->write(Level::kInfo, "stopped");
  return kDone;
}

}  // namespace

void add_serve(CLI::App& app, Action& action) {
  auto options = std::make_shared<ServeOptions>();
  CLI::App* command = app.add_subcommand("serve", "Run a peer until it is stopped");
  command->add_option("--config", options->config, kConfigOptionHelp);
  command->add_option("--ready-fd", options->ready_fd,
                      "Write the \"listening\" line to this descriptor instead of standard output");
  command->add_flag(
      "--accept-restored", options->accept_restored,
      "Treat the store as complete, even if it is empty. Use it only if no other peer is "
      "left");
  command->footer(
      "The peer reloads its configuration and Slack secrets when their files change.\n\n"
      "Signals:\n"
      "  SIGTERM, SIGHUP  Fail /readyz for drain_ms while still serving requests, then stop\n"
      "  SIGINT           Stop without draining, as does a second SIGTERM\n"
      "  SIGUSR1          Reopen the log file\n\n"
      "Exit code 2 means that the arguments, the configuration or the store are invalid. Exit code "
      "1\n"
      "means that another attempt may succeed, for example because a port was in use.\n"
      "\nExample:\n  muster serve --config peer/config.json");
  command->callback([options, &action] {
    if (options->config.empty()) options->config = require_default_config();
    action = [options] { return serve(*options); };
  });
}

}  // namespace node::cli
