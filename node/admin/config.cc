#include "node/admin/config.h"

#include <utility>

#include "node/admin/apply.h"
#include "node/admin/audit.h"
#include "node/admin/people_changes.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/json/json_file.h"
#include "slack/features.h"
#include "slack/runtime/feature/documents.h"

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

// Sets the key to `value`, or deletes it if there is none.
void change_config(AdminContext& context, const AdminRequest& request,
                   const std::optional<std::string>& value,
                   const std::vector<std::string>& warnings = {}) {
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
  if (document->at("value").empty() && !value)
    return refuse_absent_key(context, request, *document);
  const std::string version = config_version(*document);
  if (*expected && **expected != version && (exists || !(*expected)->empty())) {
    return refuse(
        context, request, 409,
        "\"" + request.rest + "\" is at version \"" + (exists ? version : "") +
            "\" on this peer, not at the given version; nothing was changed. Read it again, then " +
            (value ? "set" : "delete") + " it with that version");
  }
  const slack::AuditEvent event{value ? "config.set" : "config.delete", request.rest};
  auto delta = config_delta(context, request, request.token.name, request.rest, *document, value);
  auto deltas =
      deltas_for_people(context, request, request.token.name,
                        {{.key = request.rest,
                          .after = slack::parse_json(value.value_or("null")).value_or(nullptr)}});
  if (!deltas) return refuse(context, request, 503, deltas.error().message);
  deltas->push_back(std::move(delta));
  const auto applied = apply_audited(context, request, {*std::move(deltas), {}}, event);
  if (!applied) return refuse(context, request, 503, applied.error().message);
  const auto changed = context.repository.document(config_document_key(request.rest));
  CHECK(changed);
  json body = describe_config(request.rest, **changed);
  if (!warnings.empty()) body["warnings"] = warnings;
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
  const auto warnings =
      config_warnings(context, request.rest, slack::parse_json(text).value_or(nullptr));
  if (!warnings)
    return refuse(context, request, 400, warnings.error().message + "; nothing was changed");
  change_config(context, request, std::move(text), *warnings);
}

void serve_config_delete(AdminContext& context, const AdminRequest& request) {
  change_config(context, request, std::nullopt);
}

}  // namespace node
