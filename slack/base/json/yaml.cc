#include "slack/base/json/yaml.h"

#include <yaml.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

std::string yaml_string(const yaml_char_t* text) {
  return text == nullptr ? "" : reinterpret_cast<const char*>(text);
}

// A number keeps its type only in JSON's spelling, so that "007" and "0x1F" stay text.
nlohmann::json plain_yaml_value(const std::string& text) {
  const std::string word = text.size() <= 5 ? to_lower(text) : "";
  if (text.empty() || word == "~" || word == "null") return nullptr;
  if (word == "true" || word == "false") return word == "true";
  if (text.find_first_not_of("0123456789+-.eE") != std::string::npos) return text;
  return parse_json(text).value_or(text);
}

class YamlReader {
 public:
  YamlReader(std::string_view text, std::size_t depth_max, PathLines* lines)
      : text_(to_code_points(text)), depth_max_(depth_max), lines_(lines) {
    CHECK(yaml_parser_initialize(&parser_) == 1);
    yaml_parser_set_encoding(&parser_, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser_, crdt::unsigned_data(text), text.size());
  }
  YamlReader(const YamlReader&) = delete;
  YamlReader& operator=(const YamlReader&) = delete;
  ~YamlReader() {
    yaml_event_delete(&event_);
    yaml_parser_delete(&parser_);
  }

  crdt::Result<nlohmann::json> read() {
    nlohmann::json root;
    if (next() && next() && event_.type == YAML_STREAM_END_EVENT) {
      return nlohmann::json(nlohmann::json::value_t::discarded);
    }
    // A closing "---" begins a document without content.
    while (!error_ && event_.type == YAML_DOCUMENT_START_EVENT && next()) {
      const bool is_empty = event_.type == YAML_SCALAR_EVENT && scalar().empty();
      if (!is_empty && !root.is_null())
        fail("expected one YAML document, found several; remove the line ---");
      if (!is_empty) root = read_node("$", 0);
      if (next()) next();
    }
    if (error_) return *error_;
    return root;
  }

 private:
  // Returns false after any error.
  bool next() {
    if (error_) return false;
    yaml_event_delete(&event_);
    if (yaml_parser_parse(&parser_, &event_) == 1) return true;
    const std::string context = parser_.context == nullptr ? "" : parser_.context;
    std::string what = parser_.problem == nullptr ? "out of memory" : parser_.problem;
    if (context.ends_with("alias")) what = kAliasAdvice;
    if (character_at(parser_.problem_mark.index) == '\t') what = "indent with spaces, not tabs";
    fail_at(parser_.problem_mark, "invalid YAML: " + what);
    return false;
  }

  [[nodiscard]] char32_t character_at(std::size_t index) const {
    return index < text_.size() ? text_[index] : 0;
  }

  void fail(const std::string& what) { fail_at(event_.start_mark, what); }
  void fail_at(const yaml_mark_t& mark, const std::string& what) {
    if (error_) return;
    error_ = crdt::Error(escape_control("line " + std::to_string(mark.line + 1) + ", column " +
                                        std::to_string(mark.column + 1) + ": " + what));
  }

  void note_line(const std::string& path) {
    if (lines_ != nullptr) lines_->emplace(path, event_.start_mark.line + 1);
  }

  // Reads the node that starts with the current event.
  nlohmann::json read_node(const std::string& path, std::size_t depth) {
    if (event_.type == YAML_ALIAS_EVENT) return read_alias(depth);
    const bool is_scalar = event_.type == YAML_SCALAR_EVENT;
    const bool is_list = event_.type == YAML_SEQUENCE_START_EVENT;
    const auto& data = event_.data;
    const std::string anchor = yaml_string(is_scalar ? data.scalar.anchor
                                           : is_list ? data.sequence_start.anchor
                                                     : data.mapping_start.anchor);
    const std::string tag = yaml_string(is_scalar ? data.scalar.tag
                                        : is_list ? data.sequence_start.tag
                                                  : data.mapping_start.tag);
    if (!tag.empty() && !(is_scalar && tag == YAML_STR_TAG)) {
      fail("YAML tags are not supported; put quotes around a value that starts with !");
    }
    if (!is_scalar && depth >= depth_max_) fail(too_deep());
    if (error_) return nullptr;
    nlohmann::json value = is_scalar ? read_scalar(tag.empty())
                           : is_list ? read_list(path, depth + 1)
                                     : read_map(path, depth + 1);
    if (!anchor.empty() && may_copy(value)) anchors_[anchor] = value;
    return value;
  }

