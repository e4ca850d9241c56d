#include "slack/domain/changes/key_table.h"
#include "slack/runtime/feature/shared_config.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/domain/incident/settings/fields.h"
#include "slack/domain/incident/settings/playbook.h"
#include "slack/domain/oncall/entries/zone.h"
#include "slack/domain/oncall/review.h"
#include "slack/runtime/feature/long_value.h"

namespace slack::changes {
namespace {

bool unless_null(const nlohmann::json& value) { return !value.is_null(); }
bool even_if_null(const nlohmann::json&) { return true; }
bool if_false(const nlohmann::json& value) { return value == false; }
bool if_object(const nlohmann::json& value) { return value.is_object(); }
bool if_nested(const nlohmann::json& list) {
  return std::ranges::any_of(list, &nlohmann::json::is_array);
}
template <std::size_t kItemsMax>
bool if_more_than(const nlohmann::json& list) {
  return list.size() > kItemsMax;
}

struct KeyRow {
  std::string_view section;
  std::string_view path;         // As in ReferenceKind. Empty for the entry itself.
  std::optional<Release> since;  // The first release that reads it, or kNamesZone.
  bool (*applies)(const nlohmann::json&) = unless_null;
  std::string_view shown{};      // The error's path, if not the key's own. "@" is the entry's path.
  bool blocks_any_file = false;  // Also a file without this section, which must not be a family.
  std::string_view harm{};       // See require_release().
};

// Only a running peer knows the zones, so the entry's reader cannot check them.
constexpr std::optional<Release> kNamesZone;

// An entry gets the error of its first row that fails. Release 0.3.0 ignores a whole entry that has
// an unknown key, even a null one.
constexpr KeyRow kKeyTable[] = {
    {"alerts", "rules/notify", kRelease05, if_false, "", true, "would still page"},
    {"alerts", "rules/service", kRelease04, unless_null, "", true},
    {"alerts", "rules/match/*", kRelease04, if_object, "@.rules[].match"},
    {"heartbeats", "days", kRelease05},
    {"heartbeats", "zone", kNamesZone},
    {"heartbeats", "service", kRelease04},
    {"maintenance", "hours/zone", kNamesZone},
    {"maintenance", "hours/holidays", kRelease06},
    {"maintenance", "", kRelease04, even_if_null, "$.maintenance"},
    {"people", "zone", kNamesZone},
    {"people", "away", kRelease06, even_if_null},
    {"people", "contacts/urgent_only", kRelease04, even_if_null,
     "$.people[].contacts[].urgent_only"},
    {"people", "contacts/telegram", kRelease04, even_if_null, "$.people[].contacts[].telegram"},
    {"playbooks", "announce", kRelease06},
    {"playbooks", "call", kRelease06},
    {"playbooks", "invite", kRelease06},
    {"playbooks", "links", kRelease06},
    {"playbooks", "match", kRelease06},
    {"playbooks", "tasks/on_call", kRelease06},
    {"playbooks", "tasks/role", kRelease06},
    {"playbooks", "update_every", kRelease06},
    {"policies", "steps/notify/next", kRelease05, even_if_null,
     "$.policies[].steps[].notify[].next"},
    {"policies", "delay", kRelease04, even_if_null, "$.policies[].delay"},
    {"policies", "steps", kRelease04, if_more_than<10>, "$.policies[].steps"},
    {"policies", "steps/notify", kRelease04, if_more_than<20>, "$.policies[].steps"},
    {"policies", "steps/take_turns", kRelease04, even_if_null, "$.policies[].steps"},
    {"policies", "steps/notify/room", kRelease04, even_if_null,
     "$.policies[].steps[].notify[].room"},
    {"schedules", "zone", kNamesZone},
    {"schedules", "layers/zone", kNamesZone, unless_null, "@.zone"},
    {"schedules", "layers", kRelease04, if_more_than<10>, "@"},
    {"schedules", "layers/edits/participants", kRelease04, if_nested, "@"},
    {"schedules", "layers/effective_from", kRelease04, even_if_null, "@"},
    {"schedules", "layers/lasts", kRelease04, even_if_null, "@"},
    {"schedules", "layers/name", kRelease04, even_if_null, "@"},
    {"schedules", "layers/participants", kRelease04, if_nested, "@"},
    {"schedules", "layers/with_previous", kRelease04, even_if_null, "@"},
    {"schedules", "layers/zone", kRelease04, even_if_null, "@"},
    {"schedules", "overrides/adds", kRelease04, even_if_null, "@"},
    {"schedules", "overrides/layer", kRelease04, even_if_null, "@"},
    {"schedules", "slack_group", kRelease04, even_if_null, "@"},
    {"services", "hours/zone", kNamesZone},
    {"services", "hours/holidays", kRelease06},
    {"services", "routes/hours/holidays", kRelease06},
    {"services", "group_by", kRelease05},
    {"services", "routes/hours/zone", kNamesZone},
    {"services", "routes/close_after", kRelease05, unless_null, "@.routes"},
    {"services", "routes/hours", kRelease05, unless_null, "@.routes"},
    {"services", "routes/service", kRelease05, unless_null, "@.routes"},
    {"services", "", kRelease04, even_if_null, "$.services"},
    {"settings", "archive_after_days", kRelease04, even_if_null, "", true},
    {"sources", "kind", kRelease06},
    {"status_page", "zone", kNamesZone},
};

// Checks one entry against one row.
struct KeyCheck {
  const ApplyPreview& preview;
  const KeyRow& row;
  const std::string& entry_path;

