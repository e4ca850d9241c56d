#include "node/admin/config_key.h"

#include <algorithm>
#include <array>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/edit.h"
#include "crdt/document/state_hash.h"
#include "crdt/types/mv_register.h"
#include "node/state/older_peer.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/changes/key_table.h"
#include "slack/domain/people/people_list.h"
#include "slack/features.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/long_value.h"

namespace node {
namespace {

const crdt::MvRegister kConfigRegister("value");

bool is_config_prefix(std::string_view text) {
  const auto fits = [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) || c == '-' || c == '_' || c == '.' ||
           c == '/';
  };
  return text.size() <= kConfigKeyBytesMax && std::ranges::all_of(text, fits);
}

crdt::Error config_name_error(const char* start) {
  return crdt::Error(start + std::to_string(kConfigKeyBytesMax) +
                     " letters, digits, dots, dashes, underscores and slashes");
}

// A file that nobody has updated must not bring back someone who has left.
void state_deletion_of(std::string_view key, crdt::Edit& edit) {
  slack::state_deletion(edit, /*is_final=*/key.starts_with(slack::users::kPeopleKeys));
}

}  // namespace

crdt::Result<void> check_config_key(std::string_view key) {
  if (key.empty() || !is_config_prefix(key)) return config_name_error("a key must have 1 to ");
  return {};
}

crdt::Result<void> check_config_prefix(std::string_view prefix) {
  if (!is_config_prefix(prefix)) return config_name_error("a prefix can have up to ");
  return {};
}

crdt::Result<void> check_config_value(std::string_view key, std::string_view json) {
  if (const std::size_t limit = slack::changes::value_bytes_max(key); json.size() > limit)
    return crdt::Error("a value can have at most " + std::to_string(limit) + " bytes as JSON");
  return slack::app_hooks().validate(key, json);
}

std::string config_document_key(std::string_view key) { return slack::documents::kShared.key(key); }

bool may_read_config(slack::Role role, std::string_view document_key) {
  return role == slack::Role::kOperator || !slack::app_hooks().is_private(document_key.substr(
                                               slack::documents::kShared.prefix.size()));
}

std::string config_version(const crdt::Document& document) {
  if (document.empty()) return {};
  const crdt::StateHash hash = crdt::state_hash(document);
  return crdt::to_hex(crdt::big_endian(hash.high) + crdt::big_endian(hash.low));
}

nlohmann::json describe_config(std::string_view key, const crdt::Document& document) {
  nlohmann::json out{{"key", key}, {"version", config_version(document)}};
  if (!slack::read_entry(document)) {
    out["deleted"] = true;
    return out;
  }
  const slack::StoredSetting setting = slack::read_setting(document);
  out["value"] = slack::parse_exact_json(setting.text).value_or(nlohmann::json());
  out["set_by"] = setting.set_by;
  if (!setting.siblings.is_null()) out["conflict"] = setting.siblings;
  return out;
}

crdt::Edit admin_edit(AdminContext& context, const AdminRequest& request, const std::string& author,
                      const std::string& document_key, const crdt::Document& document) {
  return {document,
          context.repository.epoch(),
          {crdt::request_id_of({"admin", to_string(request.http.uuid)}), author},
          {context.now.wall.time_since_epoch().count()},
          context.repository.previous_version(document_key)};
}

crdt::DocumentDelta config_delta(AdminContext& context, const AdminRequest& request,
                                 const std::string& author, std::string_view key,
                                 const crdt::Document& document, std::optional<std::string> json) {
  const std::string document_key = config_document_key(key);
  crdt::Edit edit = admin_edit(context, request, author, document_key, document);
  const slack::SharedKey* shared = slack::app_hooks().find(key);
  const bool is_merged = shared != nullptr && shared->is_merged;
  const bool deletes = !json;
  if (is_merged && json && *json != "null") {
    slack::write_entry(edit, *std::move(json));
  } else if (is_merged && shared->is_family()) {  // Deleting a single key takes no access away.
    slack::delete_entry(edit);
    if (json) kConfigRegister.write(edit, *std::move(json));
  } else {
    std::string leaf = slack::write_value_parts(edit, json.value_or(""));
    json ? kConfigRegister.write(edit, std::move(leaf)) : kConfigRegister.clear(edit);
    slack::withdraw_statements(edit);
  }
  if (deletes && shared != nullptr && !has_older_peer(context.peer)) state_deletion_of(key, edit);
  return {document_key, edit.finish()};
}

// A peer of the previous release ignores statements, and would then page other people.
bool must_restate(const AdminContext& context) {
  return !(context.peer->complete() && context.peer->synchronized()) &&
         !has_older_peer(context.peer) && !crdt::injected(crdt::Bug::kUnchangedCommandDropped);
}

crdt::DocumentDelta restating_delta(AdminContext& context, const AdminRequest& request,
                                    const std::string& author, std::string_view key,
                                    const crdt::Document& document) {
  const std::string document_key = config_document_key(key);
  crdt::Edit edit = admin_edit(context, request, author, document_key, document);
  slack::read_entry(document) ? slack::restate_entry(edit) : state_deletion_of(key, edit);
  return {document_key, edit.finish()};
}

}  // namespace node
