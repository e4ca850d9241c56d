#include "node/cli/common/default_config.h"

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <string_view>
#include <system_error>

#include "node/os/text_file.h"

namespace node::cli {
namespace {

// The last assignment wins, as in systemd.
std::string config_named_in(const std::string& environment_file) {
  constexpr std::string_view kAssignment = "MUSTER_CONFIG=";
  const auto file = read_text_file(environment_file);
  std::istringstream lines(file ? file->text : "");
  std::string path;
  for (std::string line; std::getline(lines, line);) {
    const std::string_view text = without_padding(line);
    if (!text.starts_with(kAssignment)) continue;
    path = without_padding(text.substr(kAssignment.size()));
    const bool quoted = path.size() >= 2 && (path[0] == '"' || path[0] == '\'');
    if (quoted) path = path.substr(1, path.size() - 2);
  }
  return path;
}

}  // namespace

std::string default_config_path(const std::string& environment_file) {
  const char* variable = std::getenv("MUSTER_CONFIG");
  std::string path(without_padding(variable == nullptr ? "" : variable));
  if (path.empty()) path = config_named_in(environment_file);
  return path.empty() ? kPackageConfig : path;
}

std::string require_default_config() {
  std::string path = default_config_path();
  std::error_code error;
  if (std::filesystem::exists(path, error)) return path;
  if (error) {
    throw CLI::ValidationError("cannot read " + path + ": " + error.message() +
                               "; use sudo, or name another peer with --config");
  }
  throw CLI::ValidationError("there is no configuration at " + path +
                             "; create a peer with `muster setup`, or name one with --config or "
                             "MUSTER_CONFIG");
}

}  // namespace node::cli
