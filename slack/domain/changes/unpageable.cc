#include "slack/domain/changes/unpageable.h"

#include <algorithm>
#include <set>

#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/entries/shifts.h"

namespace slack::changes {
namespace {

constexpr std::chrono::days kUnpageableWithin{366};

// Returns "" for someone who can be paged.
std::string_view why_unpageable(oncall::OnCallSetup& setup, const std::string& user) {
  if (!PersonId(user).is_person()) return {};
  if (setup.is_deactivated(user)) return "they have left";
  const std::vector<oncall::Contact> contacts = setup.contacts(user);
  if (contacts.empty()) return "they have no contact";
  const auto works = [&](const oncall::Contact& one) {
    return one.provider->name == oncall::kDirectMessages ? setup.peer().settings.has_slack
                                                         : setup.is_set_up_on_some_peer(one);
  };
  return std::ranges::any_of(contacts, works) ? "" : "no provider is set up for their contacts";
}

// Returns those who have a step or a coming shift in the entry, and whom `is_wanted` accepts.
template <class IsWanted>
std::set<std::string> people_on_call_in(oncall::OnCallSetup& setup, const EntryId& entry,
                                        IsWanted is_wanted) {
  std::set<std::string> people;
  if (entry.family == oncall::kPolicyKeys) {
    const oncall::Policy policy = setup.policy(entry.name).value_or(oncall::Policy());
    for (const oncall::PolicyStep& step : policy.steps) {
      for (const std::string& user : step.people) {
        // A team can keep a member who has left.
        if (step.teams.empty() || !setup.is_deactivated(user)) people.insert(user);
      }
    }
  } else if (auto schedule = setup.schedule(entry.name);
             schedule && std::ranges::any_of(schedule->people(), is_wanted)) {
    const PeerView& peer = setup.peer();
    schedule->deactivated.clear();
    for (const oncall::Shift& shift :
         shifts_between(*schedule, peer.utc_offset, peer.now, peer.now + kUnpageableWithin))
      people.insert(shift.people.begin(), shift.people.end());
  }
  std::erase_if(people, [&](const std::string& user) { return !is_wanted(user); });
  return people;
}

// `former` is the entry under the name that it had before the change.
std::vector<std::string> unpageable_only_after(oncall::OnCallSetup& before,
                                               oncall::OnCallSetup& after, const EntryId& former,
                                               const EntryId& entry) {
  // Someone who gains or loses a Slack account gets another id.
  const auto id_after = [&](const std::string& user) {
    return after.people().id_of(before.people().entry_of(user));
  };
  const auto is_unpageable = [&](const std::string& user) {
    return !why_unpageable(after, user).empty();
  };
  const auto is_no_news = [&](const std::string& user) {
    return !why_unpageable(before, user).empty() || after.is_deactivated(id_after(user));
  };
  std::set<std::string> people = people_on_call_in(after, entry, is_unpageable);
  if (people.empty()) return {};
  for (const std::string& user : people_on_call_in(before, former, is_no_news))
    people.erase(id_after(user));
  std::vector<std::string> texts;
  texts.reserve(people.size());
  for (const std::string& user : people) {
    texts.push_back(crdt::concat(entry.path(), ": ", after.label(user),
                                 " cannot be paged, because ", why_unpageable(after, user)));
  }
  return texts;
}

}  // namespace

void add_newly_unpageable(work::Steps& steps, Proposal& proposal, std::vector<std::string>& texts) {
  for (const std::string_view family : {oncall::kScheduleKeys, oncall::kPolicyKeys}) {
    proposal.after.reader().visit_concerned(steps, family, [&, family](const std::string& name) {
      const EntryId entry{family, name};
      texts.append_range(unpageable_only_after(proposal.before, proposal.after,
                                               proposal.before_renames(entry), entry));
    });
  }
}

std::vector<std::string> newly_unpageable(const PeerView& peer, const AppSettings& next) {
  oncall::OnCallSetup before(peer);
  oncall::OnCallSetup after(PeerView{peer.now, next, peer.utc_offset, peer.document,
                                     peer.document_keys, peer.has_older_peer, peer.peer_names,
                                     peer.documents});
  std::vector<std::string> texts;
  for (const std::string_view family : {oncall::kScheduleKeys, oncall::kPolicyKeys}) {
    for (const std::string& name : after.names(family))
      texts.append_range(unpageable_only_after(before, after, {family, name}, {family, name}));
  }
  return texts;
}

}  // namespace slack::changes
