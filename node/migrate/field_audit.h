// Finds the fields in a product's responses that the import does not account for.
//
// node/migrate/fields has a file for each product. For each pattern of paths, it lists names:
//
//   converted    The import reads the field. Its own fields must be listed too.
//   whole        The import converts, compares or reports it with everything that it contains.
//   irrelevant   It has no effect on who is paged, or when.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/web/embedded.h"

namespace node {

[[nodiscard]] std::span<const EmbeddedFile> vendor_fields();

}  // namespace node

namespace node::migrate {

class FieldAudit {
 public:
  explicit FieldAudit(std::string_view product_word);

  void check(const std::string& path, const nlohmann::json& response);
  // They quote no values, which can be secrets.
  [[nodiscard]] std::vector<std::string> notes() const;

 private:
  // Each has its names between spaces.
  struct Known {
    std::string entered = " ";
    std::string skipped = " ";
  };

  void walk(const Known& known, const nlohmann::json& value, const std::string& field,
            const std::string& owner, bool is_named);

  nlohmann::json lists_;
  std::map<std::string, std::set<std::string>> owners_;  // By unknown field.
};

}  // namespace node::migrate
