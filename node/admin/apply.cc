#include "node/admin/apply.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "node/admin/apply_plan.h"
#include "node/admin/apply_review.h"
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/config_key.h"
#include "node/admin/people_changes.h"
#include "node/admin/previews.h"
#include "node/state/keyring.h"
#include "node/state/older_peer.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/changes/late_changes.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace node {
namespace {

constexpr std::size_t kApplyUserBytesMax = 24;  // With a token's name, fits crdt::kAuthorBytesMax.
constexpr std::size_t kApplyNoteBytesMax = 500;

crdt::Result<void> check_apply_query(const slack::Form& query) {
  for (const std::string flag : {"dry_run", "prune", "strict"}) {
    if (query.has(flag) && query.at(flag) != "true" && query.at(flag) != "false") {
      return crdt::Error(flag + " must be true or false");
    }
  }
  if (std::max(query.at("file").size(), query.at("message").size()) > kApplyNoteBytesMax) {
    return crdt::Error("file and message can have at most " + std::to_string(kApplyNoteBytesMax) +
                       " bytes each");
  }
  return {};
}

// A peer's own token is shared by its operators, so the client may add the user's name.
std::string apply_author(const AdminRequest& request) {
  if (is_from_console(request)) return console_author(request.caller);
  std::string user(request.query.has("user") ? request.query.at("user")
                                             : request.http.reported_user);
  user.resize(std::min(user.size(), kApplyUserBytesMax));
  std::erase_if(user, [](char c) { return c < ' ' || c > '~'; });
  const std::string author = request.caller.name + (user.empty() ? "" : " (" + user + ')');
  return author.substr(0, crdt::kAuthorBytesMax);
}

// What others refer to comes first, and what is deleted comes last.
std::ptrdiff_t arrival_rank(const PlannedChange& change) {
  constexpr std::array<std::string_view, 6> kOrder{"$.people.",    "$.teams.",    "$.rooms.",
                                                   "$.schedules.", "$.policies.", "$.services."};
  const auto rank =
      std::ranges::find_if(kOrder, [&](auto path) { return change.path.starts_with(path); }) -
      kOrder.begin();
  return change.after.is_null() ? 2 * std::ssize(kOrder) + 1 - rank : rank;
}

crdt::Result<crdt::DocumentDelta> planned_delta(
    AdminContext& context, const AdminRequest& request, const std::string& author,
    const PlannedChange& change, const std::vector<slack::changes::Rename>& renames) {
  const std::string key = config_document_key(change.key);
  const auto document = context.repository.document(key);
  if (!document) return document.error();
  auto value =
      change.after.is_null() ? std::nullopt : std::optional(slack::json_text(change.after));
  const auto rename = std::ranges::find_if(renames, [&](const slack::changes::Rename& one) {
    return (value ? one.to : one.from).key() == change.key;
  });
  if (rename == renames.end())
    return config_delta(context, request, author, change.key, **document, std::move(value));
  const auto former = context.repository.copy_of(config_document_key(rename->from.key()));
  if (!former) return former.error();
  crdt::Edit edit = admin_edit(context, request, author, key, **document);
  value ? slack::move_entry_in(edit, *former, *std::move(value)) : slack::move_entry_out(edit);
  if (rename->from.family == slack::users::kPeopleKeys)
    note_moved_person(edit, slack::oncall::OnCallSetup(view_of_peer(context)).people(), *rename);
  return crdt::DocumentDelta{key, edit.finish()};
}

// Returns the unchanged keys of the file, if they must be stored. A request with `if_version` asks
// only for a change to what its sender has read.
std::set<std::string> keys_to_restate(const AdminContext& context, const AdminRequest& request,
                                      ApplyPlan& plan) {
  if (!must_restate(context) || request.query.has("if_version")) return {};
  std::set<std::string> keys = std::move(plan.listed);
  for (const PlannedChange& change : plan.changes) keys.erase(change.key);
  return keys;
}

// Returns at least one change. Each fits into one message, so another peer gets a small file at
// once. This peer stores them all in one transaction.
crdt::Result<std::vector<crdt::Change>> changes_for(AdminContext& context,
                                                    const AdminRequest& request,
                                                    const std::string& author,
                                                    std::vector<PlannedChange> planned,
                                                    const std::set<std::string>& restated,
                                                    std::vector<slack::changes::Rename> renames) {
  constexpr std::size_t kChangeBytesMax = 512 << 10;
  std::ranges::stable_sort(planned, {}, arrival_rank);
  std::ranges::move(people_moved_by(context, planned), std::back_inserter(renames));
  auto deltas = accompanying_deltas(context, request, author, planned);
  if (!deltas) return deltas.error();
  for (const std::string& key : restated) {
    const auto document = context.repository.document(config_document_key(key));
    if (!document) return document.error();
    deltas->push_back(restating_delta(context, request, author, key, **document));
  }
  for (const PlannedChange& one : planned) {
    auto delta = planned_delta(context, request, author, one, renames);
    if (!delta) return delta.error();
    deltas->push_back(*std::move(delta));
  }
  std::vector<crdt::Change> changes(1);
  std::size_t bytes = 0;
  for (crdt::DocumentDelta& one : *deltas) {
    if (bytes > kChangeBytesMax) {
      changes.emplace_back();
      bytes = 0;
    }
    bytes += crdt::Document::estimated_size_of(one.delta);
    changes.back().deltas.push_back(std::move(one));
  }
  return changes;
}

crdt::Result<std::uint64_t> store_plan(AdminContext& context, const AdminRequest& request,
                                       ApplyPlan plan, const std::set<std::string>& restated) {
  if (plan.changes.empty() && restated.empty()) return context.repository.head();
  const std::string author = apply_author(request);
  const std::string keys = slack::comma_list(plan.changes, &PlannedChange::key);
  std::string targets;
  std::string deleted;
  for (const PlannedChange& planned : plan.changes) {
    targets.append(targets.empty() ? "" : ",").append(planned.key);
    if (planned.after.is_null()) deleted.append(deleted.empty() ? "" : ",").append(planned.key);
  }
  const auto seconds =
      std::chrono::floor<std::chrono::seconds>(context.now.wall.time_since_epoch());
  if (!plan.changes.empty()) {
    plan.changes.push_back({.key = std::string(slack::kAppliedKey),
                            .after = {{"by", author},
                                      {"at", seconds.count()},
                                      {"file", request.query.at("file")},
                                      {"message", request.query.at("message")},
                                      {"changed", keys.substr(0, crdt::kValueBytesMax / 2)}}});
  }
  auto parts = changes_for(context, request, author, std::move(plan.changes), restated,
                           plan.proposal->renames);
  if (!parts) return parts.error();
  if (!plan.news.empty()) {
    const std::string key = slack::documents::kTeamNews.key();
    const auto document = context.repository.document(key);
    if (!document) return document.error();
    crdt::Edit edit = admin_edit(context, request, author, key, **document);
    for (const slack::oncall::TeamNews& news : plan.news) write_news(edit, news);
    parts->back().deltas.push_back({key, edit.finish()});
  }
  crdt::Change change = std::move(parts->back());
  parts->pop_back();
  for (crdt::Change& part : *parts) {
    if (const auto row = context.apply(std::move(part)); !row) return row;
  }
  return apply_audited(context, request, std::move(change),
                       {"config.apply",
                        targets,
                        {{"file", std::string(request.query.at("file"))},
                         {"message", std::string(request.query.at("message"))},
                         {"deleted", deleted},
                         {"restated", restated.empty() ? "" : std::to_string(restated.size())}}});
}

// The version is that of the file's sections, or of only its entries. "none" asks for new entries.
bool has_version(std::string_view version, const nlohmann::json& file, const StoredSettings& stored,
                 bool prune) {
  const StoredSettings entries = stored_entries(file, stored);
  if (!prune && (version == settings_version(entries) || (version == "none" && entries.empty())))
    return true;
  return version == settings_version(stored_sections(file, stored));
}

// Returns true after a refusal.
bool refuse_unless_entitled(AdminContext& context, const AdminRequest& request) {
  if (request.caller.role != slack::Role::kPlanner) return refuse_unless_manager(context, request);
  if (request.query.at("dry_run") == "true") return false;
  refuse(context, request, 403,
         "a planner can only preview a change; pass --dry-run, or ?dry_run=true in the API");
  return true;
}

// Returns false after a refusal.
bool authorize_caller(AdminContext& context, const AdminRequest& request,
                      const nlohmann::json& file, const StoredSettings& stored) {
  const slack::Caller& caller = request.caller;
  if (!is_from_manager(request)) return true;
  const bool may_manage = !caller.guest && request.query.at("prune") != "true";
  const auto allowed =
      authorize_file(file, stored, view_of_peer(context), may_manage ? caller.user : "");
  if (!allowed) refuse(context, request, 403, allowed.error().message);
  return allowed.has_value();
}

}  // namespace