  crdt::Result<void> admit(std::string path, const nlohmann::json& value) const {
    if (!row.applies(value)) return {};
    if (!row.shown.empty()) path = row.shown;
    if (path.starts_with('@')) path.replace(0, 1, entry_path);
    if (row.since) return oncall::require_release(preview, *row.since, path, row.harm);
    const std::string zone(trim(value.is_string() ? value.get<std::string>() : json_text(value)));
    if (oncall::Zone(zone, preview.peer->utc_offset).known()) return {};
    return crdt::Error(path + ": this peer does not know the time zone " + quote_typed(zone) +
                       "; expected a name such as Europe/Berlin");
  }

  // `rest` is the part of the row's path below `value`.
  crdt::Result<void> walk(const std::string& path, std::string_view rest,
                          const nlohmann::json& value) const {
    if (rest.empty()) return admit(path, value);
    if (!value.is_structured()) return {};
    const std::string_view key = rest.substr(0, rest.find('/'));
    if (value.is_object()) rest.remove_prefix(std::min(key.size() + 1, rest.size()));
    for (const auto& item : value.items()) {
      if (value.is_object() && key != "*" && key != item.key()) continue;
      const std::string step = value.is_array() ? "[]" : '.' + item.key();
      if (const auto admitted = walk(path + step, rest, item.value()); !admitted) return admitted;
    }
    return {};
  }
};

}  // namespace

std::size_t value_bytes_max(std::string_view key) {
  const bool may_be_long =
      key == kRulesKey || key == incident::kFieldsKey || key.starts_with(kPlaybookKeyPrefix);
  return may_be_long ? kLongValueBytesMax : crdt::kValueBytesMax;
}

crdt::Result<void> admit_keys(const ApplyPreview& preview, const SharedKey& shared) {
  for (const auto& [key, text] : preview.values) {
    if (text.size() <= crdt::kValueBytesMax || !shared.covers(key)) continue;
    const auto admitted =
        oncall::require_release(preview, kRelease07, crdt::concat("$.", shared.section),
                                "cannot read a value of more than 16 KiB");
    if (!admitted) return admitted;
  }
  const nlohmann::json& listed = child(preview.file, shared.section);
  const auto admit_entry = [&](const std::string& name) -> crdt::Result<void> {
    const std::string path = crdt::concat("$.", shared.section, name.empty() ? "" : ".", name);
    const nlohmann::json value =
        parse_json(preview.value(crdt::concat(shared.key, name))).value_or(nullptr);
    for (const KeyRow& row : kKeyTable) {
      if (row.section != shared.section || (listed.is_null() && !row.blocks_any_file)) continue;
      const auto admitted = KeyCheck{preview, row, path}.walk("@", row.path, value);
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
