// The file, or the folder of files, that `muster apply`, `check` and `rehearse` take.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"

namespace node::cli {

inline constexpr const char* kSettingsPathHelp =
    "A YAML or JSON file, a folder of them, or - for standard input";

class SettingsFiles {
 public:
  // A folder stands for each .yaml, .yml and .json file below it, except hidden ones.
  [[nodiscard]] static crdt::Result<SettingsFiles> read(const std::string& path);

  // All files as one.
  [[nodiscard]] const nlohmann::json& merged() const { return merged_; }
  [[nodiscard]] std::size_t count() const { return names_.size(); }

  // Puts the file and the line before a message that starts with a path, such as "$.people.ann".
  [[nodiscard]] std::string located(const std::string& message) const;
  [[nodiscard]] crdt::Error located(const crdt::Error& error) const {
    return crdt::Error(located(error.message));
  }

 private:
  struct Place {
    std::size_t file = 0;
    std::size_t line = 0;
  };

  [[nodiscard]] crdt::Result<void> add(const std::string& file);
  [[nodiscard]] std::string text_of(const Place& place) const;

  nlohmann::json merged_ = nlohmann::json::object();
  std::vector<std::string> names_;
  std::map<std::string, Place> definitions_;          // Of entries, and of sections without any.
  std::map<std::string, Place, std::less<>> places_;  // Of all values. Both are by path.
};

}  // namespace node::cli
