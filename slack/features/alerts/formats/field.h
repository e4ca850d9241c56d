// One field of a mapping, which finds a text in a body. See docs/reference/configuration.md.
#pragma once

#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/matcher.h"

namespace slack::alerts {

// One way to get a text. Its parts apply in this order.
struct FieldRule {
  // Texts with placeholders such as "${monitor.name}". The first in which all have a value is used.
  std::vector<std::string> templates{};
  bool decodes_html = false;
  std::shared_ptr<const re2::RE2> regex{};  // If it finds nothing, the text becomes empty.
  std::string rewrite{};
  std::map<std::string, std::string> map{};  // Replacements, by patterns in lower case.

  // Returns the path if the rule is nothing but one placeholder, and otherwise "".
  [[nodiscard]] std::string_view only_path() const;
};

using MappedField = std::vector<FieldRule>;  // The first that yields a text is used.

enum class FieldUse { kText, kStatus };

// Warns of likely mistakes.
[[nodiscard]] MappedField read_mapped_field(const ValueReader& value, oncall::RegexBudget& budget,
                                            FieldUse kind = FieldUse::kText);
[[nodiscard]] bool is_constant_template(std::string_view text);
[[nodiscard]] std::vector<std::string> templates_of(const MappedField& field);

// Follows paths through a body, and through strings in it that hold JSON.
class BodyReader {
 public:
  explicit BodyReader(const nlohmann::json& body) : body_(body) {}

  // Returns the value at a path such as "a.0.b", or null. A key may contain dots. Its case and
  // surrounding spaces matter only if there are several candidates.
  [[nodiscard]] const nlohmann::json& find(std::string_view path);
  // Returns the object or list that a string holds, or else the value itself.
  [[nodiscard]] const nlohmann::json& unwrap(const nlohmann::json& value);

  [[nodiscard]] std::string read(const FieldRule& rule);
  [[nodiscard]] std::string read(const MappedField& field);
  // The names in `condition` are paths.
  [[nodiscard]] bool matches(const oncall::Matcher& condition);

 private:
  [[nodiscard]] std::string text_at(std::string_view path);
  // Cuts long values, except for the first `whole_max` of them.
  [[nodiscard]] std::string expand(std::string_view one, std::size_t whole_max);

  const nlohmann::json& body_;
  nlohmann::json null_;
  std::map<const nlohmann::json*, nlohmann::json> unwrapped_;  // By the string.
};

}  // namespace slack::alerts
