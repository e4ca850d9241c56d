// One field of a mapping, which finds a text in a body. See docs/reference/configuration.md.
#pragma once

#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/entries/matcher.h"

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

// Of a text that is cut. The keys of firing alerts depend on this.
inline constexpr std::size_t kKeptValueBytesMax = 4096;
// Keeps a mapping from multiplying a large body.
inline constexpr std::size_t kWholeTextBytesMax = 8 << 20;

// Follows paths through a body, and through strings in it that hold JSON.
class BodyReader {
 public:
  explicit BodyReader(const nlohmann::json& body) : body_(body) {}

  // Returns the value at a path such as "a.0.b", or null. A key may contain dots. Its case and
  // surrounding spaces matter only if there are several candidates.
  [[nodiscard]] const nlohmann::json& find(std::string_view path);
  // Returns the object or list that a string holds, or else the value itself.
  [[nodiscard]] const nlohmann::json& unwrap(const nlohmann::json& value);

  // Rules decide on labels, so those are read whole.
  enum class Length { kCut, kWhole };
  [[nodiscard]] std::string read(const FieldRule& rule, Length length = Length::kCut);
  [[nodiscard]] std::string read(const MappedField& field, Length length = Length::kCut);
  // Whether any text has been cut so far.
  [[nodiscard]] bool has_cut() const { return has_cut_; }
  // Whether the whole texts have exceeded kWholeTextBytesMax. They are then incomplete.
  [[nodiscard]] bool is_exhausted() const { return whole_bytes_ > kWholeTextBytesMax; }
  // The names in `condition` are paths. The pattern "null" also matches a field that is null.
  [[nodiscard]] bool matches(const oncall::Matcher& condition);

 private:
  [[nodiscard]] std::string text_at(std::string_view path);
  [[nodiscard]] std::string kept_part_of(std::string_view value);
  [[nodiscard]] std::string expand(std::string_view one, Length length);

  const nlohmann::json& body_;
  nlohmann::json null_;
  std::map<const nlohmann::json*, nlohmann::json> unwrapped_;  // By the string.
  std::size_t whole_bytes_ = 0;
  bool has_cut_ = false;
};

}  // namespace slack::alerts
