#include "node/admin/shared_settings.h"

#include <algorithm>

#include "node/admin/apply.h"
#include "node/admin/apply_review.h"
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/config_key.h"
#include "node/admin/settings/form.h"
#include "node/admin/settings/own.h"
#include "node/admin/settings/store.h"
#include "node/state/keyring.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/changes/unpageable.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/workspace/feature/sealed_values.h"

namespace node {
namespace {

bool is_removed_section(const crdt::Document& document, const std::string& name) {
  return std::ranges::any_of(slack::sealed_values(document, name),
                             [](const crdt::Leaf* leaf) { return leaf->value.empty(); });
}

// One section, as the cluster and this peer's file have it.
struct SectionState {
  SectionState(const AdminContext& context, ConfigSection which, const crdt::Document& document,
               const slack::Vault& keys)
      : section(std::move(which)),
        vault(keys),
        stored(read_stored_section(document, section, vault)),
        in_file(form_in(forms_in_file(context.config), section.name)) {}

  ConfigSection section;
  const slack::Vault& vault;
  StoredSection stored;
  nlohmann::json in_file;
};

nlohmann::json describe_section(const SectionState& state) {
  const ConfigSection& section = state.section;
  nlohmann::json out{{"name", section.name}, {"cluster", nullptr}, {"file", nullptr}};
  if (!state.stored.form.is_null()) {
    out["cluster"] = describe_form(section, state.stored.form);
    out["cluster"]["set_by"] = state.stored.set_by;
  }
  if (!state.in_file.is_null()) out["file"] = describe_form(section, state.in_file);
  if (!section.is_provider) return out;
  out["channels"] = nlohmann::json::array();
  for (const slack::oncall::Provider& provider : slack::oncall::providers()) {
    if (provider.has_section(section.name)) out["channels"].push_back(provider.name);
  }
  return out;
}

void answer_with_sections(AdminContext& context, const AdminRequest& request,
                          const std::vector<ConfigSection>& sections, const char* member,
                          nlohmann::json body) {
  const slack::Vault vault = vault_of(context.repository, context.config.gossip);
  for (const ConfigSection& section : sections) {
    const auto document = context.repository.document(document_of(section));
    if (!document) return refuse(context, request, 503, document.error().message);
    body[member].push_back(describe_section({context, section, **document, vault}));
  }
  body["peer"] = context.config.name;
  answer(context, request, body);
}

// The period by which records are purged now.
std::int64_t longest_retention(const AdminContext& context, const SectionState& state) {
  return std::max<std::int64_t>({context.config.retention.keep / std::chrono::hours(24),
                                 context.peer->keep_days_max(),
                                 slack::number_at(state.stored.form, "days").value_or(0)});
}

AccessRefusal unconfirmed_retention(std::int64_t days_now, std::int64_t days) {
  return {kNeedsConfirmation, crdt::concat("records are kept for ", std::to_string(days_now),
                                           " days, and those older than ", std::to_string(days),
                                           " days would be purged for good")};
}

using SectionEdited = boost::system::result<void, AccessRefusal>;

SectionEdited store_section(AdminContext& context, const SectionState& state,
                            const nlohmann::json& form, const nlohmann::json& given,
                            crdt::Edit& edit) {
  if (!context.config.gossip.cluster_secret)
    return AccessRefusal{409,
                         "this peer has no cluster secret to encrypt the settings with; set "
                         "peers.cluster_secret_file on every peer"};
  const auto& check = context.config.app.of<OwnSettings>().check;
  crdt::Result<void> done = check_form(state.section, form);
  if (done && check && !state.section.is_provider) done = check(state.section, form);
  if (done) done = write_stored_section(edit, state.section, form, given, state.vault);
  if (!done) return AccessRefusal{400, done.error().message + "; nothing was changed"};
  return {};
}

SectionEdited set_section(AdminContext& context, const AdminRequest& request,
                          const SectionState& state, crdt::Edit& edit) {
  const nlohmann::json changes =
      slack::parse_json(slack::without_padding(request.http.body)).value_or(nullptr);
  const nlohmann::json& before = state.stored.form.empty() ? state.in_file : state.stored.form;
  const auto form = changed_form(state.section, before, changes);
  if (!form) return AccessRefusal{400, form.error().message + "; nothing was changed"};
  if (form->empty() && (before.empty() || !state.section.mixes))
    return AccessRefusal{400, crdt::concat(state.section.name, " needs a setting; it has ",
                                           key_names_of(state.section))};
  if (state.section.name == kRetentionSection && request.query.at("confirm") != "true") {
    const std::int64_t days = form->at("days");
    const std::int64_t longest = longest_retention(context, state);
    if (days < longest || !state.stored.is_readable) return unconfirmed_retention(longest, days);
  }
  return store_section(context, state, *form, changes, edit);
}

SectionEdited remove_section(AdminContext&, const AdminRequest&, const SectionState& state,
                             crdt::Edit& edit) {
  if (state.section.name == kRetentionSection)
    return AccessRefusal{400, "a cluster always has a retention; set days=365 for the default"};
  remove_stored_section(edit, state.section);
  if (edit.empty()) return AccessRefusal{404, state.section.name + " is not set for the cluster"};
  return {};
}

SectionEdited share_retention(AdminContext& context, const AdminRequest& request,
                              const SectionState& state, crdt::Edit& edit) {
  const auto shared = slack::number_at(state.stored.form, "days");
  const std::int64_t own = slack::number_at(state.in_file, "days").value_or(0);
  if (shared && own > *shared && request.query.at("keep") == "cluster") {
    if (request.query.at("confirm") == "true") return {};
    return unconfirmed_retention(own, *shared);
  }
  const std::int64_t days = shared ? std::max(own, *shared) : longest_retention(context, state);
  return store_section(context, state, {{"days", days}}, nullptr, edit);
}

// Stores a section of this peer's file, so that the caller can remove it there.
SectionEdited share_section(AdminContext& context, const AdminRequest& request,
                            const SectionState& state, crdt::Edit& edit) {
  const std::string_view keep = request.query.at("keep");
  if (!keep.empty() && keep != "file" && keep != "cluster")
    return AccessRefusal{400, "keep must be file or cluster"};
  if (state.in_file.is_null())
    return AccessRefusal{404, "this peer's file has no settings for " + state.section.name};
  if (!state.stored.is_readable)
    return AccessRefusal{409, "the cluster's settings " + state.stored.problem};
  if (keep != "file" && is_removed_section(edit.document(), state.section.name)) {
    if (keep == "cluster") return {};
    return AccessRefusal{409,
                         "it was removed from the cluster; remove it here too with --keep cluster, "
                         "or restore it with --keep file"};
  }
  const nlohmann::json& shared = state.stored.form;
  if (state.section.name == kRetentionSection)
    return share_retention(context, request, state, edit);
  const auto differing = overridden_keys(state.section, state.in_file, shared);
  if (keep.empty() && !differing.empty()) {
    return AccessRefusal{409, "this peer's file and the cluster differ in " +
                                  slack::comma_list(differing) +
                                  "; choose with --keep file or --keep cluster"};
  }
  nlohmann::json form = keep == "file" || shared.empty() ? state.in_file : shared;
  if (state.section.mixes && !shared.empty()) {
    form = shared;
    if (keep == "file" && std::ranges::contains(differing, "enabled")) form.erase("enabled");
    for (const auto& item : state.in_file.items()) {
      // All peers would begin to accept a secret that has been replaced.
      if (keep == "cluster" && item.key() == "previous_signing_secret") continue;
      if (keep == "file" || !std::ranges::contains(differing, item.key()))
        form[item.key()] = item.value();
    }
  }
  return store_section(context, state, form, nullptr, edit);
}

// Returns those on call whom the delta would leave without a way to be paged.
std::vector<std::string> unpageable_after(AdminContext& context, const SectionState& state,
                                          crdt::Document document, const crdt::Delta& delta) {
  const std::string& name = state.section.name;
  document.apply(delta);
  const nlohmann::json form = read_stored_section(document, state.section, state.vault).form;
  slack::AppSettings next = context.config.app;
  if (state.section.is_provider) {
    SharedSettings& shared = next.of<SharedSettings>();
    shared.forms.erase(name);
    if (!form.empty()) shared.forms[name] = form;
    next.of<slack::oncall::PagingSettings>().shared = shared.providers();
  } else if (name == kSlackSection && (form.empty() || slack::child(form, "enabled") == false)) {
    next.has_slack &= state.in_file.contains("bot_token");
  } else {
    return {};
  }
  return slack::changes::newly_unpageable(view_of_peer(context), next);
}

// The console can reach only the routes under /api/v1, which edit the providers and the tracker.
crdt::Result<ConfigSection> section_in_path(const AdminRequest& request) {
  const std::string_view target = request.http.target;
  if (target.starts_with("/api/v1/tracker")) return find_setting_section(kTrackerSection);
  return target.starts_with("/api/") ? find_provider_section(request.rest)
                                     : find_setting_section(request.rest);
}

void edit_section(AdminContext& context, const AdminRequest& request,
                  decltype(&set_section) write) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  const auto section = section_in_path(request);
  if (!section) return refuse(context, request, 404, section.error().message);
  const slack::Vault vault = vault_of(context.repository, context.config.gossip);
  const std::string key = document_of(*section);
  const auto document = context.repository.document(key);
  if (!document) return refuse(context, request, 503, document.error().message);

