// Carries out the `renamed_from` keys of a file. slack/domain/oncall/names.h reads the result.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/references.h"

namespace slack::changes {

using oncall::EntryId;

inline constexpr const char* kRenamedFrom = "renamed_from";

struct Rename {
  EntryId from;
  EntryId to;
};

// Returns the name that an entry of a file gives, or "".
[[nodiscard]] std::string renamed_from(const nlohmann::json& entry);
// Takes an entry with that key. If it has no other besides `name`, the stored keys stay.
[[nodiscard]] nlohmann::json value_after_rename(nlohmann::json entry, nlohmann::json stored);

// Removes the keys from `file`, and makes it delete the former entries. An entry without another
// key keeps its stored value. Returns the renames that have not been made yet.
[[nodiscard]] crdt::Result<std::vector<Rename>> take_renames(nlohmann::json& file,
                                                             users::SharedReader& stored,
                                                             std::vector<std::string>& warnings);

// Updates the histories of names and the references in `planned`. Refuses a name that still leads
// to another entry. REQUIRES `peer` in both.
[[nodiscard]] crdt::Result<void> carry_out_renames(const std::vector<Rename>& renames,
                                                   const ApplyPreview& stored,
                                                   ApplyPreview& planned);

}  // namespace slack::changes
