// Reads and changes the stored schedules, policies and contacts.
//
// Operators own the shared keys below. What users change is stored apart from them, so that
// applying the same file again does not undo it:
//
//   paging/person/<user>    contacts    the user's own list, and the operator's that it replaced
//                           removed/    and `listed`: see slack/domain/people/removed_contacts.h
//                           left        a time, if Slack has deactivated the user
//                           departed    a Slack user's `deactivated`, which outlasts their entry
//                           erased/     a counter. Each increment voids the earlier contacts.
//                           shift/<s>   the persona of the schedule, while the user is on call
//                           away/<id>   an Absence. See absences.h.
//                           zone        see slack/domain/people/home_zone.h
//   paging/schedule/<name>  o/<id>      an Override. See overrides.h.
//                           past/<n>    the shifts that have passed. See past.h.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/domain/oncall/absences.h"
#include "slack/domain/oncall/contacts/contact.h"
#include "slack/domain/oncall/entries/policy.h"
#include "slack/domain/oncall/entries/safeguards.h"
#include "slack/domain/oncall/entries/shifts.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/service.h"
#include "slack/domain/people/home_zone.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {

inline constexpr std::chrono::minutes kSetupValidityMax{15};

[[nodiscard]] inline std::string person_key(std::string_view user) {
  return documents::kResponder.key(user);
}

[[nodiscard]] inline std::string schedule_key(users::SharedReader& reader,
                                              const std::string& name) {
  return documents::kSchedule.key(first_name(reader, kScheduleKeys, name));
}

using users::view_of;

// Reads each value as far as it is understood. See slack/base/json/read_value.h. Its functions also
// take an entry's former names.
class OnCallSetup {
 public:
  explicit OnCallSetup(FeatureContext& context) : people_(context) {}
  explicit OnCallSetup(PeerView peer) : people_(users::SharedReader(std::move(peer))) {}
  // Reads the values that an apply would leave. REQUIRES preview.peer.
  explicit OnCallSetup(const ApplyPreview& preview) : people_(users::SharedReader(preview)) {}

  [[nodiscard]] const PeerView& peer() const { return people_.reader().peer(); }
  // Whether a document was corrupt, so that something may wrongly have seemed absent.
  [[nodiscard]] bool incomplete() const { return people_.reader().incomplete(); }
  [[nodiscard]] users::PeopleList& people() { return people_; }
  [[nodiscard]] users::SharedReader& reader() { return people_.reader(); }

  // Returns how long the people and the present shifts that it has read stay the same without a
  // write, up to kSetupValidityMax.
  [[nodiscard]] crdt::WallClock::duration valid_for() const;

  // Returns the names within a family of keys, in order.
  [[nodiscard]] std::vector<std::string> names(std::string_view family) {
    return people_.reader().names(family);
  }
  // Returns the person's name, or else the id.
  [[nodiscard]] std::string label(const std::string& user);

  // Everyone whom `people`, a schedule or a policy names.
  [[nodiscard]] std::set<std::string> named_people();

  // Includes the stored overrides, and who is away or deactivated. For times that have passed, it
  // needs add_past().
  [[nodiscard]] std::optional<Schedule> schedule(const std::string& name);
  // Does the same for a value that is not stored under that name yet.
  [[nodiscard]] Schedule complete(Schedule schedule, const std::string& name);
  [[nodiscard]] People on_call(const std::string& schedule, crdt::WallTime time);

  [[nodiscard]] std::optional<Policy> policy(const std::string& name);
  [[nodiscard]] Policy complete(Policy policy, const std::string& name);
  [[nodiscard]] std::optional<Service> service(const std::string& name);
  [[nodiscard]] Safeguards safeguards();
  // `target` is a user, a policy, a schedule or a service, in that order of preference. Users and
  // schedules get a policy of one step.
  [[nodiscard]] std::optional<Policy> policy_for(const std::string& target);
  // Whether policy_for() names the schedule. It usually reads no people.
  [[nodiscard]] bool has_step_for(const std::string& target, const std::string& schedule);
  // policy_for(), for a page that the fallback follows.
  [[nodiscard]] std::optional<Policy> policy_before_fallback(const std::string& target);
  // Whether some policy notifies the next people of the schedule's rotation.
  [[nodiscard]] bool has_backup(const std::string& schedule);

