#include "node/cli/program/completion.h"

#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <span>

#include "node/cli/program/candidates.h"
#include "node/web/embedded.h"

namespace node {

// The scripts in this folder, by the name of their shell. CMakeLists.txt embeds them.
std::span<const EmbeddedFile> completion_scripts();

namespace cli {

void add_completion(CLI::App& app, Action& action) {
  auto shell = std::make_shared<std::string>();
  CLI::App* command = app.add_subcommand("completion", "Print a shell completion script");
  command->add_option("shell", *shell, "The shell")
      ->required()
      ->check(CLI::IsMember({"bash", "zsh", "fish"}));
  command->footer(
      "The Debian package installs these scripts. Otherwise, load one in your shell's profile.\n\n"
      "Examples:\n  source <(muster completion bash)\n  muster completion fish | source");
  command->callback([shell, &action] {
    action = [shell] {
      std::cout << find_file(completion_scripts(), *shell)->content;
      return kDone;
    };
  });
}

void print_completions(const CLI::App& program, const std::vector<std::string>& words) {
  for (const Completion& one : complete_line(program, words)) {
    std::cout << one.word << '\t' << one.description.substr(0, one.description.find('\n')) << '\n';
  }
}

}  // namespace cli
}  // namespace node
