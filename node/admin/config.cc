#include "node/admin/config.h"

#include <algorithm>
#include <utility>

#include "node/admin/apply.h"
#include "node/admin/apply_review.h"
#include "node/admin/audit.h"
#include "node/admin/people_changes.h"
#include "node/admin/previews.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/json/json_file.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/features.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace node {
namespace {

using nlohmann::json;

// Returns nullptr after a refusal.
crdt::DocumentHandle find_config(AdminContext& context, const AdminRequest& request) {
  if (const auto valid = check_config_key(request.rest); !valid) {
    refuse(context, request, 400, valid.error().message);
    return nullptr;
  }
  const auto document = context.repository.document(config_document_key(request.rest));
  if (document) return *document;
  refuse(context, request, 503, document.error().message);
  return nullptr;
}

void refuse_absent_key(AdminContext& context, const AdminRequest& request,
                       const crdt::Document& document) {
  refuse(context, request, 404,
         "there is no key \"" + request.rest + "\"; " +
             (document.empty() ? "it was never set" : "it was deleted"));
}

// Returns the `if_version` of the body or the query, if there is one.
crdt::Result<std::optional<std::string>> expected_version(const AdminRequest& request) {
  std::optional<std::string> expected;
  if (request.query.has("if_version")) expected = request.query.at("if_version");
  const json* in_body = slack::member(request.body, "if_version");
  if (in_body == nullptr) return expected;
  if (expected) return crdt::Error("give \"if_version\" in the body or in the query, not in both");
  if (!in_body->is_string()) {
    return crdt::Error("\"if_version\" must be the string that GET returns, or \"\" for a new key");
  }
  return std::optional(in_body->get<std::string>());
}

std::string unknown_key_warning(const std::string& key) {
  std::vector<std::string> known;
  std::vector<std::string> shown;
  const std::size_t slash = key.find('/', key.find('/') + 1);
  const std::string name = slash == std::string::npos ? "NAME" : key.substr(slash + 1);
  for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
    known.push_back(std::string(shared.key) + (shared.is_family() ? name : ""));
    shown.push_back(std::string(shared.key) + (shared.is_family() ? "NAME" : ""));
  }
  const bool in_family = slash != std::string::npos;
  std::string nearest = slack::nearest_of(key, known);
  if (nearest.empty() && !in_family) nearest = slack::nearest_of(key + "/NAME", known);
  return "Muster does not read the key " + key + "; " +
         (nearest.empty() ? "it" : "did you mean " + nearest + "? It") + " reads " +
         slack::comma_list(shown);
}

// Returns true if the change has no risk. Otherwise it has replied.
bool is_without_risk(AdminContext& context, const AdminRequest& request,
                     const StoredSettings& stored, ApplyPlan plan,
                     const slack::changes::ImpactScan& scan) {
  const auto refusal = review_effects(request, stored, scan, plan);
  const auto risks =
      refusal ? std::vector{refusal->why} : risks_of(describe_plan(request, plan, scan));
  if (!risks.empty()) ask_to_confirm(context, request, risks);
  return risks.empty();
}

// Plans the change as `muster apply` would. Returns the reasons why a value will not work as
// intended, or nothing if the change must not be made now.
std::optional<std::vector<std::string>> review_config_change(
    AdminContext& context, const AdminRequest& request, const std::optional<std::string>& value) {
  using Warnings = std::vector<std::string>;
  const std::string& key = request.rest;
  const bool asks =
      request.query.at("confirm") == "false" || slack::child(request.body, "confirm") == false;
  const json file =
      file_with_setting(key, slack::parse_json(value.value_or("null")).value_or(nullptr));
  if (value && slack::to_lower(key).starts_with("incident/") && key != slack::kAppliedKey &&
      !slack::app_hooks().reads(key))
    return Warnings{unknown_key_warning(key)};
  if (file.is_null() || (!value && !asks)) return Warnings();
  const auto stored = slack::stored_settings(context.documents);
  if (!stored) return Warnings();  // A corrupt key must not block the repair of others.
  const auto preview = preview_change(context, request, file, {.has_effects = asks});
  if (!preview) refuse(context, request, 503, preview.error().message);
  if (!preview || *preview == nullptr) return std::nullopt;
  const ApplyPlan& plan = (*preview)->planner.plan;
  const std::optional<crdt::Error>& error = (*preview)->planner.error;
  if (error && value) return Warnings{error->message};
  std::string refusal = error ? error->message : plan.refusal;
  if (value && refusal.empty() && std::ranges::contains(plan.changes, "", &PlannedChange::path))
    refusal = "another entry has had this name; use `muster apply` to add this one";
  if (!refusal.empty()) {
    // Unlike `muster apply`, this can delete an entry that is in use.
    value ? refuse(context, request, 400, refusal + "; nothing was changed")
          : ask_to_confirm(context, request, {refusal});
    return std::nullopt;
  }
  if (asks && !is_without_risk(context, request, **stored, plan, (*preview)->scan.value()))
    return std::nullopt;
  return value ? plan.warnings : Warnings();
}

