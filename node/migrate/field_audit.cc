#include "node/migrate/field_audit.h"

#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/yaml.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/labels.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate {

FieldAudit::FieldAudit(std::string_view product_word)
    : lists_(slack::parse_yaml(
                 find_file(vendor_fields(), std::string(product_word) + ".yaml")->content,
                 slack::kJsonFileDepthMax)
                 .value()) {}

void FieldAudit::check(const std::string& path, const nlohmann::json& response) {
  Known known;
  for (const auto& [pattern, lists] : lists_.items()) {
    if (!slack::matches_pattern(pattern, path)) continue;
    known.entered += slack::string_at(lists, "converted") + ' ';
    known.skipped +=
        slack::string_at(lists, "whole") + ' ' + slack::string_at(lists, "irrelevant") + ' ';
  }
  walk(known, response, "", path, false);
}

void FieldAudit::walk(const Known& known, const nlohmann::json& value, const std::string& field,
                      const std::string& owner, bool is_named) {
  if (value.is_array()) {
    for (const nlohmann::json& item : value) walk(known, item, field, owner, is_named);
  }
  if (!value.is_object()) return;
  std::string name;
  for (const char* key : {"name", "username", "id"}) {
    if (!is_named && name.empty()) name = slack::string_at(value, key);
  }
  const std::string own = name.empty() ? owner : slack::quote_typed(name) + " in " + owner;
  for (const auto& [key, part] : value.items()) {
    const std::string word = ' ' + key + ' ';
    const bool is_unset =
        part.empty() || (part.is_string() && part.get_ref<const std::string&>().empty());
    if (is_unset || known.skipped.contains(word)) continue;
    const std::string below = (field.empty() ? "" : field + '.').append(key);
    if (!known.entered.contains(word)) {
      owners_[below].insert(own);
    } else {
      walk(known, part, below, own, is_named || !name.empty());
    }
  }
}

std::vector<std::string> FieldAudit::notes() const {
  constexpr std::size_t kOwnersShown = 5;
  std::vector<std::string> notes;
  for (const auto& [field, owners] : owners_) {
    std::vector<std::string> shown(owners.begin(), owners.end());
    if (shown.size() > kOwnersShown) {
      shown.resize(kOwnersShown);
      shown.push_back("and " + std::to_string(owners.size() - kOwnersShown) + " more");
    }
    notes.push_back("The field " + slack::escape_control(field) + " is not carried over (" +
                    slack::comma_list(shown) + "). Check whether it changes who is paged.");
  }
  return notes;
}

}  // namespace node::migrate
