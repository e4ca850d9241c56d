// Terminal guard: a process that gave its rights up still has the terminal of whoever started it,
// and could type a line there for the shell that comes after it.
//
// Shape    from here on the kernel refuses that to this process and its children (EPERM), and new
//          rights to any program that they start. Reading and writing go on.
// Errors   throws where the kernel takes no such rule.
// Source   ioctl_tty(2), TIOCSTI; ioctl_console(2), TIOCLINUX; seccomp(2).
#pragma once

namespace node {

void forbid_terminal_injection();

}  // namespace node
