#include "node/admin/settings_copy.h"

#include "node/admin/config_key.h"
#include "slack/base/json/json_reader.h"
#include "slack/features.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_entry.h"

namespace node {
namespace {

constexpr std::uint64_t kSettingsRowsScannedMax = 50'000;  // Reading every key is then cheaper.

}  // namespace

std::set<std::string> SettingsCopy::outdated_keys() const {
  std::set<std::string> keys;
  const auto add = [&](std::uint64_t, const crdt::LogRow& row) {
    for (const std::string& key : row.documents) {
      if (slack::documents::kShared.has(key)) keys.insert(key);
    }
    return true;
  };
  if (current_at_row_ && repository_.head() - *current_at_row_ <= kSettingsRowsScannedMax &&
      repository_.scan_log(*current_at_row_, add))
    return keys;
  for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
    for (std::string& key :
         repository_.document_keys(config_document_key(shared.key), {}, SIZE_MAX))
      keys.insert(std::move(key));
  }
  return keys;
}

crdt::Result<const StoredSettings*> SettingsCopy::current() {
  for (const std::string& document_key : outdated_keys()) {
    const std::string key(slack::documents::kShared.name_in(document_key));
    if (!slack::app_hooks().reads(key)) continue;
    const auto document = repository_.copy_of(document_key);
    if (!document) return document.error();
    const nlohmann::json value =
        slack::parse_json(slack::read_entry(*document).value_or("null")).value_or(nullptr);
    const nlohmann::json described = describe_config(key, *document);
    StoredSetting& known = stored_[key];
    if (known.value != value) ++generation_;
    known = {value, slack::child(described, "conflict"), slack::string_at(described, "set_by"),
             slack::json_text(value)};
  }
  current_at_row_ = repository_.head();
  return &stored_;
}

}  // namespace node
