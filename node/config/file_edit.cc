#include "node/config/file_edit.h"

#include <yaml.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <span>
#include <vector>

#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

// Marks the bytes to remove. libyaml reads JSON too, as YAML in flow style.
class TextReducer {
 public:
  explicit TextReducer(std::string_view text) : text_(text), is_cut_(text.size()) {
    for (std::size_t at = 0; at < text.size(); ++at) {
      if ((static_cast<unsigned char>(text[at]) & 0xc0) != 0x80) offsets_.push_back(at);
    }
    offsets_.push_back(text.size());
    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0) return;
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()),
                                 text.size());
    is_loaded_ = yaml_parser_load(&parser, &document_) != 0;
    yaml_parser_delete(&parser);
  }
  ~TextReducer() {
    if (is_loaded_) yaml_document_delete(&document_);
  }
  TextReducer(const TextReducer&) = delete;
  TextReducer& operator=(const TextReducer&) = delete;

  std::string reduce(const nlohmann::json& value, const nlohmann::json& wanted) {
    if (const yaml_node_t* root = is_loaded_ ? yaml_document_get_root_node(&document_) : nullptr)
      mark(*root, value, wanted);
    std::string out;
    for (std::size_t at = 0; at < text_.size(); ++at) {
      if (!is_cut_[at]) out += text_[at];
    }
    return out;
  }

 private:
  // A key with its value, or an item of a list.
  struct Entry {
    const yaml_node_t* first;
    const yaml_node_t* value;
    bool stays = true;
  };

  static bool is_block(const yaml_node_t& node) {
    return (node.type == YAML_MAPPING_NODE &&
            node.data.mapping.style == YAML_BLOCK_MAPPING_STYLE) ||
           (node.type == YAML_SEQUENCE_NODE &&
            node.data.sequence.style == YAML_BLOCK_SEQUENCE_STYLE);
  }

  std::vector<Entry> entries_of(const yaml_node_t& node) {
    const auto at = [this](int index) { return yaml_document_get_node(&document_, index); };
    std::vector<Entry> entries;
    if (node.type == YAML_MAPPING_NODE) {
      for (const auto& pair : std::span(node.data.mapping.pairs.start, node.data.mapping.pairs.top))
        entries.push_back({at(pair.key), at(pair.value)});
    } else if (node.type == YAML_SEQUENCE_NODE) {
      for (const int item : std::span(node.data.sequence.items.start, node.data.sequence.items.top))
        entries.push_back({at(item), at(item)});
    }
    return entries;
  }

  // libyaml counts characters.
  [[nodiscard]] std::size_t offset_of(const yaml_mark_t& mark) const {
    return offsets_[std::min(mark.index, offsets_.size() - 1)];
  }

  // A block's own end lies beyond the comments that follow it. An alias has its anchor's position.
  std::size_t end_of(const Entry& entry) {
    if (entry.value->start_mark.index < entry.first->start_mark.index)
      return offset_of(entry.first->end_mark);
    return is_block(*entry.value) ? end_of(entries_of(*entry.value).back())
                                  : offset_of(entry.value->end_mark);
  }

  void mark(const yaml_node_t& node, const nlohmann::json& value, const nlohmann::json& wanted) {
    if (value == wanted) return;
    std::vector<Entry> entries = entries_of(node);
    for (std::size_t i = 0, kept = 0; i < entries.size(); ++i) {
      Entry& entry = entries[i];
      if (value.is_array() && wanted.is_array()) {
        entry.stays = i < value.size() && kept < wanted.size() && value[i] == wanted[kept];
        kept += entry.stays ? 1 : 0;
      } else if (entry.first->type == YAML_SCALAR_NODE) {
        const std::string key(reinterpret_cast<const char*>(entry.first->data.scalar.value));
        entry.stays = wanted.contains(key) || !value.contains(key);
        if (entry.stays) mark(*entry.value, slack::child(value, key), slack::child(wanted, key));
      }
    }
    bool is_followed = false;  // By an entry that stays.
    for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
      if (!entry->stays) cut_entry(*entry, is_block(node));
      if (!is_block(node) && (!entry->stays || !is_followed)) cut_comma(end_of(*entry));
      is_followed = is_followed || entry->stays;
    }
  }

  void cut_comma(std::size_t after) {
    std::size_t at = text_.find_first_not_of(" \t\r\n", after);
    if (at == text_.npos || text_[at] != ',') return;
    is_cut_[at] = true;
    if (text_.substr(++at).starts_with(' ') && !slack::trim(text_.substr(at)).starts_with('#'))
      is_cut_[at] = true;
  }

  void cut_entry(const Entry& entry, bool is_in_block) {
    std::size_t begin = offset_of(entry.first->start_mark);
    std::size_t end = std::max(end_of(entry), begin + 1);
    const std::size_t line_begin = text_.substr(0, begin).rfind('\n') + 1;
    const std::size_t line_end = std::min(text_.find('\n', end - 1), text_.size() - 1) + 1;
    if (is_in_block || (text_.find_first_not_of(" \t", line_begin) == begin &&
                        text_.find_first_not_of(" \t,\r\n", end) >= line_end)) {
      begin = line_begin;
      end = line_end;
    }
    for (end = std::min(end, text_.size()); begin < end;) {
      const std::size_t next = std::min(text_.find('\n', begin), end - 1) + 1;
      const bool is_comment = slack::trim(text_.substr(begin, next - begin)).starts_with('#');
      for (; begin < next; ++begin) is_cut_[begin] = !is_comment;
    }
  }

  std::string_view text_;
  std::vector<bool> is_cut_;
  std::vector<std::size_t> offsets_;
  yaml_document_t document_{};
  bool is_loaded_ = false;
};

}  // namespace

crdt::Result<std::string> reduce_config_text(std::string_view text, const nlohmann::json& wanted) {
  const auto value = slack::parse_edited_file(text);
  if (!value) return value.error();
  const auto decoded = slack::decode_text_file(text);
  if (!decoded) return decoded.error();
  std::string reduced = TextReducer(*decoded).reduce(*value, wanted);
  if (const auto result = slack::parse_edited_file(reduced); result && *result == wanted)
    return reduced;
  return crdt::Error("removing them would change other settings, perhaps through an anchor");
}

}  // namespace node
