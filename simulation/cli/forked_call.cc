#include "simulation/cli/forked_call.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <new>
#include <system_error>

namespace simulation {
namespace {

crdt::Result<std::string> call_and_catch(const ForkedCall::Function& function) {
  try {
    return function();
  } catch (const std::bad_alloc&) {
    return crdt::Error("it needs more memory than it may use");
  } catch (const std::exception& error) {
    return crdt::Error(error.what());
  }
}

}  // namespace

ForkedCall::ForkedCall(const Function& function) : pid_(::fork()) {
  if (pid_ < 0) throw std::system_error(errno, std::system_category(), "cannot start a process");
  if (pid_ != 0) return;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const auto result = call_and_catch(function);
  result_.append(result ? *result : result.error().message);
  ::_exit(result && result_.error() == 0 ? 0 : 1);
}

crdt::Result<std::string> ForkedCall::finish() {
  int status = 0;
  if (::waitpid(pid_, &status, 0) < 0) return crdt::Error(std::strerror(errno));
  if (WIFSIGNALED(status))
    return crdt::Error(std::string("a process died: ") + ::strsignal(WTERMSIG(status)));
  if (WEXITSTATUS(status) != 0) return crdt::Error(result_.read());
  return result_.read();
}

pid_t ForkedCall::await_any() {
  siginfo_t ended{};
  if (::waitid(P_ALL, 0, &ended, WEXITED | WNOWAIT) != 0)
    throw std::system_error(errno, std::system_category(), "cannot wait for a process");
  return ended.si_pid;
}

}  // namespace simulation