  nlohmann::json read_alias(std::size_t depth) {
    const auto found = anchors_.find(yaml_string(event_.data.alias.anchor));
    if (found == anchors_.end()) {
      fail(std::string("invalid YAML: ") + kAliasAdvice);
    } else if (depth + depth_of(found->second) > depth_max_) {
      fail(too_deep());
    }
    return !error_ && may_copy(found->second) ? found->second : nlohmann::json();
  }

  [[nodiscard]] std::string scalar() const {
    return {reinterpret_cast<const char*>(event_.data.scalar.value), event_.data.scalar.length};
  }

  nlohmann::json read_scalar(bool untagged) {
    const std::string text = scalar();
    if (!untagged || event_.data.scalar.style != YAML_PLAIN_SCALAR_STYLE) return text;
    // "channel: #ops" has no value, because the rest is a comment.
    std::size_t at = event_.end_mark.index;
    while (text.empty() && character_at(at) == ' ') ++at;
    if (text.empty() && character_at(at) == '#' && character_at(at + 1) > ' ') {
      fail("# starts a comment; put quotes around this value");
    }
    return plain_yaml_value(text);
  }

  nlohmann::json read_list(const std::string& path, std::size_t depth) {
    nlohmann::json list = nlohmann::json::array();
    while (next() && event_.type != YAML_SEQUENCE_END_EVENT) {
      const std::string item = path + '[' + std::to_string(list.size()) + ']';
      note_line(item);
      list.push_back(read_node(item, depth));
    }
    return list;
  }

  nlohmann::json read_map(const std::string& path, std::size_t depth) {
    nlohmann::json map = nlohmann::json::object();
    std::set<std::string> keys;
    while (next() && event_.type != YAML_MAPPING_END_EVENT) {
      if (event_.type != YAML_SCALAR_EVENT) fail("expected a name as the key");
      const std::string key = error_ ? "" : scalar();
      const bool merges = key == "<<" && event_.data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
      const std::string member = std::string(path).append(".").append(key, 0, kPathKeyBytesMax);
      if (!keys.insert(key).second) fail(to_valid_utf8(member) + ": the key appears twice");
      note_line(member);
      if (!next()) break;
      nlohmann::json value = read_node(member, depth);
      if (merges) {
        merge(value, map);
      } else {
        map[key] = std::move(value);
      }
    }
    return map;
  }

  // The map's own keys take precedence, and then those of earlier sources.
  void merge(const nlohmann::json& sources, nlohmann::json& map) {
    for (const auto& source : sources.is_array() ? sources : nlohmann::json::array({sources})) {
      if (!source.is_object()) return fail("expected a mapping after <<");
      for (const auto& item : source.items()) map.emplace(item.key(), item.value());
    }
  }

  bool may_copy(const nlohmann::json& value) {
    copied_bytes_ += json_text(value).size();
    if (copied_bytes_ > kYamlCopiedBytesMax) fail("the anchors and aliases expand to over 1 MiB");
    return !error_;
  }

  static std::size_t depth_of(const nlohmann::json& value) {
    if (!value.is_structured()) return 0;
    std::size_t deepest = 0;
    for (const nlohmann::json& item : value) deepest = std::max(deepest, depth_of(item));
    return deepest + 1;
  }

  [[nodiscard]] std::string too_deep() const {
    return "the YAML is nested more than " + std::to_string(depth_max_) + " deep";
  }

  static constexpr std::size_t kPathKeyBytesMax = 100;
  static constexpr const char* kAliasAdvice =
      "unknown alias; put quotes around a value that starts with *";

  std::u32string text_;  // libyaml counts positions in characters.
  std::size_t depth_max_;
  PathLines* lines_;  // May be null.
  yaml_parser_t parser_{};
  yaml_event_t event_{};
  std::map<std::string, nlohmann::json> anchors_;
  std::size_t copied_bytes_ = 0;
  std::optional<crdt::Error> error_;
};

}  // namespace

crdt::Result<nlohmann::json> parse_yaml(std::string_view text, std::size_t depth_max,
                                        PathLines* lines) {
  if (text.empty()) return nlohmann::json(nlohmann::json::value_t::discarded);
  return YamlReader(text, depth_max, lines).read();
}

}  // namespace slack
