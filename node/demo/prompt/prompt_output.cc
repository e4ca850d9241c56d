#include "node/demo/prompt/prompt_output.h"

#include <utility>

#include "node/demo/prompt/people.h"
#include "node/demo/prompt/slack.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

constexpr std::chrono::milliseconds kPollEvery{20};

// Puts a bar before each line, as Slack does beside a quoted message.
std::string framed(std::string_view text, const TextStyle& style) {
  const std::string bar = "   " + paint(style, "35", "│") + " ";
  std::string out;
  for (;;) {
    const std::size_t end = text.find('\n');
    out.append(bar).append(text.substr(0, end)).append("\n");
    if (end == std::string_view::npos) return out;
    text.remove_prefix(end + 1);
  }
}

}  // namespace

PromptOutput::PromptOutput(std::ostream& out, bool colours)
    : out_(out), style_{colours, demo_names()}, plain_{false, demo_names()} {
  style_.names[slack::fake::kBotUserId] = plain_.names[slack::fake::kBotUserId] = "Muster";
}

void PromptOutput::answer(const View& view) {
  last_answer_ = view(plain_);
  print(view(style_));
}

void PromptOutput::watch(View view) {
  watched_ = std::move(view);
  answer(watched_);
}

void PromptOutput::print(std::string_view text) { out_ << framed(text, style_) << std::flush; }

void PromptOutput::print_remark(std::string_view text) {
  print_plain("   " + paint(style_, "2", text));
}

void PromptOutput::print_plain(std::string_view text) { out_ << text << "\n" << std::flush; }

crdt::Result<void> PromptOutput::expect(const std::string& text, bool wanted, const Pause& pause) {
  const auto holds = [&] { return (last_answer_.find(text) != std::string::npos) == wanted; };
  const std::string seen = last_answer_;
  const auto deadline = read_clock().steady + kExpectWithin;
  while (watched_ && !holds() && read_clock().steady < deadline) {
    if (!pause(kPollEvery)) return crdt::Error("interrupted");
    last_answer_ = watched_(plain_);
  }
  if (last_answer_ != seen) print(watched_(style_));
  if (holds()) return {};
  if (last_answer_.empty()) return crdt::Error("there is no answer to check yet");
  return crdt::Error("the last answer " + std::string(wanted ? "lacks" : "contains") + " \"" +
                     text + "\"; it is:\n" + last_answer_);
}

}  // namespace node::cli