  // Returns those who are on call in the step's schedules, and those whom it names and who are not
  // away. All have a contact.
  [[nodiscard]] People present_in(const PolicyStep& step, crdt::WallTime time);
  // Also returns those who would be in the step, if nobody were away.
  [[nodiscard]] People people_in(const PolicyStep& step, crdt::WallTime time);
  // Returns present_in(), or people_in() if nobody is present in the step's policy or in the
  // fallback that follows it. `policy` is needed only if it differs from the stored one.
  [[nodiscard]] std::set<std::string> people_to_notify(const PolicyStep& step, crdt::WallTime time,
                                                       const Policy* policy = nullptr);
  // The same, but with everyone among whom the step takes turns.
  [[nodiscard]] std::set<std::string> candidates_of(PolicyStep step, crdt::WallTime time) {
    step.takes_turns = false;
    return people_to_notify(step, time);
  }
  // Returns whom each step of one round would notify, and how long after `start`.
  [[nodiscard]] std::vector<std::pair<std::chrono::seconds, std::set<std::string>>> forecast(
      const Policy& policy, crdt::WallTime start);
  // Returns whom a page for the target would notify first, if it began now. Each is read once.
  [[nodiscard]] const std::set<std::string>& first_to_notify(const std::string& target);
  // Whether the step with this index, or a later one of its round, has someone to notify now,
  // other than `but`.
  [[nodiscard]] bool has_anyone_from(const Policy& policy, std::size_t step,
                                     const std::string& but);
  // Whether any step of policy_for() has someone to notify now.
  [[nodiscard]] bool reaches_anyone(const std::string& target) {
    return !first_to_notify(target).empty();
  }
  // Whether it has someone who is not away.
  [[nodiscard]] bool has_someone_present(const std::string& target) {
    return has_someone_present(policy_for(target).value_or(Policy()), peer().now);
  }
  // Whether a page for `target` goes on to `fallback`, which may be empty. It does not if that
  // would only wake people who are away, or if it is the operators and none of them can be paged.
  [[nodiscard]] bool falls_back(const std::string& target, const std::string& fallback);

  // The contacts are the user's own list or the operator's, whichever was changed last, without
  // those removed concurrently. The deactivation is the operator's or Slack's, whichever comes
  // first.
  [[nodiscard]] Pageable person(const std::string& user);
  // Returns why each part of the user's own list is skipped.
  [[nodiscard]] std::vector<std::string> skipped_in_own_contacts(const std::string& user);
  // Whether an operator has put the user into `people`.
  [[nodiscard]] bool lists(const std::string& user) { return people_.profile(user).is_listed; }
  // The `deactivated` of person(). Each user's is read once.
  [[nodiscard]] std::optional<crdt::WallTime> deactivation_of(const std::string& user);
  // Whether the user has left, however Muster learned of it. Every way in refuses such a caller.
  [[nodiscard]] bool is_deactivated(const std::string& user);
  // By their start, including those that have ended. Each user's are read once.
  [[nodiscard]] const std::vector<Absence>& absences(const std::string& user);
  [[nodiscard]] bool is_away(const std::string& user, crdt::WallTime time);
  // The contacts to page: with a DM for a Slack user unless one is listed, and none after a
  // deactivation. Each user's are read once.
  [[nodiscard]] std::vector<Contact> contacts(const std::string& user);
  // The same, without those that a quiet page does not use.
  [[nodiscard]] std::vector<Contact> contacts_for_page(const std::string& user, bool is_quiet);
  // Whether this peer has the contact's provider, or else another member's file has it.
  [[nodiscard]] bool is_set_up_on_some_peer(const Contact& contact);

  // Whether the user surely has no contact any more, so that no page waits for them.
  [[nodiscard]] bool has_left(const std::string& user) {
    return contacts(user).empty() && !incomplete();
  }

  // Whether an operator has listed the user in `people` or in a layer of the schedule.
  [[nodiscard]] bool may_override(const std::string& user, const Schedule& schedule);
  // Whether the user may see schedules and page. A guest in Slack must be among the
  // named_people(). If any workspace can install the app, everyone must be in `people`.
  [[nodiscard]] bool admits(const std::string& user);

 private:
  // Never returns null.
  [[nodiscard]] crdt::DocumentHandle read(const std::string& key);
  template <auto kRead>
  [[nodiscard]] auto entry(std::string_view family, const std::string& name);
  [[nodiscard]] std::optional<Policy> policy_or_schedule(const std::string& name);
  [[nodiscard]] std::string value(std::string_view family, const std::string& name) {
    std::string own = reader().value(family, name);
    return own != "null" ? own : reader().value(family, present_name(reader(), family, name));
  }
  [[nodiscard]] People on_call(const Schedule& schedule, crdt::WallTime time);
  [[nodiscard]] bool has_someone_present(const Policy& policy, crdt::WallTime time);
  [[nodiscard]] bool can_do_without(const PolicyStep& step, crdt::WallTime time,
                                    const Policy* policy);
  // `own` is the document at person_key().
  [[nodiscard]] std::optional<crdt::WallTime> left_slack_at(const std::string& user,
                                                            const crdt::Document& own);

  users::PeopleList people_;
  // These three are by user.
  std::map<std::string, std::vector<Absence>> absences_;
  std::map<std::string, std::vector<Contact>> contacts_;
  std::map<std::string, std::optional<crdt::WallTime>> deactivations_;
  std::map<std::string, std::set<std::string>> first_to_notify_;  // By target.
  std::optional<std::set<std::string>> providers_in_files_;
  crdt::WallTime next_handoff_ = crdt::WallTime::max();
};

// Edits the document at person_key().
void write_departure(crdt::Edit& edit, std::optional<crdt::WallTime> time);

// Deletes the user's own contacts if an operator has since changed theirs or removed the user.
// They stay while one of them counts, because the operator's peer did not know of it.
void remove_replaced_contacts(FeatureContext& context, const std::string& user);

// These return false if the change could not be stored.

// Records what Slack said at `time` about a user, if that is news.
[[nodiscard]] bool store_deactivation(FeatureContext& context, const std::string& user,
                                      bool deactivated, crdt::WallTime time);
[[nodiscard]] bool store_contacts(FeatureContext& context, const std::string& user,
                                  const std::vector<Contact>& contacts);

}  // namespace slack::oncall
