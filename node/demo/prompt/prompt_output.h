// Prints the answers at a demo prompt, and remembers the last one so that `expect` can check it.
#pragma once

#include <chrono>
#include <functional>
#include <ostream>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/cli/common/mrkdwn_text.h"
#include "node/demo/harness/poll_until.h"

namespace node::cli {

class PromptOutput {
 public:
  static constexpr std::chrono::seconds kExpectWithin{60};  // Covers the retry of a lost post.

  using View = std::function<std::string(const TextStyle&)>;

  PromptOutput(std::ostream& out, bool colours);

  // Prints `view` and makes it the last answer.
  void answer(const View& view);
  // Like answer(), for something that can still change. expect() polls it until stop_watching().
  void watch(View view);
  void stop_watching() { watched_ = nullptr; }
  void forget_answer() { last_answer_.clear(); }

  // These leave the last answer as it is.
  void print(std::string_view text);         // Framed like an answer.
  void print_remark(std::string_view text);  // A dimmed remark.
  void print_plain(std::string_view text);

  // Fails unless the last answer contains `text`, or lacks it if `wanted` is false.
  [[nodiscard]] crdt::Result<void> expect(const std::string& text, bool wanted, const Pause& pause);

 private:
  std::ostream& out_;
  TextStyle style_;
  TextStyle plain_;
  std::string last_answer_;  // Without colours.
  View watched_;
};

}  // namespace node::cli
