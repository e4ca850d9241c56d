// Reads and writes one shared configuration key.
//
// A key is the document "config/<key>" (slack/runtime/feature/shared_entry.h). Deleting the key
// removes its value. The document stays, so that the deletion replicates and watches report it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "node/admin/api.h"
#include "slack/runtime/feature/shared_entry.h"

namespace node {

inline constexpr std::size_t kConfigKeyBytesMax = 128;  // A document key can have 200 bytes.

[[nodiscard]] crdt::Result<void> check_config_key(std::string_view key);
// A prefix is empty or a valid key.
[[nodiscard]] crdt::Result<void> check_config_prefix(std::string_view prefix);
// Checks the size of `json`, and its content if Muster itself reads the key.
[[nodiscard]] crdt::Result<void> check_config_value(std::string_view key, std::string_view json);

[[nodiscard]] std::string config_document_key(std::string_view key);

[[nodiscard]] bool may_read_config(slack::Role role, std::string_view document_key);

// Identifies the document's state on every peer. Empty if the key was never set.
[[nodiscard]] std::string config_version(const crdt::Document& document);

// Returns {key, version, value, set_by}, with `conflict` if there are concurrent values, or
// {key, version, deleted}. Write it with slack::exact_json_text().
[[nodiscard]] nlohmann::json describe_config(std::string_view key, const crdt::Document& document);

// Begins an edit of any document on behalf of `request`.
[[nodiscard]] crdt::Edit admin_edit(AdminContext& context, const AdminRequest& request,
                                    const std::string& author, const std::string& document_key,
                                    const crdt::Document& document);

// Returns the delta by which `request` sets the key to `json`, or deletes it if there is none.
// REQUIRES that `document` is the key's current document and that both checks have passed.
[[nodiscard]] crdt::DocumentDelta config_delta(AdminContext& context, const AdminRequest& request,
                                               const std::string& author, std::string_view key,
                                               const crdt::Document& document,
                                               std::optional<std::string> json);

// Whether a write that looks unchanged must be stored, because another peer may have a change that
// this one lacks. REQUIRES context.peer.
[[nodiscard]] bool must_restate(const AdminContext& context);
// Returns the delta of such a write: it states the value that the key has, or its absence.
[[nodiscard]] crdt::DocumentDelta restating_delta(AdminContext& context,
                                                  const AdminRequest& request,
                                                  const std::string& author, std::string_view key,
                                                  const crdt::Document& document);

}  // namespace node