// Written again, a merged entry would yield to each field that another peer has changed.
bool restates(const AdminContext& context, std::string_view key, const crdt::Document& document,
              const std::string& value) {
  const slack::SharedKey* shared = slack::app_hooks().find(key);
  if (shared == nullptr || !shared->is_merged || !must_restate(context)) return false;
  const slack::StoredSetting stored = slack::read_setting(document);
  return stored.is_set() && stored.text == value && stored.siblings.is_null();
}

// Sets the key to `value`, or deletes it if there is none.
void change_config(AdminContext& context, const AdminRequest& request,
                   const std::optional<std::string>& value) {
  if (const auto why = why_unwritable(context); !why.empty()) {
    return refuse(context, request, 503, why);
  }
  const auto expected = expected_version(request);
  if (!expected) return refuse(context, request, 400, expected.error().message);
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  const crdt::DocumentHandle document = find_config(context, request);
  if (document == nullptr) return;
  const bool exists = slack::read_entry(*document).has_value();
  // A value that has lost to a concurrent deletion stays until the key is deleted again.
  if (!value && slack::entry_values(*document).empty())
    return refuse_absent_key(context, request, *document);
  const std::string version = config_version(*document);
  if (*expected && **expected != version && (exists || !(*expected)->empty())) {
    return refuse(
        context, request, 409,
        "\"" + request.rest + "\" is at version \"" + (exists ? version : "") +
            "\" on this peer, not at the given version; nothing was changed. Read it again, then " +
            (value ? "set" : "delete") + " it with that version");
  }
  const auto warnings = review_config_change(context, request, value);
  if (!warnings) return;
  const slack::AuditEvent event{value ? "config.set" : "config.delete", request.rest};
  auto delta =
      value && !*expected && restates(context, request.rest, *document, *value)
          ? restating_delta(context, request, request.token.name, request.rest, *document)
          : config_delta(context, request, request.token.name, request.rest, *document, value);
  auto deltas =
      accompanying_deltas(context, request, request.token.name,
                          {{.key = request.rest,
                            .after = slack::parse_json(value.value_or("null")).value_or(nullptr)}});
  if (!deltas) return refuse(context, request, 503, deltas.error().message);
  deltas->push_back(std::move(delta));
  const auto applied = apply_audited(context, request, {*std::move(deltas), {}}, event);
  if (!applied) return refuse(context, request, 503, applied.error().message);
  const auto changed = context.repository.document(config_document_key(request.rest));
  CHECK(changed);
  json body = describe_config(request.rest, **changed);
  if (!warnings->empty()) body["warnings"] = *warnings;
  context.answer_when_replicated(request, *applied, *concern, std::move(body));
}

}  // namespace

void serve_config_list(AdminContext& context, const AdminRequest& request) {
  const std::string_view prefix = request.query.at("prefix");
  const std::string_view after = request.query.at("after");
  if (const auto valid = check_config_prefix(prefix); !valid) {
    return refuse(context, request, 400, valid.error().message);
  }
  if (!check_config_prefix(after)) {
    return refuse(context, request, 400, "\"after\" must be the \"next\" of the previous page");
  }
  const std::vector<std::string> page = context.repository.document_keys(
      config_document_key(prefix), after.empty() ? "" : config_document_key(after),
      kConfigPageKeys);
  json body = {{"keys", json::array()}};
  for (const std::string& document_key : page) {
    if (!may_read_config(request.caller.role, document_key)) continue;
    const auto document = context.repository.copy_of(document_key);
    if (!document) return refuse(context, request, 503, document.error().message);
    if (!slack::read_entry(*document)) continue;
    body["keys"].push_back(
        describe_config(document_key.substr(slack::documents::kShared.prefix.size()), *document));
  }
  if (page.size() == kConfigPageKeys) {
    body["next"] = page.back().substr(slack::documents::kShared.prefix.size());
  }
  answer(context, request, body);
}

void serve_config_get(AdminContext& context, const AdminRequest& request) {
  if (!may_read_config(request.caller.role, config_document_key(request.rest))) {
    return refuse(context, request, 403, "only operators can read this key");
  }
  const crdt::DocumentHandle document = find_config(context, request);
  if (document == nullptr) return;
  if (!slack::read_entry(*document)) return refuse_absent_key(context, request, *document);
  answer(context, request, describe_config(request.rest, *document));
}

void serve_config_put(AdminContext& context, const AdminRequest& request) {
  const json* value = slack::member(request.body, "value");
  if (value == nullptr) {
    return refuse(context, request, 400,
                  "the body must be {\"value\": ...}, with an optional \"if_version\"");
  }
  std::string text = slack::exact_json_text(setting_to_store(context, request.rest, *value));
  auto valid = check_config_value(request.rest, text);
  if (valid && slack::app_hooks().reads(request.rest)) {
    valid = slack::error_of(slack::parse_json_file(request.http.body));  // Finds repeated keys.
  }
  if (!valid) return refuse(context, request, 400, valid.error().message + "; nothing was changed");
  change_config(context, request, std::move(text));
}

void serve_config_delete(AdminContext& context, const AdminRequest& request) {
  change_config(context, request, std::nullopt);
}

}  // namespace node
