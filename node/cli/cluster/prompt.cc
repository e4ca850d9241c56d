#include "node/cli/cluster/prompt.h"

#include <termios.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <iostream>
#include <utility>

#include "slack/base/text/ascii.h"

namespace node::cli {
namespace {

constexpr std::array kPromptSignals{SIGINT, SIGTERM, SIGHUP, SIGQUIT};

termios echoing_terminal{};  // Global, because a signal handler restores it.

void restore_echo_and_raise(int number) {
  ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &echoing_terminal);
  std::signal(number, SIG_DFL);
  std::raise(number);
}

class EchoOff {
 public:
  EchoOff() {
    if (::tcgetattr(STDIN_FILENO, &echoing_terminal) != 0) return;
    for (std::size_t i = 0; i < kPromptSignals.size(); ++i) {
      previous_[i] = std::signal(kPromptSignals[i], restore_echo_and_raise);
    }
    termios silent = echoing_terminal;
    silent.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    installed_ = true;
    active_ = ::tcsetattr(STDIN_FILENO, TCSANOW, &silent) == 0;
  }
  ~EchoOff() {
    if (!installed_) return;
    ::tcsetattr(STDIN_FILENO, TCSANOW, &echoing_terminal);
    for (std::size_t i = 0; i < kPromptSignals.size(); ++i) {
      std::signal(kPromptSignals[i], previous_[i]);
    }
  }
  EchoOff(const EchoOff&) = delete;
  EchoOff& operator=(const EchoOff&) = delete;

  [[nodiscard]] bool active() const { return active_; }

 private:
  std::array<void (*)(int), kPromptSignals.size()> previous_{};
  bool installed_ = false;
  bool active_ = false;
};

}  // namespace

bool can_prompt() { return ::isatty(STDIN_FILENO) == 1; }

crdt::Result<std::string> prompt_line(std::string_view question) {
  std::cout << std::flush;
  std::cerr << question << ": " << std::flush;
  std::string line;  // The terminal limits its length.
  if (std::getline(std::cin, line)) return line;
  std::cerr << "\n";
  return crdt::Error("the input ended; run the command again to continue");
}

bool is_confirmed_at_terminal() {
  if (!can_prompt()) return false;
  const auto typed = prompt_line("Type yes to continue");
  return typed && slack::to_lower(slack::trim(*typed)) == "yes";
}

crdt::Result<std::string> prompt_secret(std::string_view question) {
  const EchoOff echo_off;
  if (!echo_off.active()) return crdt::Error("cannot turn off the terminal's echo");
  auto line = prompt_line(std::string(question) + " (hidden)");
  if (line) std::cerr << "\n";
  return line;
}

}  // namespace node::cli
