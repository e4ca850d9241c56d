// Stops a process that has dropped its privileges from injecting input into its terminal. Root's
// shell would run that input after the process exits.
//
// A seccomp(2) filter makes TIOCSTI (ioctl_tty(2)) and TIOCLINUX (ioctl_console(2)) fail with EPERM
// in this process and its children. Programs that they execute cannot gain privileges. Ordinary
// reads and writes still work. Throws if the kernel rejects the filter.
#pragma once

namespace node {

void forbid_terminal_injection();

}  // namespace node
