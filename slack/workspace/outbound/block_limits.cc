#include "slack/workspace/outbound/block_limits.h"

#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

using nlohmann::json;

constexpr std::size_t kButtonUrlCharsMax = 3000;  // From Slack's reference.

std::size_t length_at(const json& object, std::string_view name) {
  return utf8_length(string_at(object, name));
}

// Counts texts as it goes, and keeps the first thing that is wrong.
class Checker {
 public:
  void message(const json& message) {
    if (!message.is_object()) return fail("a message must be an object");
    if (length_at(message, "text") > kFallbackCharsMax) fail("the fallback text is too long");
    const json* blocks = member(message, "blocks");
    if (blocks == nullptr) return;
    if (!blocks->is_array()) return fail("blocks is not an array");
    if (blocks->size() > kBlocksMax) fail("there are more than 50 blocks");
    for (const json& one : *blocks) block(one);
    if (chars_ > kMessageCharsMax) fail("the blocks together are too long");
  }

  [[nodiscard]] const std::optional<std::string>& failure() const { return failure_; }

 private:
  void fail(std::string what) {
    if (!failure_) failure_ = std::move(what);
  }

  void block(const json& block) {
    id(block, "block_id", block_ids_);
    action_ids_.clear();  // An action_id must be unique only within its block.
    const std::string type = string_at(block, "type");
    if (type == "section") return section(block);
    if (type == "header") return plain_text(block, kHeaderCharsMax, type);
    if (type == "context") return elements(block, type, kContextElementsMax);
    if (type == "actions") return elements(block, type, kActionsMax);
    if (type != "divider") fail("there is no block type \"" + type + '"');
  }

  void section(const json& block) {
    const json* main = member(block, "text");
    const json* fields = member(block, "fields");
    if (main == nullptr && fields == nullptr) return fail("a section has neither text nor fields");
    if (main != nullptr) text(main, 1, kSectionCharsMax, "section");
    if (fields != nullptr) {
      if (!fields->is_array() || fields->empty() || fields->size() > kSectionFieldsMax) {
        return fail("a section must have 1 to 10 fields");
      }
      for (const json& field : *fields) text(&field, 1, kFieldCharsMax, "field");
    }
    if (const json* accessory = member(block, "accessory")) element(*accessory);
  }

  void elements(const json& block, const std::string& type, std::size_t max) {
    const json* list = member(block, "elements");
    if (list == nullptr || !list->is_array() || list->empty() || list->size() > max) {
      return fail("a block of type " + type + " has a wrong number of elements");
    }
    for (const json& one : *list) {
      if (type == "context") {
        text(&one, 1, kContextCharsMax, type);
      } else {
        element(one);
      }
    }
  }

  void element(const json& element) {
    if (string_at(element, "type") != "button") return fail("an element is not a button");
    plain_text(element, kButtonCharsMax, "button");
    if (element.contains("value") && length_at(element, "value") == 0) {
      fail("a button's value is empty");
    }
    const std::string style = element.contains("style") ? string_at(element, "style") : "primary";
    if (style != "primary" && style != "danger") fail("a button's style is unknown");
    if (length_at(element, "url") > kButtonUrlCharsMax) fail("a button's url is too long");
    if (length_at(element, "value") > kButtonValueCharsMax) fail("a button's value is too long");
    id(element, "action_id", action_ids_);
  }

  void id(const json& object, std::string_view name, std::set<std::string>& used) {
    const std::string value = string_at(object, name);
    if (value.empty()) return;
    if (utf8_length(value) > kIdCharsMax) fail(std::string(name) + " is too long");
    if (!used.insert(value).second) fail(std::string(name) + " occurs twice");
  }

  void plain_text(const json& owner, std::size_t max, const std::string& of) {
    text(member(owner, "text"), 1, max, of);
    if (string_at(child(owner, "text"), "type") != "plain_text") {
      fail("the text of a " + of + " is not plain_text");
    }
  }

  void text(const json* object, std::size_t min, std::size_t max, const std::string& of) {
    if (object == nullptr || !object->is_object()) return fail("a " + of + " has no text");
    const std::string type = string_at(*object, "type");
    if (type != "mrkdwn" && type != "plain_text") fail("a text is neither mrkdwn nor plain_text");
    const std::size_t chars = length_at(*object, "text");
    if (chars < min) fail("the text of a " + of + " is empty");
    if (chars > max) fail("the text of a " + of + " is too long");
    chars_ += chars;
  }

  std::optional<std::string> failure_;
  std::set<std::string> block_ids_;
  std::set<std::string> action_ids_;
  std::size_t chars_ = 0;
};

}  // namespace

crdt::Result<void> check_message(std::string_view json) {
  const auto message = parse_json(json);
  return message ? check_parsed_message(*message) : crdt::Error("the message is not JSON");
}

crdt::Result<void> check_parsed_message(const json& message) {
  Checker checker;
  checker.message(message);
  if (checker.failure()) return crdt::Error(*checker.failure());
  return {};
}

}  // namespace slack
