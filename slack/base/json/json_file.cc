#include "slack/base/json/json_file.h"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <spanstream>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

constexpr const char* kEmptyFileError = "the file is empty";

// An error about the character that follows `before`.
crdt::Error located_error(std::string_view before, std::string_view what) {
  const auto line = 1 + std::count(before.begin(), before.end(), '\n');
  const std::size_t column = 1 + utf8_length(before.substr(before.rfind('\n') + 1));
  return crdt::Error("line " + std::to_string(line) + ", column " + std::to_string(column) + ": " +
                     std::string(what));
}

// Explains a syntax error between `before` and `rest`, given the library's `message`.
std::string_view syntax_error_cause(std::string_view before, std::string_view rest,
                                    std::string_view message) {
  if (rest.empty()) return "the file ends too early";
  if ((rest[0] == '}' || rest[0] == ']') && trim(before).ends_with(',')) {
    return "remove the comma before this bracket";
  }
  if (rest[0] == '/' || rest[0] == '#') return "comments are not allowed";
  if (rest[0] == '`') return "remove the Markdown backticks";
  if (rest[0] == '\'' || rest.starts_with("\u201C")) return "use straight double quotes";
  if (rest.starts_with("\u00A0")) return "replace this no-break space with a plain space";
  // The library quotes the last token, which may be long or contain a signed URL.
  message = message.substr(0, message.find("; last read"));
  const std::size_t dash = message.find(" - ");
  return dash == std::string_view::npos ? "the number is too large" : message.substr(dash + 3);
}

// Implements nlohmann's SAX interface, to find repeated keys while it builds the tree.
class JsonFileParser {
 public:
  JsonFileParser(std::string_view text, RepeatedKeys repeated, PathLines* lines = nullptr)
      : text_(text), input_(text), repeated_(repeated), lines_(lines) {}

  // A syntax error takes precedence over a repeated key.
  crdt::Result<nlohmann::json> parse() {
    nlohmann::json::sax_parse(input_, this);
    if (error_) return *error_;
    return std::move(root_);
  }

  bool null() { return add(nullptr); }
  bool boolean(bool value) { return add(value); }
  bool number_integer(std::int64_t value) { return add(value); }
  bool number_unsigned(std::uint64_t value) { return add(value); }
  bool number_float(double value, const std::string&) { return add(value); }
  bool string(const std::string& value) { return add(value); }
  bool binary(const nlohmann::json::binary_t&) { return add(nullptr); }
  bool start_object(std::size_t) { return open(nlohmann::json::object()); }
  bool end_object() { return close(); }
  bool start_array(std::size_t) { return open(nlohmann::json::array()); }
  bool end_array() { return close(); }

  bool key(const std::string& name) {
    open_.back().key = name;
    if (lines_ != nullptr) lines_->emplace(path(), line());
    if (!open_.back().value.contains(name) || error_) return true;
    const bool in_array = std::ranges::any_of(open_, &Container::is_array);
    if (in_array && repeated_ == RepeatedKeys::kKeepLastInArrays) return true;
    error_ = crdt::Error(crdt::concat("line ", std::to_string(line()), ": ", escape_control(path()),
                                      ": the key appears twice"));
    return true;
  }

  bool parse_error(std::size_t bytes_read, const std::string&, const std::exception& error) {
    const std::string_view before = text_.substr(0, std::max<std::size_t>(bytes_read, 1) - 1);
    error_ = located_error(before, "invalid JSON: ");
    error_->message += syntax_error_cause(before, text_.substr(before.size()), error.what());
    return false;
  }

 private:
  struct Container {
    nlohmann::json value;  // With its complete parts.
    std::string key{};     // Of the value that is being read.

    [[nodiscard]] bool is_array() const { return value.is_array(); }
  };

  // Of the value that is being read.
  [[nodiscard]] std::string path() const {
    std::string path = "$";
    for (const Container& outer : open_) {
      outer.is_array() ? path.append("[").append(std::to_string(outer.value.size())).append("]")
                       : path.append(".").append(outer.key);
    }
    return path;
  }

  // Of the latest token. After a number, the library has read one more character.
  std::size_t line() {
    const auto read =
        static_cast<std::size_t>(input_.rdbuf()->pubseekoff(0, std::ios::cur, std::ios::in));
    for (; counted_ + 1 < read; ++counted_) line_ += text_[counted_] == '\n' ? 1U : 0U;
    return line_;
  }

  void note_item() {
    if (lines_ != nullptr && !open_.empty() && open_.back().is_array())
      lines_->emplace(path(), line());
  }

  bool add(nlohmann::json value) {
    note_item();
    if (open_.empty()) {
      root_ = std::move(value);
    } else if (Container& outer = open_.back(); outer.is_array()) {
      outer.value.push_back(std::move(value));
    } else {
      outer.value[outer.key] = std::move(value);
    }
    return true;
  }

  bool open(nlohmann::json empty) {
    note_item();
    open_.push_back({std::move(empty)});
    if (open_.size() <= kJsonFileDepthMax) return true;
    error_ =
        crdt::Error("the JSON is nested more than " + std::to_string(kJsonFileDepthMax) + " deep");
    return false;
  }

  bool close() {
    nlohmann::json value = std::move(open_.back().value);
    open_.pop_back();
    return add(std::move(value));
  }

  std::string_view text_;
  std::ispanstream input_;  // Unlike the library's parser, it can tell its position.
  RepeatedKeys repeated_;
  PathLines* lines_;         // May be null.
  std::size_t counted_ = 0;  // The position in `text_` that `line_` is for.
  std::size_t line_ = 1;
  std::vector<Container> open_;  // Unfinished arrays and objects, outermost first.
  nlohmann::json root_;
  std::optional<crdt::Error> error_;
};

// Returns a discarded value if the file has no document.
crdt::Result<nlohmann::json> parse_json_or_yaml(std::string_view bytes, PathLines* lines) {
  const auto text = decode_text_file(bytes);
  if (!text) return text.error();
  // Comments and backticks before JSON have better messages from the JSON parser.
  const std::string_view start = trim_typed(*text);
  if (start.find_first_of("{[/`") == 0)
    return JsonFileParser(*text, RepeatedKeys::kRefuse, lines).parse();
  return parse_yaml(start.empty() ? start : std::string_view(*text), kJsonFileDepthMax, lines);
}

}  // namespace

crdt::Result<std::string> decode_text_file(std::string_view bytes) {
  auto [text, rest] = convert_text(bytes);
  const std::size_t nul = text.find('\0');
  if (rest.empty() && nul == std::string::npos) return std::move(text);
  return located_error(std::string_view(text).substr(0, nul),
                       "not UTF-8 text; save the file as UTF-8");
}

crdt::Result<nlohmann::json> parse_edited_file(std::string_view bytes, PathLines* lines) {
  auto parsed = parse_json_or_yaml(bytes, lines);
  if (parsed && parsed->is_discarded()) return crdt::Error(kEmptyFileError);
  return parsed;
}

bool is_empty_edited_file(std::string_view bytes) {
  const auto parsed = parse_json_or_yaml(bytes, nullptr);
  return parsed && (parsed->is_null() || parsed->is_discarded());
}

crdt::Result<nlohmann::json> parse_json_file(std::string_view bytes, RepeatedKeys repeated) {
  const auto text = decode_text_file(bytes);
  if (!text) return text.error();
  if (trim(*text).empty()) return crdt::Error(kEmptyFileError);
  return JsonFileParser(*text, repeated).parse();
}

}  // namespace slack
