#include "slack/domain/incident/settings/fields.h"

#include <algorithm>
#include <set>

#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::incident {
namespace {

constexpr std::size_t kLabelFieldsMax = 8;  // A form must stay short.
// Slack's limits for a menu.
constexpr std::size_t kFieldChoicesMax = 100;
constexpr std::size_t kFieldChoiceCharsMax = 75;

std::string on_one_line(std::string_view text) {
  std::string line = printable_text(std::string(text));
  std::ranges::replace_if(line, is_control, ' ');
  return std::string(trim_typed(line));
}

const std::string* find_choice(const LabelField& field, std::string_view value) {
  const auto found = std::ranges::find(field.choices, casefold(value),
                                       [](const std::string& one) { return casefold(one); });
  return found == field.choices.end() ? nullptr : &*found;
}

}  // namespace

std::vector<LabelField> read_fields(const ValueReader& root) {
  std::vector<LabelField> fields;
  for (const ValueReader& item : oncall::optional_items(root, kLabelFieldsMax)) {
    item.expect_keys({"choices", "label", "name"});
    LabelField field{to_lower(item["name"].text(1, kLabelNameCharsMax)), ""};
    if (const std::string objection = objection_to_label(field.name); !objection.empty())
      item["name"].fail(objection);
    if (std::ranges::contains(fields, field.name, &LabelField::name))
      item["name"].fail("another field has this name");
    field.label =
        item["label"].present() ? item["label"].text(1, kFieldChoiceCharsMax) : field.name;
    if (!item["label"].present() && !field.label.empty() && is_lower(field.label.front()))
      field.label.front() += 'A' - 'a';
    std::set<std::string> folded;
    for (const ValueReader& one : oncall::optional_items(item["choices"], kFieldChoicesMax)) {
      std::string choice = on_one_line(one.text(1, kFieldChoiceCharsMax));
      if (choice.empty() || !folded.insert(casefold(choice)).second)
        one.fail("each choice needs a different text");
      field.choices.push_back(std::move(choice));
    }
    fields.push_back(std::move(field));
  }
  return fields;
}

std::string objection_to_label(std::string_view name) {
  if (name == "service" || name == "severity" || name == "phase")
    return "an incident's " + std::string(name) + " is not a label";
  if (is_name(name) && to_lower(name) == name) return "";
  return "a label's name has 1 to 64 of a-z, 0-9, dots, dashes and underscores";
}

crdt::Result<std::string> checked_label_value(const std::vector<LabelField>& fields,
                                              std::string_view name, std::string_view value) {
  if (std::string objection = objection_to_label(name); !objection.empty())
    return crdt::Error(std::move(objection));
  std::string line = on_one_line(value);
  if (utf8_length(line) > kLabelValueCharsMax)
    return crdt::Error("a label's value has at most 200 characters");
  const auto field = std::ranges::find(fields, name, &LabelField::name);
  if (line.empty() || field == fields.end() || field->choices.empty()) return line;
  if (const std::string* choice = find_choice(*field, line)) return *choice;
  return crdt::Error("the choices for " + field->name + " are " + comma_list(field->choices));
}

}  // namespace slack::incident
