// The names of a cluster's people and entries, for showing and for completing them.
#pragma once

#include <initializer_list>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "node/cli/common/admin_client.h"

namespace node::cli {

// A *list* is "people", "services", "policies", "schedules" or "teams".
class Directory {
 public:
  using Lists = std::initializer_list<std::string_view>;

  [[nodiscard]] static crdt::Result<Directory> load(AdminClient& client);
  // For a command that can do without names.
  [[nodiscard]] static Directory load_or_empty(AdminClient& client);

  [[nodiscard]] const nlohmann::json& list(std::string_view name) const;
  // Takes an entry's key, or a person's id or handle. Returns null if the list lacks it.
  [[nodiscard]] const nlohmann::json& find(std::string_view list, std::string_view key) const;
  // Returns the name in the first list that has the key, or else the key. It is safe to print.
  [[nodiscard]] std::string shown(Lists lists, std::string_view key) const;
  // Takes a key, a shown name or a unique beginning, and returns the key, or "". Among entries of
  // one name, the first list wins. Fails with the candidates if several fit.
  [[nodiscard]] crdt::Result<std::string> complete(Lists lists, std::string_view typed) const;

 private:
  nlohmann::json body_ = nlohmann::json::object();
};

// Encodes a typed name for a path.
[[nodiscard]] std::string path_part(std::string_view typed);

}  // namespace node::cli
