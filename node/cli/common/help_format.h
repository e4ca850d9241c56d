// Formats the --help text of all commands to fit 100 columns.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace node::cli {

class HelpFormat final : public CLI::Formatter {
 public:
  static constexpr std::size_t kColumnsMax = 100;

  std::string make_option_opts(const CLI::Option* option) const override;
  std::string make_option_desc(const CLI::Option* option) const override;
  std::string make_subcommand(const CLI::App* command) const override;
  std::string make_expanded(
      const CLI::App* group) const override;  // For a group of alternative options.

 private:
  [[nodiscard]] std::string wrapped(const std::string& description) const;
};

}  // namespace node::cli
