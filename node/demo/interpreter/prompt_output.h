// Prints the answers at a demo prompt, and remembers the last one so that `expect` can check it.
#pragma once

#include <chrono>
#include <functional>
#include <ostream>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/cli/common/mrkdwn_text.h"
#include "node/demo/interpreter/backend.h"

namespace node::cli {

struct OutputOptions {
  std::ostream& out;
  bool colours = false;
  bool is_script = false;  // The output must not depend on how fast the lines follow each other.
};

class PromptOutput {
 public:
  static constexpr std::chrono::seconds kExpectWithin{60};  // Covers the retry of a lost post.

  using View = std::function<std::string(const TextStyle&)>;

  PromptOutput(ChatBackend& backend, const Cast& cast, const OutputOptions& options)
      : backend_(backend), cast_(cast), options_(options) {}

  // Prints `view` and makes it the last answer.
  void answer(const View& view);
  // Like answer(), for something that can still change. expect() polls it until stop_watching().
  void watch(View view);
  // Like watch(), for messages that peers send in their own time. A script waits for a lull.
  void watch_messages(View view);
  void stop_watching() { watched_ = nullptr; }
  void forget_answer() { last_answer_.clear(); }

  // These leave the last answer as it is.
  void print(std::string_view text);         // Framed like an answer.
  void print_remark(std::string_view text);  // A dimmed remark.
  void print_plain(std::string_view text);

  // Fails unless the last answer contains `text`, or lacks it if `wanted` is false.
  [[nodiscard]] crdt::Result<void> expect(const std::string& text, bool wanted);

 private:
  [[nodiscard]] TextStyle style(bool colours) const;
  void await_lull();

  ChatBackend& backend_;
  const Cast& cast_;
  OutputOptions options_;
  std::string last_answer_;  // Without colours.
  View watched_;
  bool awaits_lull_ = false;
};

}  // namespace node::cli
