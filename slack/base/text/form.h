// Parses an application/x-www-form-urlencoded body, such as a slash command.
//
// Fields keep their order. "+" is a space and "%XX" any byte, including NUL and invalid UTF-8.
// Empty pieces, as in "a=1&&b=2", are skipped, and a piece without "=" has an empty value. A Form
// refers to its body, and must not outlive it.
//
// Parsing fails for a "%" without two hexadecimal digits, for more than kFormFieldsMax fields, and
// for a repeated name, about whose value two readers could disagree.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/result.h"

namespace slack {

inline constexpr std::size_t kFormFieldsMax = 64;  // Slack sends 16.

class Form {
 public:
  // Views into the body, or into bytes_, whose place in memory survives a move of the Form.
  struct Field {
    std::string_view name;
    std::string_view value;
  };

  Form() = default;
  Form(const Form&) = delete;  // Its views would point into the original.
  Form& operator=(const Form&) = delete;
  Form(Form&&) noexcept = default;
  Form& operator=(Form&&) noexcept = default;
  ~Form() = default;

  [[nodiscard]] static crdt::Result<Form> parse(std::string_view body);

  // The field's value; empty where there is none, for Slack leaves out what it has no value for.
  [[nodiscard]] std::string_view at(std::string_view name) const;
  [[nodiscard]] bool has(std::string_view name) const;

  [[nodiscard]] const std::vector<Field>& fields() const { return fields_; }
  [[nodiscard]] std::size_t size() const { return fields_.size(); }

 private:
  std::unique_ptr<char[]> bytes_;  // Names and values that had to be decoded; most have not.
  std::vector<Field> fields_;
};

// One "name=value" piece for clients that stand in for Slack; pieces are joined with '&'.
[[nodiscard]] std::string form_encode(std::string_view name, std::string_view value);

// Encodes a whole form. Fields without a value are left out.
[[nodiscard]] std::string encode_form(
    const std::vector<std::pair<std::string_view, std::string>>& fields);

}  // namespace slack
