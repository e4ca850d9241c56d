#include "node/cli/app/forked.h"

#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>

namespace node::cli {

int run_forked(const Action& action) {
  std::signal(SIGCHLD, SIG_DFL);  // If it were ignored, the exit code would be lost.
  const pid_t child = ::fork();
  if (child == 0) {
    try {
      ::_exit(action());
    } catch (const std::exception& error) {
      ::_exit(failed(crdt::Error(error.what())));
    }
  }
  int status = 0;
  if (child < 0 || ::waitpid(child, &status, 0) < 0) {
    return failed(crdt::Error(std::string("cannot run a child process: ") + std::strerror(errno)));
  }
  if (WIFEXITED(status)) return WEXITSTATUS(status);
  return failed(crdt::Error(std::string("a child process died: ") + ::strsignal(WTERMSIG(status))));
}

}  // namespace node::cli
