#include "slack/base/json/exact_json.h"

#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace slack {
namespace {

class ExactTreeBuilder : public nlohmann::json::json_sax_t {
 public:
  using Json = nlohmann::json;

  explicit ExactTreeBuilder(std::size_t nesting_max) : nesting_max_(nesting_max) {}

  Json take() { return std::move(root_); }

  bool null() override { return add(nullptr); }
  bool boolean(bool value) override { return add(value); }
  // The parser calls this only for numbers with a minus sign.
  bool number_integer(std::int64_t value) override {
    return value == 0 ? add_number("-0") : add(value);
  }
  bool number_unsigned(std::uint64_t value) override { return add(value); }
  bool number_float(double, const std::string& text) override { return add_number(text); }
  bool string(std::string& value) override { return add(std::move(value)); }
  bool binary(Json::binary_t&) override { return false; }
  bool start_object(std::size_t) override { return open(Json::object()); }
  bool start_array(std::size_t) override { return open(Json::array()); }
  bool end_object() override { return close(); }
  bool end_array() override { return close(); }
  bool parse_error(std::size_t, const std::string&, const Json::exception&) override {
    return false;
  }

  bool key(std::string& name) override {
    key_ = std::move(name);
    return true;
  }

 protected:
  // Called before a value is added to the tree. Returns false to stop.
  virtual bool begin_value() { return true; }
  // Called when a value is complete. Returns false to stop.
  virtual bool end_value() { return true; }

  Json& root() { return root_; }
  // The unfinished objects and arrays, outermost first.
  [[nodiscard]] const std::vector<Json*>& unfinished() const { return open_; }

 private:
  Json& next_slot() {
    if (open_.empty()) return root_;
    Json& parent = *open_.back();
    return parent.is_array() ? parent.emplace_back() : parent[key_];
  }

  bool add(Json value) {
    if (!begin_value()) return false;
    next_slot() = std::move(value);
    return end_value();
  }

  bool add_number(std::string_view text) {
    return add(Json::binary(std::vector<std::uint8_t>(text.begin(), text.end())));
  }

  bool open(Json container) {
    if (!begin_value()) return false;
    open_.push_back(&(next_slot() = std::move(container)));
    return open_.size() <= nesting_max_;
  }

  bool close() {
    open_.pop_back();
    return end_value();
  }

  std::size_t nesting_max_;
  Json root_;
  std::vector<Json*> open_;
  std::string key_;
};

// Removes each item of one array from the tree as soon as the item is complete.
class JsonItemReader final : public ExactTreeBuilder {
 public:
  JsonItemReader(std::string_view name, const OnJsonItem& visit)
      : ExactTreeBuilder(kJsonNestingMax), name_(name), visit_(visit) {}

  JsonItems read(std::string_view text) {
    if (!Json::sax_parse(text, this)) return failure_;
    return child(root(), name_).is_array() ? JsonItems::kDone : JsonItems::kInvalid;
  }

 private:
  bool in_the_array() {
    return unfinished().size() == 2 && unfinished().back()->is_array() &&
           unfinished().back() == member(root(), name_);
  }

  bool begin_value() override {
    if (in_the_array()) held_before_item_ = held_;
    if (++held_ <= kJsonValuesMax) return true;
    failure_ = JsonItems::kTooMany;
    return false;
  }

  bool end_value() override {
    if (!in_the_array()) return true;
    Json& items = *unfinished().back();
    const bool proceed = visit_(items.back());
    items.clear();
    held_ = held_before_item_;
    if (!proceed) failure_ = JsonItems::kStopped;
    return proceed;
  }

  std::string_view name_;
  const OnJsonItem& visit_;
  std::size_t held_ = 0;
  std::size_t held_before_item_ = 0;
  JsonItems failure_ = JsonItems::kInvalid;
};

void append_exact_json(std::string& out, const nlohmann::json& value) {
  if (value.is_binary()) {
    out.append(value.get_binary().begin(), value.get_binary().end());
  } else if (value.is_structured()) {
    out += value.is_object() ? '{' : '[';
    for (auto item = value.begin(); item != value.end(); ++item) {
      if (item != value.begin()) out += ',';
      if (value.is_object()) out.append(json_text(item.key())).append(":");
      append_exact_json(out, *item);
    }
    out += value.is_object() ? '}' : ']';
  } else {
    out += json_text(value);
  }
}

}  // namespace

std::optional<nlohmann::json> parse_exact_json(std::string_view text, std::size_t nesting_max) {
  ExactTreeBuilder builder(nesting_max);
  if (!nlohmann::json::sax_parse(text, &builder)) return std::nullopt;
  return builder.take();
}

JsonItems read_json_items(std::string_view text, std::string_view name, const OnJsonItem& visit) {
  if (json_limit_exceeded(text, SIZE_MAX)) return JsonItems::kInvalid;
  return JsonItemReader(name, visit).read(text);
}

std::string exact_json_text(const nlohmann::json& value) {
  std::string out;
  append_exact_json(out, value);
  return out;
}

}  // namespace slack
