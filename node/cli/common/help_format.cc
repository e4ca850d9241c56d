#include "node/cli/common/help_format.h"

#include <sstream>

namespace node::cli {

// Omits CLI11's "Excludes:" note, which would push the description to the next line. Descriptions
// name such conflicts themselves.
std::string HelpFormat::make_option_opts(const CLI::Option* option) const {
  const std::string all = Formatter::make_option_opts(option);
  return all.substr(0, all.find(" Excludes:"));
}

std::string HelpFormat::make_option_desc(const CLI::Option* option) const {
  return wrapped(option->get_description());
}

std::string HelpFormat::make_subcommand(const CLI::App* command) const {
  std::string description = command->get_description();
  for (const std::string& alias : command->get_aliases()) description += " (alias: " + alias + ")";
  std::ostringstream out;
  CLI::detail::format_help(out, command->get_name(), wrapped(description), get_column_width());
  return out.str();
}

std::string HelpFormat::make_expanded(const CLI::App* group) const {
  std::string out = "\n" + group->get_description() + " (one of these):\n";
  for (const CLI::Option* option : group->get_options()) out += make_option(option, false);
  return out;
}

// Wraps a description to fit beside the column of names.
std::string HelpFormat::wrapped(const std::string& description) const {
  const std::size_t room = kColumnsMax - get_column_width();
  std::istringstream words(description);
  std::string out;
  std::size_t used = 0;
  for (std::string word; words >> word;) {
    const bool fits = used + 1 + word.size() <= room;
    if (used > 0) out += fits ? ' ' : '\n';
    used = (used > 0 && fits ? used + 1 : 0) + word.size();
    out += word;
  }
  return out;
}

}  // namespace node::cli
