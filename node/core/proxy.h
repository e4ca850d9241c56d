// An HTTP proxy that supports CONNECT.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace node {

struct Proxy {
  std::string address{};  // "host:port", or empty for none.
  std::string user{};     // Empty if it needs no login.
  std::string password{};
  // Hosts that are reached without it, in lower case. A name also stands for those below it.
  std::vector<std::string> direct{};

  static auto fields(auto& self) {
    return std::tie(self.address, self.user, self.password, self.direct);
  }

  [[nodiscard]] bool is_set() const { return !address.empty(); }
  // REQUIRES a host in lower case.
  [[nodiscard]] bool is_used_for(std::string_view host) const {
    return is_set() && std::ranges::none_of(direct, [&](const std::string& name) {
             return host == name || host.ends_with('.' + name);
           });
  }
};

}  // namespace node