nlohmann::json setting_to_store(AdminContext& context, const std::string& key,
                                const nlohmann::json& value) {
  if (!key.starts_with(slack::oncall::kScheduleKeys))
    return slack::app_hooks().respelled(key, value);
  const auto stored = slack::stored_settings(context.documents);
  return slack::app_hooks().respelled(
      key, stored ? resolved_setting(key, value, **stored, view_of_peer(context)) : value);
}

slack::PeerView view_of_peer(AdminContext& context) {
  const auto utc_offset = [&lookup = context.config.utc_offset](const std::string& zone,
                                                                crdt::WallTime time) {
    return lookup ? lookup(zone, time) : std::nullopt;
  };
  return {
      context.now.wall,
      context.config.app,
      utc_offset,
      [&store = context.repository](const std::string& key) { return store.copy_of(key); },
      [&store = context.repository](std::string_view prefix) {
        return store.document_keys(prefix, {}, SIZE_MAX);
      },
      has_older_peer(context.peer),
      [&config = context.config, peer = context.peer] { return member_names(config.name, peer); },
      &context.documents};
}

void serve_section(AdminContext& context, const AdminRequest& request) {
  if (refuse_unless_manager(context, request)) return;
  const std::string section(request.query.at("section"));
  const auto& keys = slack::app_hooks().shared_keys;
  const auto shared = std::ranges::find(keys, section, &slack::SharedKey::section);
  if (section.empty() || shared == keys.end()) {
    return refuse(context, request, 400, "\"section\" must name a section of `muster apply`");
  }
  const auto stored = slack::stored_settings(context.documents);
  if (!stored) return refuse(context, request, 503, stored.error().message);
  const std::string name(request.query.at("name"));
  nlohmann::json wanted{{section, nlohmann::json::object()}};
  if (const auto found = (*stored)->find(std::string(shared->key) + name); !name.empty())
    wanted[section][name] = found == (*stored)->end() ? nlohmann::json() : found->second.value();
  if (!authorize_caller(context, request, wanted, **stored)) return;
  const StoredSettings chosen = (name.empty() ? stored_sections : stored_entries)(wanted, **stored);
  nlohmann::json value = nlohmann::json::object();
  nlohmann::json conflicts = nlohmann::json::array();
  for (const auto& [key, one] : chosen) {
    (shared->is_family() ? value[key.substr(shared->key.size())] : value) = one.value();
    for (nlohmann::json sibling : one.siblings) {
      sibling["key"] = key;
      conflicts.push_back(std::move(sibling));
    }
  }
  answer(context, request,
         {{"value", value}, {"conflicts", conflicts}, {"version", settings_version(chosen)}});
}

