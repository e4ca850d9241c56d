// Finds the process at the other end of a loopback connection, through /proc.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

namespace node::cli {

// Returns the kernel's name, such as "socket:[4711]", of the open socket that has connected from
// one port of 127.0.0.1 to another.
[[nodiscard]] std::optional<std::string> socket_between(std::uint16_t from, std::uint16_t to);

[[nodiscard]] bool has_open_socket(pid_t process, const std::string& socket);

}  // namespace node::cli
