#include "slack/text/exact_json.h"

#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace slack {
namespace {

class ExactTreeBuilder final : public nlohmann::json::json_sax_t {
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

 private:
  Json& next_slot() {
    if (open_.empty()) return root_;
    Json& parent = *open_.back();
    return parent.is_array() ? parent.emplace_back() : parent[key_];
  }

  bool add(Json value) {
    next_slot() = std::move(value);
    return true;
  }

  bool add_number(std::string_view text) {
    return add(Json::binary(std::vector<std::uint8_t>(text.begin(), text.end())));
  }

  bool open(Json container) {
    open_.push_back(&(next_slot() = std::move(container)));
    return open_.size() <= nesting_max_;
  }

  bool close() {
    open_.pop_back();
    return true;
  }

  std::size_t nesting_max_;
  Json root_;
  std::vector<Json*> open_;
  std::string key_;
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

std::string exact_json_text(const nlohmann::json& value) {
  std::string out;
  append_exact_json(out, value);
  return out;
}

}  // namespace slack
