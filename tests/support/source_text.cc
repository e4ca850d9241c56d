#include "tests/support/source_text.h"

#include <algorithm>
#include <cctype>
#include <cstring>
#include <sstream>
#include <string_view>
#include <utility>

namespace tests {

namespace {

bool is_word(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

// Returns the position of the next of `characters`, or the end. Unlike find_first_of(), it is fast
// without optimization.
std::size_t next_of(const char* characters, const std::string& text, std::size_t from) {
  return from + std::strcspn(text.c_str() + from, characters);
}

// Returns the end of the comment or literal that starts at `at`, or `at` if none starts there.
std::size_t end_of_blank(const std::string& text, std::size_t at) {
  const auto past = [&](std::string_view end, std::size_t from) {
    const std::size_t found = text.find(end, from);
    return found == std::string::npos ? text.size() : found + end.size();
  };
  const char before = at == 0 ? ' ' : text[at - 1];
  const char first = text[at];
  const char second = text[at + 1];
  if (first == '/' && second == '/') return std::min(text.find('\n', at), text.size());
  if (first == '/' && second == '*') return past("*/", at + 2);
  if (first == 'R' && second == '"' && !is_word(before)) {
    const std::size_t open = text.find('(', at);
    if (open == std::string::npos) return text.size();
    return past(")" + text.substr(at + 2, open - at - 2) + "\"", open);
  }
  // The quote in 16'384 is a digit separator.
  if (first != '"' && (first != '\'' || is_word(before))) return at;
  for (std::size_t i = at + 1; i < text.size(); ++i) {
    if (text[i] == '\\') {
      ++i;
    } else if (text[i] == first || text[i] == '\n') {
      return i + 1;
    }
  }
  return text.size();
}

enum class Brace {
  kScope,     // A namespace or a type, which may contain functions.
  kFunction,  // A function body, or any brace within one.
  kValue,     // An initializer of a table, a default argument or a constructor's member.
};

// Classifies a brace outside any function by `head`, the text since the last ; { or }.
Brace brace_after(std::string head) {
  head.erase(head.find_last_not_of(" \n") + 1);
  if (head.starts_with("template")) {  // "template <class T>" does not declare a class.
    std::size_t end = head.find('<');
    for (int depth = 0; end < head.size(); ++end) {
      depth += head[end] == '<' ? 1 : head[end] == '>' ? -1 : 0;
      if (depth == 0) break;
    }
    head.erase(0, std::min(end, head.size() - 1) + 1);
  }
  const std::size_t arguments = head.find('(');
  const auto has = [&](const std::string& word) {
    return mentions(head.substr(0, arguments), word);
  };
  if (head.empty() || has("namespace") || has("extern")) return Brace::kScope;
  if (arguments == std::string::npos || head.find(" : public ") < arguments) {
    const bool type = has("class") || has("struct") || has("enum") || has("union");
    return type ? Brace::kScope : Brace::kValue;
  }
  // A brace after ") : member" opens an initializer. After ") : member(1)" it opens the body.
  std::size_t colon = head.find(':', head.find(')'));
  while (colon != std::string::npos && head.compare(colon, 2, "::") == 0) {
    colon = head.find(':', colon + 2);
  }
  const bool member = colon != std::string::npos && (is_word(head.back()) || head.back() == '>');
  return member ? Brace::kValue : Brace::kFunction;
}

// Finds functions by matching braces in the output of code_of().
class FunctionScanner {
 public:
  explicit FunctionScanner(std::string code) : code_(std::move(code)) {}

  std::vector<Function> scan() {
    for (; skip_statements() < code_.size(); ++at_) {
      const char c = code_[at_];
      if (c == '\n') ++line_;
      if (c == '#' && (at_ == 0 || code_[at_ - 1] == '\n')) {
        skip_directive();
      } else if (c == '{') {
        open();
      } else if (c == '}') {
        close();
      } else if (within_ == 0) {
        extend_head(c);
      }
    }
    return std::move(functions_);
  }

 private:
  std::size_t skip_statements() {
    if (within_ > 0) at_ = next_of("\n#{}", code_, at_);
    return at_;
  }

  void skip_directive() {  // Includes continuation lines.
    while (at_ + 1 < code_.size() && (code_[at_ + 1] != '\n' || code_[at_] == '\\')) {
      if (code_[++at_] == '\n') ++line_;
    }
  }

  void extend_head(char c) {
    if (c == ';') {
      head_.clear();
    } else if (!head_.empty() || (c != ' ' && c != '\n')) {
      if (head_.empty()) head_line_ = line_;
      head_ += c;
    }
  }

  void open() {
    const Brace brace = within_ > 0 ? open_.back() : brace_after(head_);
    open_.push_back(brace);
    if (brace == Brace::kScope) {
      head_.clear();
    } else if (++within_ == 1 && brace == Brace::kFunction) {
      functions_.push_back({head_line_, 0});
    }
  }

  void close() {
    if (open_.empty()) return;
    const Brace brace = open_.back();
    open_.pop_back();
    if (brace != Brace::kScope && --within_ > 0) return;
    if (brace == Brace::kFunction) functions_.back().length = line_ - functions_.back().line + 1;
    head_ = brace == Brace::kValue ? head_ + "}" : "";
  }

  std::string code_;
  std::vector<Function> functions_;
  std::vector<Brace> open_;
  std::string head_;  // The text since the last ; { or } outside functions and values.
  std::size_t head_line_ = 1;
  std::size_t line_ = 1;
  std::size_t at_ = 0;
  std::size_t within_ = 0;  // How many entries of open_ belong to a function or an initializer.
};

}  // namespace

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

std::string code_of(const std::string& text) {
  std::string code = text;
  for (std::size_t at = 0; (at = next_of("/R\"'", text, at)) < text.size(); ++at) {
    const std::size_t end = end_of_blank(text, at);
    if (end == at) continue;
    const bool include =
        text[at] == '"' && text.compare(text.rfind('\n', at) + 1, 8, "#include") == 0;
    for (std::size_t from = at; from < end && !include;) {
      const std::size_t to = std::min(next_of("\n", text, from), end);
      std::memset(&code[from], ' ', to - from);
      from = to + 1;
    }
    at = end - 1;
  }
  return code;
}

bool mentions(const std::string& line, const std::string& name) {
  for (std::size_t at = line.find(name); at != std::string::npos; at = line.find(name, at + 1)) {
    const std::size_t end = at + name.size();
    const bool begins = at == 0 || !is_word(name.front()) || !is_word(line[at - 1]);
    const bool ends =
        name.back() == '_' || !is_word(name.back()) || end == line.size() || !is_word(line[end]);
    if (begins && ends) return true;
  }
  return false;
}

std::string included_by(const std::string& line) {
  if (!line.starts_with("#include")) return "";
  const std::size_t open = line.find_first_of("<\"");
  if (open == std::string::npos) return "";
  const std::size_t close = line.find_first_of(">\"", open + 1);
  return line.substr(open + 1, close - open - 1);
}

std::vector<Function> functions_of(const std::string& text) {
  return FunctionScanner(code_of(text)).scan();
}

}  // namespace tests
