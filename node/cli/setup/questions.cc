#include "node/cli/setup/questions.h"

#include <iostream>

#include "node/cli/cluster/prompt.h"
#include "node/os/log.h"
#include "node/os/text_file.h"
#include "slack/base/text/ascii.h"

namespace node::cli {
namespace {

crdt::Result<std::string> parse_yes_or_no(std::string_view text) {
  const std::string word = slack::to_lower(without_padding(text));
  if (word != "y" && word != "yes" && word != "n" && word != "no") {
    return crdt::Error("expected y or n");
  }
  return word.substr(0, 1);
}

}  // namespace

crdt::Result<std::string> ask_until_valid(const std::string& question,
                                          crdt::Result<std::string> (*parse)(std::string_view),
                                          bool optional) {
  for (int attempt = 0; attempt < kAnswersMax; ++attempt) {
    auto line = prompt_line(question);
    if (!line) return line;
    if (optional && without_padding(*line).empty()) return std::string();
    auto parsed = parse(*line);
    if (parsed) return parsed;
    reject_answer(parsed.error().message);
  }
  return too_many_answers();
}

crdt::Result<bool> ask_yes_or_no(const std::string& question, bool by_default) {
  const auto word =
      ask_until_valid(question + (by_default ? " [Y/n]" : " [y/N]"), parse_yes_or_no, true);
  if (!word) return word.error();
  return word->empty() ? by_default : *word == "y";
}

void reject_answer(const std::string& reason) {
  std::cout << std::flush;
  std::cerr << "Not accepted: " << escape_control(reason) << ".\n";
}

crdt::Error too_many_answers() {
  return crdt::Error("no valid answer after " + std::to_string(kAnswersMax) +
                     " attempts; run muster setup again to continue");
}

}  // namespace node::cli
