#include "node/cli/program/program.h"

#include <sodium.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <exception>
#include <iostream>
#include <memory>
#include <optional>

#include "node/cli/common/help_format.h"
#include "node/cli/program/completion.h"
#include "node/core/version.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

std::string no_such_command(const std::string& typed, const std::vector<std::string>& known,
                            const std::string& parent) {
  const std::string nearest = slack::nearest_of(typed, known);
  return "there is no command \"" + typed + "\"" +
         (nearest.empty() ? "" : "; did you mean \"" + nearest + "\"?") + " (" + parent +
         " --help lists them all)";
}

// CLI11 would only list the unparsed words, or ask for a subcommand.
std::optional<std::string> find_unknown_command(const CLI::App& app,
                                                const std::vector<std::string>& words) {
  const CLI::App* parent = &app;
  std::string path = app.get_name();
  for (const std::string& typed : words) {
    if (typed.starts_with('-')) break;
    std::vector<std::string> known;
    for (const CLI::App* command : parent->get_subcommands({})) {
      if (command->get_name().empty()) continue;  // An option group.
      known.push_back(command->get_name());
      known.insert(known.end(), command->get_aliases().begin(), command->get_aliases().end());
    }
    if (known.empty() || parent->get_require_subcommand_min() == 0) break;
    if (std::find(known.begin(), known.end(), typed) == known.end()) {
      return no_such_command(typed, known, path);
    }
    parent = parent->get_subcommand(typed);
    path += " " + typed;
  }
  return std::nullopt;
}

// Prints the error and names the command whose help describes the syntax.
int report_parse_error(const CLI::App& app, const CLI::ParseError& error) {
  std::string command = app.get_name();
  for (auto typed = app.get_subcommands(); !typed.empty();) {
    command += " " + typed.front()->get_name();
    typed = typed.front()->get_subcommands();
  }
  return failed(crdt::Error(std::string(error.what()) + "; see " + command + " --help"), kUnusable);
}

int parse_and_run(DefineCommands define, const std::vector<std::string>& words) {
  CLI::App app("Muster: a pager and incident tool on a leaderless cluster.", "muster");
  app.formatter(std::make_shared<HelpFormat>());
  app.require_subcommand(1);
  app.set_version_flag("--version", "muster " + std::string(kVersion));
  Action action;
  define(app, action);
  if (words.empty()) {
    std::cerr << app.help();
    return kUnusable;
  }
  if (words.front() == kCompleteArgument) {
    print_completions(app, {words.begin() + 1, words.end()});
    return kDone;
  }
  if (const auto unknown = find_unknown_command(app, words)) {
    return failed(crdt::Error(*unknown), kUnusable);
  }
  try {
    app.parse(
        std::vector<std::string>(words.rbegin(), words.rend()));  // CLI11 wants them reversed.
  } catch (const CLI::Success& wanted) {                          // --help and --version.
    return app.exit(wanted);
  } catch (const CLI::ParseError& error) {
    return report_parse_error(app, error);
  }
  return action ? action() : kUnusable;
}

}  // namespace

int run_program(DefineCommands define, const std::vector<std::string>& words) {
  try {
    if (sodium_init() < 0) return failed(crdt::Error("libsodium cannot be used on this machine"));
    const int code = parse_and_run(define, words);
    if (std::cout.flush() || code != kDone) return code;
    return failed(crdt::Error("cannot write to standard output; its disk may be full"));
  } catch (const std::exception& error) {
    std::cerr << "muster: " << error.what() << "\n";
    return kFailed;
  }
}

}  // namespace node::cli