  crdt::Edit edit = admin_edit(
      context, request, request.caller.name.substr(0, crdt::kAuthorBytesMax), key, **document);
  const SectionState state(context, *section, **document, vault);
  if (const SectionEdited edited = write(context, request, state, edit); !edited) {
    const auto& [status, why] = edited.error();
    return status == kNeedsConfirmation ? ask_to_confirm(context, request, {why})
                                        : refuse(context, request, status, why);
  }
  const bool is_unchanged = edit.empty();
  crdt::Delta delta = edit.finish();
  if (!is_unchanged && request.query.at("confirm") == "false") {
    if (const auto lost = unpageable_after(context, state, **document, delta); !lost.empty())
      return ask_to_confirm(context, request, lost);
  }
  const bool removes = write == remove_section;
  const char* action = removes ? "settings.remove" : "settings.set";
  if (section->is_provider) action = removes ? "provider.remove" : "provider.set";
  const auto store = [&] {
    return apply_audited(context, request, {{{key, std::move(delta)}}, {}},
                         {action, section->name});
  };
  const auto row = is_unchanged ? context.repository.head() : store();
  if (!row) return refuse(context, request, 503, row.error().message);
  context.answer_when_replicated(
      request, *row, *concern,
      describe_section({context, *section, *context.repository.document(key).value(), vault}));
}

void serve_shared_settings(AdminContext& context, const AdminRequest& request) {
  const auto& own = context.config.app.of<OwnSettings>();
  const auto& shared = context.config.app.of<SharedSettings>();
  std::set<std::string> names = shared.unreadable;
  for (const SettingForms* forms : {&own.forms, &shared.forms}) {
    for (const auto& [name, form] : *forms) names.insert(name);
  }
  std::vector<ConfigSection> sections = setting_sections();
  for (const std::string& name : names) {
    if (name.starts_with(kWebhookSectionPrefix))
      sections.push_back(find_setting_section(name).value());
  }
  answer_with_sections(context, request, sections, "sections", {{"file_hash", own.file_hash}});
}

slack::Findings review_sections(AdminContext& context) {
  slack::Findings findings = review_own_settings(context.config);
  for (const auto& [name, form] : forms_in_file(context.config)) {
    const auto document =
        context.repository.document(document_of(find_setting_section(name).value()));
    if (!document || !is_removed_section(**document, name)) continue;
    findings.push_back({"overridden-settings",
                        crdt::concat("This peer still uses its file's settings for ", name,
                                     ", which were removed from the cluster"),
                        crdt::concat("To remove them here too, run `muster settings move ", name,
                                     " --keep cluster` on this peer"),
                        false});
  }
  return findings;
}

void serve_settings_findings(AdminContext& context, const AdminRequest& request) {
  nlohmann::json list = nlohmann::json::array();
  // A peer that is joining or catching up may not have the settings yet.
  for (const slack::Finding& one :
       context.unavailable.empty() ? review_sections(context) : slack::Findings()) {
    list.push_back({{"code", one.code},
                    {"message", one.message},
                    {"remedy", one.remedy},
                    {"urgent", one.is_problem}});
  }
  answer(context, request, {{"warnings", std::move(list)}});
}

void serve_share_section(AdminContext& context, const AdminRequest& request) {
  edit_section(context, request, share_section);
}

}  // namespace

