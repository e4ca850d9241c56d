#include "slack/domain/changes/proposal.h"

#include "slack/base/json/json_reader.h"

namespace slack::changes {

Proposal::Proposal(const ApplyPreview& stored, const ApplyPreview& planned,
                   std::vector<Rename> renamed)
    : file(planned.file),
      old_values{file, stored.values, stored.peer},
      new_values{file, planned.values, planned.peer},
      renames(std::move(renamed)),
      references(oncall::all_references(after.reader())) {
  for (const auto& [key, text] : new_values.values) {
    const std::string_view old_text = old_values.value(key);
    if (const auto entry = text == old_text ? std::nullopt : oncall::entry_at(key))
      (text == "null" ? deleted : old_text == "null" ? created : updated).insert(*entry);
  }
  for (const Rename& rename : renames) deleted.erase(rename.from);
}

bool Proposal::is_in_file(const EntryId& entry) const {
  const nlohmann::json* section = member(file, oncall::section_of(entry.family));
  return section != nullptr && (entry.name.empty() || member(*section, entry.name) != nullptr);
}

EntryId Proposal::before_renames(EntryId entry) const {
  for (const Rename& rename : renames) {
    if (rename.to == entry) return rename.from;
  }
  return entry;
}

}  // namespace slack::changes
