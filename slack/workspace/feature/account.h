// A user, or the app's bot, within one installation.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace slack {

struct Account {
  std::string installation;  // Workspace (T...) or organization (E...).
  std::string user = "bot";

  [[nodiscard]] Account bot() const { return {installation}; }
  [[nodiscard]] std::string name() const { return installation + '/' + user; }
  [[nodiscard]] std::string key(std::string_view prefix) const {
    return std::string(prefix) + name();
  }

  // The inverse of key().
  [[nodiscard]] static std::optional<Account> from_key(std::string_view prefix,
                                                       std::string_view key) {
    const std::size_t slash = key.find('/', prefix.size());
    if (!key.starts_with(prefix) || slash == std::string_view::npos) return std::nullopt;
    return Account{std::string(key.substr(prefix.size(), slash - prefix.size())),
                   std::string(key.substr(slash + 1))};
  }

  auto operator<=>(const Account&) const = default;
};

}  // namespace slack