void serve_apply(AdminContext& context, const AdminRequest& request) {
  if (refuse_unless_entitled(context, request)) return;
  const auto refuse_file = [&](int status, const crdt::Error& error) {
    refuse(context, request, status, error.message + "; nothing was applied");
  };
  if (const auto why = why_unwritable(context); !why.empty()) {
    return refuse_file(503, crdt::Error(std::string(why)));
  }
  if (const auto valid = check_apply_query(request.query); !valid) {
    return refuse_file(400, valid.error());
  }
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse_file(400, concern.error());
  auto file = slack::parse_edited_file(request.http.body);
  if (!file) return refuse_file(400, file.error());
  const auto stored = slack::stored_settings(context.documents);
  if (!stored) return refuse_file(503, stored.error());
  if (!authorize_caller(context, request, *file, **stored)) return;
  const bool prune = request.query.at("prune") == "true";
  if (request.query.has("if_version") &&
      !has_version(request.query.at("if_version"), *file, **stored, prune)) {
    return refuse_file(409, crdt::Error("someone has changed these settings since you read them"));
  }
  const auto preview = preview_change(context, request, *std::move(file), {.prune = prune});
  if (!preview) return refuse_file(503, preview.error());
  if (*preview == nullptr) return;
  if (const auto& error = (*preview)->planner.error) return refuse_file(400, *error);
  ApplyPlan& plan = (*preview)->planner.plan;
  if (!plan.refusal.empty()) return refuse_file(400, crdt::Error(plan.refusal));
  const slack::changes::ImpactScan& scan = (*preview)->scan.value();
  if (const auto refusal = review_effects(request, **stored, scan, plan))
    return refuse_file(refusal->status, crdt::Error(refusal->why));
  if (prune && !context.peer->complete())
    plan.warnings.emplace_back("some peers are out of reach, so entries that only they have stay");
  nlohmann::json body = describe_plan(request, plan, scan);
  if (request.query.at("dry_run") == "true") return answer(context, request, body);
  const std::set<std::string> restated = keys_to_restate(context, request, plan);
  if (!restated.empty()) body["restated"] = restated.size();
  const auto row = store_plan(context, request, std::move(plan), restated);
  if (!row) return refuse_file(503, row.error());
  context.answer_when_replicated(request, *row, *concern, std::move(body));
}

}  // namespace node
