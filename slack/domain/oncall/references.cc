#include "slack/domain/oncall/references.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/feature/token_service.h"

namespace slack::oncall {
namespace {

using Required = ReferenceKind::Required;

constexpr ReferenceKind kReferenceKinds[] = {
    {kTeamKeys, "managers", kPeopleKeys, Required::kAlways},
    {kTeamKeys, "members", kPeopleKeys, Required::kAlways},
    {kScheduleKeys, "layers/participants", kPeopleKeys, Required::kAlways},
    {kScheduleKeys, "layers/edits/participants", kPeopleKeys, Required::kAlways},
    {kScheduleKeys, "overrides/user", kPeopleKeys, Required::kAlways},
    {kScheduleKeys, "overrides/replaces", kPeopleKeys},
    {kScheduleKeys, "team", kTeamKeys, Required::kAlways},
    {kPolicyKeys, "steps/notify/person", kPeopleKeys, Required::kAlways},
    {kPolicyKeys, "steps/notify/schedule", kScheduleKeys, Required::kNever, "unknown-schedule"},
    {kPolicyKeys, "steps/notify/next", kScheduleKeys, Required::kInFile, "unknown-schedule"},
    {kPolicyKeys, "steps/notify/team", kTeamKeys, Required::kAlways},
    {kPolicyKeys, "steps/notify/room", kRoomKeys, Required::kNever, "unknown-room"},
    {kPolicyKeys, "team", kTeamKeys, Required::kAlways},
    {kServiceKeys, "policy", kPolicyKeys},
    {kServiceKeys, "routes/policy", kPolicyKeys},
    {kServiceKeys, "routes/service", kServiceKeys, Required::kInFile},
    {kServiceKeys, "rooms", kRoomKeys, Required::kNever, "unknown-room"},
    {kServiceKeys, "team", kTeamKeys, Required::kAlways},
    {kRulesKey, "rules/page", kPolicyKeys},
    {kRulesKey, "rules/service", kServiceKeys, Required::kNever, "route-to-nobody"},
    {kRulesKey, "rules/playbook", kPlaybookKeyPrefix},
    {kRulesKey, "rules/lead", kPeopleKeys, Required::kInPrivateRule},
    {kRulesKey, "rules/lead/schedule", kScheduleKeys},
    {kRulesKey, "rules/roles/*", kPeopleKeys, Required::kInPrivateRule},
    {kSettingsKey, "severities/page", kPolicyKeys},
    {kSettingsKey, "permissions/*", kPeopleKeys},
    {kPlaybookKeyPrefix, "page", kPolicyKeys},
    {kPlaybookKeyPrefix, "tasks/assignees", kPeopleKeys},
    {kPlaybookKeyPrefix, "tasks/on_call", kPolicyKeys, Required::kInFile},
    {kPlaybookKeyPrefix, "invite", kPeopleKeys},
    {kPlaybookKeyPrefix, "invite/on_call", kPolicyKeys, Required::kInFile},
    {kPlaybookKeyPrefix, "invite/team", kTeamKeys, Required::kInFile},
    {kSafeguardsKey, "fallback", kPolicyKeys},
    {kHeartbeatKeys, "service", kServiceKeys, Required::kInFile, "route-to-nobody"},
    {kDeclaredWindowKeys, "services", kServiceKeys, Required::kInFile},
    {kPageSettingsKey, "publishers", kPeopleKeys},
};

// Returns "" for what needs no entry, such as a Slack id.
std::string referenced_name(std::string_view family, std::string_view text) {
  if (family != kPeopleKeys) return to_lower(trim_typed(text));
  if (const PersonId id(text); id.is_local()) return std::string(id.name());
  return is_handle(text) ? std::string(text) : "";
}

// `rest` is the part of the row's path below `value`.
void walk_references(Reference at, std::string_view rest, nlohmann::json& value,
                     const std::function<void(Reference, nlohmann::json&)>& visit) {
  if (value.is_string() && rest.empty()) {
    at.name = referenced_name(at.kind->to, value.get_ref<const std::string&>());
    if (at.kind->from == kSafeguardsKey && at.name == "never") return;
    visit(std::move(at), value);
    return;
  }
  if (!value.is_structured()) return;
  const std::string_view key = rest.substr(0, rest.find('/'));
  if (value.is_object()) rest.remove_prefix(std::min(key.size() + 1, rest.size()));
  at.is_in_private_rule |= true_at(value, "private");
  for (const auto& item : value.items()) {
    if (value.is_object() && key != "*" && key != item.key()) continue;
    Reference below = at;
    below.path += value.is_array() ? '[' + item.key() + ']' : '.' + item.key();
    walk_references(std::move(below), rest, item.value(), visit);
  }
}

// Like for_each_reference(), but also for what needs no entry.
void for_each_use(const EntryId& entry, nlohmann::json& value,
                  const std::function<void(Reference, nlohmann::json&)>& visit) {
  for (const ReferenceKind& kind : kReferenceKinds) {
    if (kind.from == entry.family)
      walk_references({&kind, entry, entry.path(), ""}, kind.path, value, visit);
  }
}

std::shared_ptr<const std::vector<Reference>> kept_references_in(users::SharedReader& reader,
                                                                 const EntryId& entry) {
  return users::derived_from(reader, entry.family, entry.name,
                             [&] { return references_in(reader, entry); });
}

// `entry` is a playbook or the alert rules, which give work to the people whom they name.
void review_leavers_in(users::SharedReader& reader, const EntryId& entry, Findings& findings) {
  OnCallSetup setup =
      reader.is_preview() ? OnCallSetup(*reader.preview()) : OnCallSetup(reader.peer());
  nlohmann::json value = reader.json(entry.family, entry.name);
  for_each_use(entry, value, [&](const Reference& one, const nlohmann::json& text) {
    if (one.kind->to != kPeopleKeys || (!one.name.empty() && !one.resolve(reader))) return;
    const std::string user = setup.people().id_of(text.get<std::string>());
    if (!PersonId(user).is_person() || !setup.is_deactivated(user)) return;
    Finding finding{"deactivated-person",
                    escape_control(crdt::concat(setup.label(user), " is deactivated, but ",
                                                one.holder(), " still names them")),
                    "Name someone else there. Until then, they are left out", false, entry.key()};
    if (!std::ranges::contains(findings, finding)) findings.push_back(std::move(finding));
  });
}

Finding missing_entry_finding(std::string_view code, std::string holder, const EntryId& missing) {
  if (holder.starts_with("the ")) holder.front() = 'T';
  return {code.empty() ? "unknown-reference" : std::string(code),
          escape_control(holder + (missing.family == kServiceKeys ? " is for " : " names ") +
                         missing.text()) +
              ", which does not exist",
          "Add the " + missing.noun() + ", or change or remove what names it", !code.empty()};
}

void review_lost_edits(work::Steps& steps, users::SharedReader& reader, std::string_view family,
                       Findings& findings) {
  const std::string prefix = users::config_key_of(family, "");
  const auto keys = [&reader, prefix] { return reader.peer().document_keys(prefix); };
  steps.for_each(keys, [&reader, &findings, family, prefix](const std::string& key) {
    const crdt::Document document = reader.document(key);
    if (read_entry(document)) return;
    const std::vector<const crdt::Leaf*> lost = entry_values(document);
    if (lost.empty()) return;
    const EntryId entry{family, key.substr(prefix.size())};
    findings.push_back(
        {"concurrent-values",
         escape_control(lost.front()->origin.author) + " changed " + entry.text() +
             " while it was deleted, or renamed and changed, on another peer, so all or part of "
             "that change is lost",
         "Make the change again if it is still needed. Then run `muster config delete " +
             entry.key() + '`'});
  });
}

std::string mailbox_service(users::SharedReader& reader) {
  return reader.peer().settings.of<PagingSettings>().section(kMailboxSection).at("service");
}

// Whoever names a service after the mailbox's login probably expects it to get that mail.
void review_mailbox_namesake(users::SharedReader& reader, Findings& findings) {
  const std::string own = mailbox_own_name(reader.peer().settings);
  if (own.empty() || !mailbox_service(reader).empty()) return;
  const std::string name = present_name(reader, kServiceKeys, own);
  if (!reader.has(kServiceKeys, name)) return;
  findings.push_back(
      {"failing-mailbox",
       "The mailbox has no `service`, so the rules route the mail to its own address. That address "
       "does not select the service " +
           name,
       "Run `muster providers set mailbox service=" + name + "`, or name another service"});
}

}  // namespace

std::string EntryId::path() const {
  return "$." + section_of(family) + (name.empty() ? "" : ".") + name;
}

std::string EntryId::noun() const {
  if (family == kPeopleKeys) return "person";
  if (family == kPolicyKeys) return "policy";
  if (family == kDeclaredWindowKeys) return "maintenance window";
  const std::string section = section_of(family);
  return section.substr(0, section.size() - 1);
}

std::string EntryId::text() const {
  return name.empty() ? section_of(family) : "the " + noun() + ' ' + name;
}

std::optional<EntryId> entry_at(std::string_view key) {
  for (const ReferenceKind& kind : kReferenceKinds) {
    for (const std::string_view family : {kind.from, kind.to}) {
      if (SharedKey{family}.covers(key)) return {{family, std::string(key.substr(family.size()))}};
    }
  }
  return std::nullopt;
}

std::string Reference::holder() const {
  if (!from.name.empty()) return from.text();
  const std::size_t end = path.find(']');
  return path.substr(2, end == path.npos ? end : end - 1);
}

std::optional<EntryId> Reference::resolve(users::SharedReader& reader) const {
  if (!is_target()) {
    EntryId entry{kind->to, present_name(reader, kind->to, name)};
    return reader.has(entry.family, entry.name) ? std::optional(std::move(entry)) : std::nullopt;
  }
  const std::string present = present_target(reader, name);
  for (const std::string_view family : kTargetKeys) {
    EntryId entry{family, present};
    if (entry != from && reader.has(family, present)) return entry;
  }
  return std::nullopt;
}

void for_each_reference(const EntryId& entry, nlohmann::json& value,
                        const std::function<void(Reference, nlohmann::json&)>& visit) {
  for_each_use(entry, value, [&](Reference one, nlohmann::json& text) {
    if (!one.name.empty()) visit(std::move(one), text);
  });
}

std::vector<Reference> all_references(users::SharedReader& reader) {
  std::vector<Reference> all;
  work::Steps steps;
  visit_references(steps, reader, [&](const Reference& one) { all.push_back(one); });
  steps.run_all();
  return all;
}

std::vector<Reference> references_in(users::SharedReader& reader, const EntryId& entry) {
  std::vector<Reference> found;
  nlohmann::json value = reader.json(entry.family, entry.name);
  for_each_reference(entry, value,
                     [&](Reference one, nlohmann::json&) { found.push_back(std::move(one)); });
  return found;
}

std::set<EntryId> users_of(users::SharedReader& reader, const EntryId& entry) {
  std::set<EntryId> found;
  const auto leads_there = [&](const Reference& one) {
    return one.resolve(reader).value_or(one.named()) == entry;
  };
  std::set<std::string_view> families;
  for (const ReferenceKind& kind : kReferenceKinds) {
    if (!families.insert(kind.from).second) continue;
    for (std::string& name : kind.from.ends_with('/')
                                 ? entries_naming(reader, kind.from, {entry.name})
                                 : std::vector<std::string>{""}) {
      EntryId user{kind.from, std::move(name)};
      if (std::ranges::any_of(*kept_references_in(reader, user), leads_there))
        found.insert(std::move(user));
    }
  }
  return found;
}

void visit_references(work::Steps& steps, users::SharedReader& reader,
                      const std::function<void(const Reference&)>& visit) {
  std::set<std::string_view> families;
  for (const ReferenceKind& kind : kReferenceKinds) {
    if (!families.insert(kind.from).second) continue;
    const auto visit_entry = [&reader, visit, family = kind.from](const std::string& name) {
      const auto found = kept_references_in(reader, {family, name});
      for (const Reference& one : *found) visit(one);
    };
    if (kind.from.ends_with('/')) {
      reader.visit_concerned(steps, kind.from, visit_entry);
    } else {
      steps.then([visit_entry] { visit_entry(""); });
    }
  }
}

void add_named_people(work::Steps& steps, OnCallSetup& setup, std::set<std::string>& named) {
  const auto add = [&named](const auto& people) { named.insert(people.begin(), people.end()); };
  setup.reader().visit_names(steps, kPeopleKeys, [&](const std::string& name) {
    named.insert(setup.people().id_of(name));
  });
  setup.reader().visit_names(steps, kScheduleKeys, [&setup, add](const std::string& name) {
    add(setup.schedule(name).value_or(Schedule()).people());
  });
  setup.reader().visit_names(steps, kPolicyKeys, [&setup, add](const std::string& name) {
    const Policy found = setup.policy(name).value_or(Policy());
    for (const PolicyStep& step : found.steps) add(step.people);
  });
}

std::set<std::string> mailed_names(users::SharedReader& reader) {
  std::set<std::string> names;
  for (const crdt::Leaf& leaf : reader.document(documents::kMailedNames.key()).leaves()) {
    if (unpack<crdt::WallTime>(leaf.value) + kMailedNameLifetime > reader.peer().now)
      names.insert(leaf.path);
    if (crdt::injected(crdt::Bug::kMailedNameLost)) break;
  }
  return names;
}

// Exchange also takes DOMAIN\user, and USER\mailbox for a shared one.
std::string mailbox_own_name(const AppSettings& settings) {
  std::string_view user = settings.of<PagingSettings>().section(kMailboxSection).user;
  user.remove_prefix(user.rfind('\\') + 1);
  return to_lower(user.substr(0, user.find('@')));
}

std::vector<StoredUse> stored_uses_of_services(users::SharedReader& reader) {
  std::vector<StoredUse> uses;
  const auto add = [&](const std::string& service, std::string_view noun, const std::string& name) {
    if (!service.empty())
      uses.push_back({{kServiceKeys, present_name(reader, kServiceKeys, service)}, noun, name});
  };
  const crdt::Document grants = reader.document(documents::kGrants.key());
  for (const std::string& token : sender_tokens(grants))
    add(token_service_in(grants, token), "token", token);
  const Maintenance maintenance(reader.peer(), {}, {});
  for (const Window& window : maintenance.windows()) {
    if (window.end <= reader.peer().now) continue;
    for (const std::string& service : window.services)
      add(service, "maintenance window", window.id);
  }
  // Whoever knows an address can raise alerts, so none is shown.
  add(mailbox_service(reader), "mailbox", "for alerts");
  for (const std::string& name : mailed_names(reader)) add(name, "recently used mail address", "");
  return uses;
}

std::vector<StoredUse> stored_uses_of_schedules(OnCallSetup& setup) {
  std::vector<StoredUse> uses;
  for (const std::string& name : setup.names(kScheduleKeys)) {
    const auto add = [&](const auto& one, std::string_view noun) {
      if (one.end <= setup.peer().now) return;
      uses.push_back({{kScheduleKeys, name}, noun});
      uses.push_back({{kPeopleKeys, setup.people().entry_of(one.person)}, noun});
    };
    const crdt::Document document = setup.reader().document(schedule_key(setup.reader(), name));
    const std::vector<Override> overrides = stored_overrides(document);
    for (const Override& one : overrides) add(one, "override");
    for (const Swap& swap : stored_swaps(document)) {
      const auto accepts = [&](const Override& one) { return one.id.starts_with(swap.id + '-'); };
      if (std::ranges::none_of(overrides, accepts)) add(swap, "swap");
    }
  }
  return uses;
}

Findings review_references(users::SharedReader& reader) {
  Findings findings;
  work::Steps steps;
  review_references(steps, reader, findings);
  steps.run_all();
  return findings;
}

void review_references(work::Steps& steps, users::SharedReader& reader, Findings& findings) {
  visit_references(steps, reader, [&](const Reference& one) {
    if (one.is_target() || one.resolve(reader)) return;
    Finding finding = missing_entry_finding(one.kind->code, one.holder(), one.named());
    finding.about = one.from.key();
    if (findings.empty() || findings.back() != finding) findings.push_back(std::move(finding));
  });
  const auto uses = [&] { return stored_uses_of_services(reader); };
  steps.for_each(uses, [&](const StoredUse& use) {
    // Most recipients of mail are not meant to name a service.
    if (use.name.empty() || reader.has(use.entry.family, use.entry.name)) return;
    findings.push_back(missing_entry_finding(use.noun == "token" ? "route-to-nobody" : "",
                                             crdt::concat("the ", use.noun, " ", use.name),
                                             use.entry));
  });
  steps.then([&] { review_mailbox_namesake(reader, findings); });
  steps.then([&] { review_leavers_in(reader, {kRulesKey}, findings); });
  reader.visit_concerned(steps, kPlaybookKeyPrefix, [&](const std::string& name) {
    review_leavers_in(reader, {kPlaybookKeyPrefix, name}, findings);
  });
  if (reader.is_preview()) return;
  review_lost_edits(steps, reader, kPeopleKeys, findings);
  for (const std::string_view family : kRenamableKeys)
    review_lost_edits(steps, reader, family, findings);
}

}  // namespace slack::oncall
