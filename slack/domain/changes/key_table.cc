#include "slack/domain/changes/key_table.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/domain/incident/settings/fields.h"
#include "slack/domain/incident/settings/playbook.h"
#include "slack/domain/oncall/entries/zone.h"
#include "slack/runtime/feature/long_value.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::changes {
namespace {

struct ZoneKey {
  std::string_view section;
  std::string_view path;  // As in ReferenceKind.
};

// Only a running peer knows the zones, so the entry's reader cannot check them.
constexpr ZoneKey kZoneKeys[] = {
    {"heartbeats", "zone"},
    {"maintenance", "hours/zone"},
    {"people", "zone"},
    {"schedules", "zone"},
    {"schedules", "layers/zone"},
    {"services", "hours/zone"},
    {"services", "routes/hours/zone"},
    {"status_page", "zone"},
};

crdt::Result<void> admit_zone(const PeerView& peer, const std::string& path,
                              const nlohmann::json& value) {
  if (value.is_null()) return {};
  const std::string zone(trim(value.is_string() ? value.get<std::string>() : json_text(value)));
  if (oncall::Zone(zone, peer.utc_offset).known()) return {};
  return crdt::Error(path + ": this peer does not know the time zone " + quote_typed(zone) +
                     "; expected a name such as Europe/Berlin");
}

// `rest` is the part of the row's path below `value`.
crdt::Result<void> admit_zones_below(const PeerView& peer, const std::string& path,
                                     std::string_view rest, const nlohmann::json& value) {
  if (rest.empty()) return admit_zone(peer, path, value);
  if (!value.is_structured()) return {};
  const std::string_view key = rest.substr(0, rest.find('/'));
  if (value.is_object()) rest.remove_prefix(std::min(key.size() + 1, rest.size()));
  for (const auto& item : value.items()) {
    if (value.is_object() && key != item.key()) continue;
    const std::string step = value.is_array() ? "[]" : '.' + item.key();
    const auto admitted = admit_zones_below(peer, path + step, rest, item.value());
    if (!admitted) return admitted;
  }
  return {};
}

// Refuses what the previous release would misread. Each release replaces these checks with its own.
crdt::Result<void> admit_beside_older_peer(const ApplyPreview& preview, const SharedKey& shared) {
  for (const auto& [key, text] : preview.values) {
    if (text.size() <= crdt::kValueBytesMax || !shared.covers(key)) continue;
    return crdt::Error(crdt::concat("$.", shared.section,
                                    ": some peers run a release that cannot read a value of more "
                                    "than 16 KiB; upgrade them first"));
  }
  return {};
}

}  // namespace

std::size_t value_bytes_max(std::string_view key) {
  const bool may_be_long =
      key == kRulesKey || key == incident::kFieldsKey || key.starts_with(kPlaybookKeyPrefix);
  return may_be_long ? kLongValueBytesMax : crdt::kValueBytesMax;
}

crdt::Result<void> admit_keys(const ApplyPreview& preview, const SharedKey& shared) {
  if (preview.peer->has_older_peer) {
    if (const auto admitted = admit_beside_older_peer(preview, shared); !admitted) return admitted;
  }
  const nlohmann::json& listed = child(preview.file, shared.section);
  if (listed.is_null()) return {};
  const auto admit_entry = [&](const std::string& name) -> crdt::Result<void> {
    const std::string path = crdt::concat("$.", shared.section, name.empty() ? "" : ".", name);
    const nlohmann::json value =
        parse_json(preview.value(crdt::concat(shared.key, name))).value_or(nullptr);
    for (const ZoneKey& row : kZoneKeys) {
      if (row.section != shared.section) continue;
      const auto admitted = admit_zones_below(*preview.peer, path, row.path, value);
      if (!admitted) return admitted;
    }
    return {};
  };
  if (!shared.is_family()) return admit_entry("");
  for (const auto& entry : listed.items()) {
    if (const auto admitted = admit_entry(entry.key()); !admitted) return admitted;
  }
  return {};
}

}  // namespace slack::changes
