#include "node/cli/program/candidates.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <span>
#include <sstream>
#include <utility>

namespace node::cli {
namespace {

// CLI11 represents an option group as a subcommand without a name.
bool is_option_group(const CLI::App* app) { return app->get_name().empty(); }

std::vector<const CLI::Option*> options_with_groups(const CLI::App& command) {
  std::vector<const CLI::Option*> options = command.get_options();
  for (const CLI::App* group : command.get_subcommands(is_option_group)) {
    for (const CLI::Option* option : group->get_options()) options.push_back(option);
  }
  return options;
}

std::vector<const CLI::App*> listed_subcommands(const CLI::App& command) {
  return command.get_subcommands(
      [](const CLI::App* app) { return !is_option_group(app) && !app->get_group().empty(); });
}

// CLI11 exposes the choices of an option only in its type name, as in "TEXT:{reader,operator}".
std::vector<Completion> choices_of_option(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const std::size_t open = type.find('{');
  std::vector<Completion> choices;
  if (open == std::string::npos) return choices;
  std::istringstream list(type.substr(open + 1, type.find('}') - open - 1));
  for (std::string choice; std::getline(list, choice, ',');) choices.push_back({choice});
  return choices;
}

std::vector<Completion> names_of_options(const CLI::App& command) {
  std::vector<Completion> names;
  for (const CLI::Option* option : options_with_groups(command)) {
    if (option->get_group().empty()) continue;  // Hidden.
    for (const std::string& name : option->get_lnames()) {
      names.push_back({"--" + name, option->get_description()});
    }
  }
  return names;
}

std::vector<Completion> arguments_of_command(const CLI::App& command) {
  std::vector<Completion> arguments;
  for (const CLI::App* subcommand : listed_subcommands(command)) {
    arguments.push_back({subcommand->get_name(), subcommand->get_description()});
    for (const std::string& alias : subcommand->get_aliases()) {
      arguments.push_back({alias, subcommand->get_description()});
    }
  }
  for (const CLI::Option* option : command.get_options()) {
    if (option->nonpositional()) continue;
    for (Completion& choice : choices_of_option(*option)) arguments.push_back(std::move(choice));
  }
  return arguments;
}

struct LinePosition {
  const CLI::App* command = nullptr;
  const CLI::Option* awaits_value = nullptr;
};

LinePosition position_after(const CLI::App& program, std::span<const std::string> words) {
  LinePosition at{&program};
  for (const std::string& word : words) {
    if (word == "=") continue;  // Bash splits --name=value into three words.
    if (std::exchange(at.awaits_value, nullptr) != nullptr) continue;
    for (const CLI::Option* option : options_with_groups(*at.command)) {
      const bool named = word.starts_with("--") && option->check_lname(word.substr(2));
      if (named && option->get_items_expected_max() > 0) at.awaits_value = option;
    }
    for (const CLI::App* subcommand : listed_subcommands(*at.command)) {
      if (subcommand->check_name(word)) at.command = subcommand;
    }
  }
  return at;
}

}  // namespace

std::vector<Completion> complete_line(const CLI::App& program,
                                      const std::vector<std::string>& words) {
  if (words.empty()) return arguments_of_command(program);
  const LinePosition at = position_after(program, std::span(words).first(words.size() - 1));
  const std::string typed = words.back() == "=" ? "" : words.back();
  std::vector<Completion> found = at.awaits_value != nullptr ? choices_of_option(*at.awaits_value)
                                  : typed.starts_with('-')   ? names_of_options(*at.command)
                                                             : arguments_of_command(*at.command);
  std::erase_if(found, [&](const Completion& one) { return !one.word.starts_with(typed); });
  return found;
}

}  // namespace node::cli
