#include "slack/domain/alert/policy_choice.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/alert/decide/hold.h"

namespace slack::alerts {
namespace {

using PolicyNames = std::set<std::string>;

// Those that have paged the person, or that the person holds.
PolicyNames policies_of_person(const AlertRecord& record, const Routing& routing,
                               const Settings& settings, const std::string& person) {
  PolicyNames own;
  if (!PersonId(person).is_person()) return own;
  for (const std::string& policy : answered_policies(routing)) {
    const auto has_paged = [&](const PageEntry& entry) {
      return entry.policy == policy && record.is_this_firing(entry.version) &&
             entry.progress() != nullptr && has_tried(entry.progress()->tried, person);
    };
    const RecordedAnswer* answer = standing_of(record, routing, settings, policy).deciding;
    const bool holds = answer != nullptr && answer->given.by == person &&
                       (answer->acknowledges() || answer->given.mutes());
    if (holds || std::ranges::any_of(record.pages, has_paged) ||
        crdt::injected(crdt::Bug::kCommandAnswersOthersPages))
      own.insert(policy);
  }
  return own;
}

PolicyNames policies_named(const AlertRecord& record, const Routing& routing,
                           const Situation& situation, const std::string& name) {
  const std::string person = name.starts_with('@') ? situation.find_person(name.substr(1)) : name;
  if (PersonId(person).is_person())
    return policies_of_person(record, routing, situation.settings, person);
  if (routing.policies.contains(name)) return {name};
  const std::string of_service = situation.find_service(name).policy;
  if (routing.policies.contains(of_service)) return {of_service};
  for (const PageEntry& entry : record.pages) {
    if (entry.handed_to == name && record.is_this_firing(entry.version)) return {entry.policy};
  }
  return {};
}

PolicyNames ringing_policies(const AlertRecord& record, const Assessment& now) {
  PolicyNames ringing;
  for (const PageNeed& need : now.needs) {
    if (!need.hold && !need.is_quiet) ringing.insert(need.policy);
  }
  for (const KeptPage& kept : now.kept) {
    const auto entry = std::ranges::find(record.pages, kept.id, &PageEntry::page);
    if (!kept.hold && entry != record.pages.end() && !entry->version.is_quiet)
      ringing.insert(entry->policy);
  }
  return ringing;
}

}  // namespace

PolicyChoice choose_policies(const AlertRecord& record, const Routing& routing,
                             const Assessment& now, const Situation& situation,
                             const std::string& actor, const std::string& name) {
  if (!name.empty()) return {policies_named(record, routing, situation, name)};
  const std::vector<std::string> all = answered_policies(routing);
  if (all.size() == 1) return {{all.front()}};
  PolicyNames own = policies_of_person(record, routing, situation.settings, actor);
  PolicyNames ringing = ringing_policies(record, now);
  // Whoever takes an alert over for their own policy leaves the answers for the others alone.
  if (ringing.empty() && own.empty()) {
    for (const std::string& policy : all) {
      if (situation.would_page(policy, actor)) own.insert(policy);
    }
    if (own.empty()) own.insert(all.begin(), all.end());
  }
  if (ringing.empty() || std::ranges::find_first_of(own, ringing) != own.end())
    return {std::move(own)};
  ringing.merge(own);
  const bool must_ask = ringing.size() > 1 && !crdt::injected(crdt::Bug::kAnswerGuessesPolicy);
  return {std::move(ringing), must_ask};
}

}  // namespace slack::alerts