void serve_providers(AdminContext& context, const AdminRequest& request) {
  std::vector<ConfigSection> sections = setting_sections();
  std::erase_if(sections, [](const ConfigSection& one) { return !one.is_provider; });
  answer_with_sections(context, request, sections, "providers", {});
}

void serve_set_section(AdminContext& context, const AdminRequest& request) {
  edit_section(context, request, set_section);
}

void serve_remove_section(AdminContext& context, const AdminRequest& request) {
  edit_section(context, request, remove_section);
}

std::vector<slack::Route> with_settings_routes(std::vector<slack::Route> routes) {
  using slack::Access;
  const std::vector<slack::Route> own{
      {"GET", "/settings", Access::kOperator, "List the settings of the cluster and of this peer",
       on_node(serve_shared_settings)},
      {"PATCH", "/settings/", Access::kOperator, "Set a section for the cluster; ?confirm=true",
       on_node(serve_set_section, BodyFormat::kRaw),
       slack::QueryNames({"confirm", "wait", "timeout"}), crdt::kValueBytesMax},
      {"POST", "/settings/", Access::kOperator, "Store this peer's section; ?keep=file|cluster",
       on_node(serve_share_section), slack::QueryNames({"keep", "confirm", "wait", "timeout"})},
      {"DELETE", "/settings/", Access::kOperator, "Remove a section from the cluster",
       on_node(serve_remove_section), slack::QueryNames({"confirm", "wait", "timeout"})},
      {"GET", "/settings-findings", Access::kReader, "List problems with the cluster's settings",
       on_node(serve_settings_findings)},
  };
  routes.insert(routes.end(), own.begin(), own.end());
  return routes;
}

}  // namespace node
