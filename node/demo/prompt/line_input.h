// LineInput: lines from standard input, and the wish to stop, in one place. On a terminal they can
// be edited, and the arrows bring earlier ones back.
//
// Shape    from construction on, SIGINT, SIGTERM and SIGHUP no longer end the process: they end the
//          input. Construct before any thread starts, or that thread may take the signal.
// Size     a line of kLineBytesMax; what is longer counts as the end.
// Thread   one.
#pragma once

#include <histedit.h>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace node::cli {

class LineInput {
 public:
  static constexpr std::size_t kLineBytesMax = 64 << 10;  // Slack cuts a message at 40,000.

  LineInput();
  ~LineInput();

  LineInput(const LineInput&) = delete;
  LineInput& operator=(const LineInput&) = delete;

  // Waits for a line, without its end; `prompt` is for a terminal. None at the end of the input or
  // once interrupted.
  [[nodiscard]] std::optional<std::string> next(const std::string& prompt = "");

  // Calls `work` every few milliseconds during each wait. It must not call this object.
  void while_waiting(std::function<void()> work) { work_ = std::move(work); }

  // Sleeps. False, at once, when interrupted.
  [[nodiscard]] bool pause(std::chrono::milliseconds time);

  // True for good after the first signal.
  [[nodiscard]] bool interrupted();

 private:
  using Editor = std::unique_ptr<EditLine, decltype(&el_end)>;
  using HistoryPtr = std::unique_ptr<History, decltype(&history_end)>;

  bool wait(bool for_input, int timeout_ms);
  void edit();
  [[nodiscard]] std::optional<std::string> next_edited();
  static char* prompt_of(EditLine* editor);
  static int read_key(EditLine* editor, wchar_t* key);

  Editor editor_{nullptr, &el_end};  // On a terminal.
  HistoryPtr history_{nullptr, &history_end};
  std::function<void()> work_;
  std::string prompt_;
  std::string buffer_;
  int signals_ = -1;
  bool at_end_ = false;
  bool interrupted_ = false;
};

}  // namespace node::cli
