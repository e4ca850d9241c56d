#include "node/demo/interpreter/prompt_output.h"

#include <utility>

#include "node/demo/language/people.h"

namespace node::cli {
namespace {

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

TextStyle PromptOutput::style(bool colours) const {
  TextStyle made{colours, demo_names(cast_)};
  made.names[slack::fake::kBotUserId] = "Muster";
  return made;
}

void PromptOutput::answer(const View& view) {
  last_answer_ = view(style(false));
  print(options_.colours ? view(style(true)) : last_answer_);
}

void PromptOutput::watch(View view) {
  watched_ = std::move(view);
  awaits_lull_ = false;
  answer(watched_);
}

void PromptOutput::watch_messages(View view) {
  watched_ = std::move(view);
  awaits_lull_ = options_.is_script;
  await_lull();
  answer(watched_);
}

void PromptOutput::await_lull() {
  if (awaits_lull_) backend_.await_lull([this] { return watched_(style(false)); });
}

void PromptOutput::print(std::string_view text) {
  options_.out << framed(text, {options_.colours, {}}) << std::flush;
}

void PromptOutput::print_remark(std::string_view text) {
  print_plain("   " + paint({options_.colours, {}}, "2", text));
}

void PromptOutput::print_plain(std::string_view text) {
  options_.out << text << "\n" << std::flush;
}

crdt::Result<void> PromptOutput::expect(const std::string& text, bool wanted) {
  const auto holds = [&] { return (last_answer_.contains(text)) == wanted; };
  if (holds()) return {};
  if (watched_) {
    const std::string seen = last_answer_;
    const auto has_come = backend_.await(
        [&] {
          last_answer_ = watched_(style(false));
          return holds();
        },
        kExpectWithin);
    if (!has_come) return has_come.error();
    if (last_answer_ != seen) {
      await_lull();
      answer(watched_);
    }
    if (*has_come) return {};
  }
  if (last_answer_.empty()) return crdt::Error("there is no answer to check yet");
  return crdt::Error("the last answer " + std::string(wanted ? "lacks" : "contains") + " \"" +
                     text + "\"; it is:\n" + last_answer_);
}

}  // namespace node::cli
