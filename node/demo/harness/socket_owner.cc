#include "node/demo/harness/socket_owner.h"

#include <arpa/inet.h>

#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace node::cli {

std::optional<std::string> socket_between(std::uint16_t from, std::uint16_t to) {
  constexpr int kInodeColumn = 10;
  constexpr int kReadsMax = 3;  // The table can skip a row if it changes while it is read.
  const std::uint32_t host = htonl(INADDR_LOOPBACK);
  std::array<char, 32> ends{};
  std::snprintf(ends.data(), ends.size(), "%08X:%04X %08X:%04X", host, from, host, to);
  for (int read = 0; read < kReadsMax; ++read) {
    std::ifstream table("/proc/net/tcp");
    for (std::string row; std::getline(table, row);) {
      if (!row.contains(ends.data())) continue;
      std::istringstream columns(row);
      std::string inode;
      for (int column = 0; column < kInodeColumn; ++column) columns >> inode;
      if (inode != "0") return "socket:[" + inode + "]";
    }
  }
  return std::nullopt;
}

bool has_open_socket(pid_t process, const std::string& socket) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::directory_iterator entry("/proc/" + std::to_string(process) + "/fd", error);
  for (; !error && entry != fs::directory_iterator(); entry.increment(error)) {
    if (std::error_code closed; fs::read_symlink(*entry, closed) == socket) return true;
  }
  return false;
}

}  // namespace node::cli
