#include "slack/domain/oncall/typed_names.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack::oncall {

const KnownNames& known_names(users::SharedReader& reader, std::string_view family) {
  return reader.kept_names(family, [&] {
    KnownNames known;
    for (const std::string& key : reader.names(family))
      known.push_back({key, display_name(reader, family, key)});
    for (const std::string& former : reader.names(history_keys_of(family))) {
      std::string key = present_name(reader, family, former);
      if (key != former && reader.has(family, key)) known.push_back({std::move(key), former});
    }
    return known;
  });
}

crdt::Result<std::string> entry_key(users::SharedReader& reader,
                                    std::span<const std::string_view> families,
                                    std::string_view typed) {
  std::string lower = to_lower(trim_typed(typed));
  const auto has_key = [&](std::string_view family) {
    return reader.has(family, present_name(reader, family, lower));
  };
  if (lower.empty() || (is_name(lower) && std::ranges::any_of(families, has_key))) return lower;
  for (const std::string_view family : families) {
    auto key = key_meant_by(typed, known_names(reader, family), NameMatch::kWhole);
    if (!key || !key->empty()) return key;
  }
  return lower;
}

crdt::Result<std::string> entry_key(FeatureContext& context, std::string_view family,
                                    std::string_view typed) {
  users::SharedReader reader(users::view_of(context));
  return entry_key(reader, {&family, 1}, typed);
}

}  // namespace slack::oncall
