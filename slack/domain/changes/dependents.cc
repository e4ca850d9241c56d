#include "slack/domain/changes/dependents.h"

#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/lifetimes.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/runtime/feature/documents.h"

namespace slack::changes {
namespace {

constexpr std::size_t kNamedUsersMax = 10;

bool is_required(const oncall::Reference& one, const Proposal& proposal) {
  using Required = oncall::ReferenceKind::Required;
  return one.kind->required == Required::kAlways ||
         (one.kind->required == Required::kInFile && proposal.is_in_file(one.from)) ||
         (one.kind->required == Required::kInPrivateRule && one.is_in_private_rule);
}

crdt::Error missing_entry_error(const oncall::Reference& one, Proposal& proposal) {
  const EntryId named = one.named();
  if (proposal.deleted.contains(named)) {
    return crdt::Error(
        one.path + ": it still names " +
        (named.family == oncall::kPeopleKeys
             ? one.name + ", who would be deleted; take them out first, or set their `deactivated`"
             : named.text() + ", which would be deleted; give it another first"));
  }
  const std::string nearest = nearest_of(one.name, proposal.after.names(named.family));
  return crdt::Error(one.path + ": there is no " + named.noun() + ' ' + quote_typed(one.name) +
                     (nearest.empty() ? "" : "; did you mean " + nearest + '?'));
}

// Returns one of the people who can see some private incident, or "".
std::string find_in_private_incident(users::SharedReader& reader,
                                     const std::set<std::string>& people) {
  for (const std::string& key : reader.peer().document_keys(documents::kIncident.prefix)) {
    const auto id = incident::ChannelId::from_key(key);
    if (!id) continue;
    const crdt::Document document = reader.document(key);
    const crdt::Document notices = reader.document(id->notice_key());
    const incident::Incident found = read_incident(document, *id);
    if (privacy_of(document, found, notices) == incident::Privacy::kPublic) continue;
    for (const std::string& user : audience_of(document, found, notices)) {
      if (people.contains(user)) return user;
    }
  }
  return "";
}

crdt::Result<void> admit_reused_handles(Proposal& proposal) {
  std::set<std::string> reused;
  for (const EntryId& entry : proposal.created) {
    if (entry.family != oncall::kPeopleKeys ||
        !is_reused_handle(proposal.before, proposal.after, entry.name))
      continue;
    reused.insert(PersonId::of_handle(entry.name));
    for (const oncall::Reference& one : proposal.references) {
      if (one.named() != entry || proposal.is_in_file(one.from)) continue;
      return crdt::Error(entry.path() + ": someone had this handle before, and " + one.holder() +
                         " still names it; remove that first, or choose another handle");
    }
  }
  const std::string user =
      reused.empty() ? "" : find_in_private_incident(proposal.before.reader(), reused);
  if (user.empty()) return {};
  return crdt::Error(
      crdt::concat("$.people.", PersonId(user).name(),
                   ": someone had this handle before, and it gives access to a private incident; "
                   "choose another handle, or give the same `email` if it is the same person"));
}

}  // namespace

crdt::Result<void> admit_references(Proposal& proposal) {
  for (const oncall::Reference& one : proposal.references) {
    if (!proposal.after.reader().is_concerned(one.from.family, one.from.name)) continue;
    if (!is_required(one, proposal) || one.resolve(proposal.after.reader())) continue;
    const bool is_edited = proposal.is_in_file(one.from) && (proposal.created.contains(one.from) ||
                                                             proposal.updated.contains(one.from));
    if (!is_edited && !one.resolve(proposal.before.reader())) continue;
    const crdt::Error error = missing_entry_error(one, proposal);
    const PeerView& peer = proposal.after.peer();
    if (peer.has_cluster() || !peer.may_be_stored(one.kind->to, error)) return error;
  }
  return admit_reused_handles(proposal);
}

bool inherits_shifts(Proposal& proposal, const EntryId& entry) {
  if (entry.family != oncall::kScheduleKeys || proposal.before_renames(entry) != entry)
    return false;
  users::SharedReader& reader = proposal.after.reader();
  const crdt::Document document = reader.document(oncall::schedule_key(reader, entry.name));
  const auto lasts = [&](const auto& one) { return one.end > reader.peer().now; };
  return std::ranges::any_of(oncall::stored_overrides(document), lasts) ||
         std::ranges::any_of(oncall::stored_swaps(document), lasts);
}

std::vector<std::string> reference_warnings(Proposal& proposal) {
  std::vector<std::string> warnings;
  for (const Finding& finding : oncall::review_references(proposal.after.reader()))
    warnings.push_back(finding.message);
  users::SharedReader& stored = proposal.before.reader();
  const std::set<std::string> mailed = oncall::mailed_names(stored);
  for (const EntryId& entry : proposal.created) {
    if (entry.family == oncall::kServiceKeys && mailed.contains(entry.name) &&
        oncall::present_name(stored, entry.family, entry.name) == entry.name)
      warnings.push_back(entry.path() +
                         ": the mailbox gets mail that is addressed to this name; the service "
                         "takes that mail, which then no longer resolves its earlier alerts");
    if (inherits_shifts(proposal, entry))
      warnings.push_back(
          entry.path() +
          ": the overrides and requests for cover of a deleted schedule of this name apply "
          "again; end those that you do not want");
  }
  return warnings;
}

std::map<EntryId, std::string> deleted_in_use(Proposal& proposal,
                                              std::vector<oncall::StoredUse> uses) {
  if (proposal.deleted.empty()) return {};
  std::ranges::move(oncall::stored_uses_of_services(proposal.before.reader()),
                    std::back_inserter(uses));
  std::ranges::move(stored_uses_of_schedules(proposal.before), std::back_inserter(uses));
  std::map<EntryId, std::set<std::string>> users;
  std::map<std::pair<EntryId, std::string_view>, std::size_t> counts;
  for (const oncall::Reference& one : proposal.references) {
    if (const auto entry = one.resolve(proposal.before.reader()))
      users[*entry].insert(one.holder());
  }
  for (const oncall::StoredUse& use : uses) {
    if (use.name.empty()) {
      ++counts[{use.entry, use.noun}];
    } else {
      users[use.entry].insert(crdt::concat("the ", use.noun, " ", use.name));
    }
  }
  for (const auto& [kind, count] : counts)
    users[kind.first].insert(incident::count_of(count, kind.second));
  std::map<EntryId, std::string> texts;
  for (const auto& [entry, all] : users) {
    if (!proposal.deleted.contains(entry)) continue;
    std::vector<std::string> some(all.begin(), all.end());
    some.resize(std::min(some.size(), kNamedUsersMax));
    texts[entry] = incident::listed_some(std::move(some), all.size());
  }
  return texts;
}

}  // namespace slack::changes
