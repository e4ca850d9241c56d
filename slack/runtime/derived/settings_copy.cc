#include "slack/runtime/derived/settings_copy.h"

#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/long_value.h"
#include "slack/runtime/feature/shared_entry.h"

namespace slack {
namespace {

void add_words(const nlohmann::json& value, std::vector<std::uint64_t>& words) {
  if (value.is_string()) words.push_back(word_hash(value.get_ref<const std::string&>()));
  if (!value.is_structured()) return;
  for (auto item = value.begin(); item != value.end(); ++item) {
    if (value.is_object() && *item == true) words.push_back(word_hash(item.key()));
    add_words(*item, words);
  }
}

}  // namespace

StoredSetting read_setting(const crdt::Document& document) {
  auto text = read_entry(document);
  if (!text) return {};
  const auto leaves = entry_values(document);
  StoredSetting setting{.text = *std::move(text), .set_by = leaves.front()->origin.author};
  for (const crdt::Leaf* leaf : leaves) {
    if (const std::string json = whole_value(document, *leaf); json == setting.text) {
      setting.set_by = leaf->origin.author;
    } else {
      setting.siblings.push_back({{"value", parse_exact_json(json).value_or(nlohmann::json())},
                                  {"set_by", leaf->origin.author}});
    }
  }
  return setting;
}

std::uint64_t word_hash(std::string_view word) {
  word = trim_typed(word);
  const PersonId id(word);
  return crdt::hash64(to_lower(id.is_local() ? id.name() : word));
}

std::vector<std::uint64_t> words_in(std::string_view json) {
  std::vector<std::uint64_t> words;
  if (const auto value = parse_json(json)) add_words(*value, words);
  return words;
}

SettingsCopy::SettingsCopy() : Follower(documents::kShared.key(kFeatureKeys)) {}

void SettingsCopy::update(const std::string& document_key, const crdt::Document& document) {
  const std::string key(documents::kShared.name_in(document_key));
  auto& [kept_key, known] = *settings.try_emplace(key).first;
  by_key.insert(kept_key, &known);
  StoredSetting read = read_setting(document);
  if (read.text != known.text) {
    ++generation;
    words.set(key, words_in(read.text));
  }
  known = std::move(read);
}

crdt::Result<const StoredSettings*> stored_settings(DocumentReader& documents) {
  const SettingsCopy& copy = derived<SettingsCopy>(documents);
  if (copy.stale.empty()) return &copy.settings;
  const auto unreadable = documents.copy_of(*copy.stale.begin());
  return unreadable ? crdt::Error("a setting could not be read; try again") : unreadable.error();
}

}  // namespace slack
