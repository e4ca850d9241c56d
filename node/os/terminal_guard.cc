#include "node/os/terminal_guard.h"

#include <seccomp.h>
#include <sys/ioctl.h>

#include <cerrno>
#include <cstdint>
#include <memory>
#include <system_error>

namespace node {

void forbid_terminal_injection() {
  const std::unique_ptr<void, decltype(&::seccomp_release)> rules(::seccomp_init(SCMP_ACT_ALLOW),
                                                                  &::seccomp_release);
  int error = rules != nullptr ? 0 : -ENOMEM;
  for (const std::uint64_t request : {TIOCSTI, TIOCLINUX}) {
    if (error != 0) break;
    // The kernel uses only the low 32 bits of the request.
    const scmp_arg_cmp types{1, SCMP_CMP_MASKED_EQ, 0xffff'ffff, request};
    error =
        ::seccomp_rule_add_array(rules.get(), SCMP_ACT_ERRNO(EPERM), SCMP_SYS(ioctl), 1, &types);
  }
  if (error == 0) error = ::seccomp_load(rules.get());
  if (error == 0) return;
  throw std::system_error(-error, std::generic_category(),
                          "cannot protect root's terminal from the owner of this directory; "
                          "run this command as that user");
}

}  // namespace node
