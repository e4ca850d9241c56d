#include "node/cli/demo/chat_session.h"

#include <utility>
#include <variant>

#include "node/cli/common/blocks_text.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

constexpr std::chrono::milliseconds kPollEvery{20};

// Every line behind a bar, as a message of Slack's stands beside its author.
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

ChatSession::ChatSession(ChatRoute route, DemoSlack& slack, const DemoProfiles& profiles,
                         std::ostream& out, bool colours, Pause pause)
    : fake_slack(slack),
      sample_profiles(profiles),
      demo_chat(std::move(route), slack,
                [this](const HttpAnswer& answer) { print_answer(answer); }),
      output(out),
      wait_for(std::move(pause)),
      style_{colours, demo_names()},
      plain_{false, demo_names()} {
  style_.names[slack::fake::kBotUserId] = plain_.names[slack::fake::kBotUserId] = "Muster";
}

void ChatSession::begin_line(const DemoLine& line) {
  const bool keeps =
      std::holds_alternative<ExpectLine>(line) || std::holds_alternative<NothingLine>(line);
  if (!keeps) watched_ = nullptr;
}

std::string ChatSession::prompt() const { return current_user + " #" + channel_ + ": "; }

void ChatSession::print(std::string_view answer) { output << framed(answer, style_) << std::flush; }

void ChatSession::watch(View view) {
  watched_ = std::move(view);
  last_answer = watched_(plain_);
  print(watched_(style_));
}

void ChatSession::say(std::string_view text) {
  output << "   " << paint(style_, "2", text) << "\n" << std::flush;
}

void ChatSession::print_answer(const HttpAnswer& answer) {
  last_answer.clear();
  if (answer.status == 200 && answer.body.empty()) return;
  last_answer = draw_body(answer.body, plain_);
  print(draw_body(answer.body, style_));
}

crdt::Result<void> ChatSession::perform_one(const AgainLine& line) {
  return demo_chat.again(line.peer);
}

crdt::Result<void> ChatSession::perform_one(const QuitLine&) {
  quit_ = true;
  return {};
}

crdt::Result<void> ChatSession::perform_one(const SleepLine& line) {
  if (wait_for(line.time)) return {};
  return crdt::Error("interrupted");
}

crdt::Result<void> ChatSession::perform_one(const AsLine& line) {
  current_user = line.user;
  say("now typing as " + current_user + " (" + user_id_of(current_user) + ")");
  return {};
}

crdt::Result<void> ChatSession::perform_one(const ExpectLine& line) {
  const auto holds = [&] {
    return (last_answer.find(line.text) != std::string::npos) == line.wanted;
  };
  const std::string seen = last_answer;
  const auto deadline = read_clock().steady + kBoardWithin;
  while (watched_ && !holds() && read_clock().steady < deadline) {
    if (!wait_for(kPollEvery)) return crdt::Error("interrupted");
    last_answer = watched_(plain_);
  }
  if (last_answer != seen) print(watched_(style_));
  if (holds()) return {};
  if (last_answer.empty()) return crdt::Error("there is no answer to check yet");
  return crdt::Error("the last answer " + std::string(line.wanted ? "lacks" : "contains") + " \"" +
                     line.text + "\"; it is:\n" + last_answer);
}

}  // namespace node::cli
