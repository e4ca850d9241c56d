// The changes that one request makes to an incident, with their events.
//
// Reads see the draft's own writes. A draft that has been refused must be discarded, so a request
// changes everything that it names or nothing.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/incident/change/press.h"
#include "slack/domain/incident/change/typed_time.h"
#include "slack/domain/incident/links/original.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/entry_names.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/model/restatements.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/settings/fields.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/oncall/entries/policy.h"
#include "slack/domain/oncall/entries/safeguards.h"
#include "slack/runtime/feature/field_write.h"

namespace slack::incident {

// Two users who change a field within this time have probably both seen its old value.
inline constexpr std::chrono::seconds kCollisionWindow{60};

// A service in the settings. All its members are empty if there is none.
struct KnownService {
  std::string name{};  // Its present one.
  std::string policy{};
  std::vector<std::string> all_names{};
};

// See OnCallSetup::has_anyone_from().
using HasAnyoneFrom =
    std::function<bool(const oncall::Policy& policy, std::size_t step, const std::string& but)>;

struct Page;
using PageTest = std::function<bool(const Page&)>;

// What a request depends on besides the document.
struct Situation {
  ChannelId id;  // The document's name.
  Clocks now;
  char suffix = 'a';         // This peer's task-number suffix.
  bool partitioned = false;  // Some peer is unreachable.
  const Settings& settings = Settings::standard();
  std::string_view user_name{};  // The sender's, so that a raw "@name" can mean the sender.
  std::function<std::span<const Playbook>()> playbooks = [] { return std::span<const Playbook>(); };
  std::function<crdt::Result<History>(crdt::WallTime since)> history = [](crdt::WallTime) {
    return History();
  };
  // Whether the actor may page and create tickets. A guest may not.
  std::function<bool(const std::string& actor)> is_member = [](const std::string&) { return true; };
  // Whether the user is a person who is deactivated.
  std::function<bool(const std::string& user)> has_left = [](const std::string&) { return false; };
  // See PeopleList::find_listed() and PeopleList::nearest().
  std::function<std::string(std::string_view)> find_person = [](std::string_view) { return ""; };
  std::function<std::string(std::string_view)> nearest_person = [](std::string_view) { return ""; };
  // See PeopleList::find_by_name(). It finds nobody for a token or a workflow.
  std::function<crdt::Result<std::string>(const std::string& actor, std::string_view typed)>
      complete_person = [](const std::string&, std::string_view) { return std::string(); };
  // Returns the name itself, unless only a team has it. See Teams::targets_of().
  std::function<std::set<std::string>(const std::string& name)> page_targets =
      [](const std::string& name) { return std::set{name}; };
  // Whether any step of the policy or schedule has someone to notify now.
  std::function<bool(const std::string& name)> reaches_anyone = [](const auto&) { return true; };
  // Whether a page for it goes on to the fallback, and that has someone to notify.
  std::function<bool(const std::string& name)> has_fallback = [](const auto&) { return true; };
  // Whether one of them could notify this user now.
  std::function<bool(const std::string& name, const std::string& user)> would_page =
      [](const auto&, const auto&) { return false; };
  // Follows the renames of a policy or a schedule.
  std::function<std::string(const std::string& name)> present_target = std::identity();
  std::function<std::string(const std::string& user)> name_of = std::identity();  // Plain text.
  // See alerts::still_ringing_line().
  std::function<std::string(const std::string& person, const PageTest& is_answered)> still_ringing =
      [](const auto&, const auto&) { return ""; };
  HasAnyoneFrom has_anyone_from = [](const oncall::Policy& policy, std::size_t step, const auto&) {
    return step < policy.steps.size();
  };
  std::function<bool(const std::string& user)> is_away = [](const auto&) { return false; };
  std::function<oncall::Safeguards()> safeguards = [] { return oncall::Safeguards(); };
  // It also takes a former name.
  std::function<KnownService(const std::string& name)> find_service = [](const auto&) {
    return KnownService();
  };
  // Leaves out those who have left the team.
  std::function<std::set<std::string>(const Party&)> people_of = [](const Party&) {
    return std::set<std::string>();
  };
  // Whom people_of() would have returned for this on-call at that time. Where people take turns,
  // it returns `picked` if it can have been their turn.
  std::function<std::set<std::string>(const std::string& target, crdt::WallTime time,
                                      const std::set<std::string>& picked)>
      on_call_at = [](const auto&, auto, const auto& picked) { return picked; };
  std::function<std::vector<LabelField>()> fields = [] { return std::vector<LabelField>(); };
  std::function<Privacy()> privacy = [] { return Privacy::kUnknown; };
  OffsetAt sender_offset{};  // Empty if the sender's time zone is unknown.
  ZoneLookup zones{};
  EntryNames entries{};
  // Takes SetMark::original. Returns nothing for an incident that the sender may not see.
  std::function<std::optional<Original>(const std::string&)> find_original = [](const auto&) {
    return std::nullopt;
  };
  std::optional<ChannelId> channel{};  // Where a request from Slack was made.
  bool superseded = false;  // For a request from Slack: the channel has a later incident.
  // Muster has made the request's channel for an incident that only peers out of reach have.
  // Changes are stored without a declaration, and are merged into that incident later.
  bool lacks_incident = false;
  bool is_for_alert = false;  // An alert pages the policies of the severity and the playbooks.
  // For a change that alerts make: whether one of them meets the playbook's `match` by itself.
  std::function<bool(const Playbook&)> alerts_match = [](const Playbook&) { return true; };
  std::function<bool()> has_later_incident = [] { return false; };
  // Commits an edit that has no events. Empty if the cluster has no other member.
  std::function<void(crdt::Edit&)> store{};
  // The sender of a late request cannot have seen what began after this cluster time.
  crdt::WallTime seen_until = crdt::WallTime::max();
  bool is_confirmed = false;  // The sender has been asked, and wants it done anyway.
  bool is_replay = false;     // The draft applies a MissedWrite, whose sender never saw this state.
};

struct Offer {
  std::string label;  // Plain text.
  Press press;
};

// Why nothing was changed, and what the user can do instead.
struct Question {
  std::string message;  // Markup.
  std::vector<Offer> offers{};
};

[[nodiscard]] inline Offer offer_command(std::string label, std::string command) {
  return {std::move(label), {RunText{std::move(command)}}};
}

// Something that the sender should know about one field.
struct Remark {
  enum class Kind {
    kAlready,    // It already has the value.
    kReplaced,   // The sender replaced what another user set within kCollisionWindow.
    kKeptNewer,  // Another user set it after the request was sent, and that value stays.
    kSettled,    // The sender replaced a conflicting value.
    kStale,      // It has changed since the sender saw it, and that value stays.
    kOther,      // `yours` is a sentence in markup.
  };

  Kind kind = Kind::kOther;
  FieldId field{};
  std::string yours{};
  std::string theirs{};
  std::string their_author{};
  std::chrono::seconds apart{0};
  std::vector<Offer> offers{};  // Of kOther.
};

class Draft {
 public:
  // REQUIRES an unused edit. Both arguments must outlive the draft.
  Draft(crdt::Edit& edit, const Situation& situation);

  [[nodiscard]] const Situation& situation() const { return situation_; }
  [[nodiscard]] const Settings& settings() const { return situation_.settings; }
  // The document without the draft's writes.
  [[nodiscard]] const crdt::Document& document() const { return edit_.document(); }
  [[nodiscard]] crdt::Edit& edit() { return edit_; }
  [[nodiscard]] const std::string& actor() const { return activity_.actor; }

  [[nodiscard]] Field field(const FieldId& id) const;
  [[nodiscard]] std::string value(const FieldId& id) const;
  [[nodiscard]] FieldVersion version(const FieldId& id) const;
  // The field with the time of the present resolution. REQUIRES a resolved incident.
  [[nodiscard]] FieldId resolution() const;

  // Returns nothing if it refused the draft.
  [[nodiscard]] std::optional<History> history_since(crdt::WallTime since);

  // Tasks stay valid as long as the draft. task() returns nullptr for an unknown id.
  [[nodiscard]] const Task* task(std::string_view id);
  [[nodiscard]] std::vector<const Task*> find(const TaskRef& ref);
  [[nodiscard]] std::vector<const Task*> all_tasks();

  // Writes a field and records the event, unless the field has the value or a newer one. Returns
  // whether it wrote. REQUIRES that the field's task exists.
  bool set(const FieldId& id, const std::string& value);
  // Notes what the command would have written to a field that it found as it wanted it. set()
  // does this by itself.
  void restate(Restatement restatement);
  // Declares that the sender has seen the field's current values, so that set() replaces them
  // whatever their timestamps are.
  void mark_as_seen(const FieldId& id) { seen_ = id; }
  // Returns false if it refused the draft. REQUIRES an id that no task has.
  bool add_task(const std::string& id, const std::string& markup, std::string_view playbook = {});

  // REQUIRES that the task exists.
  void set_role_task(const std::string& id, const RoleTask& slot);
  void record(Event event);
  // Gives the latest event its reason.
  void explain(std::string reason) { activity_.events.back().reason = std::move(reason); }
  // From now on, severities and playbooks page nobody.
  void page_nobody() { pages_by_settings_ = false; }
  void mark_as_undo(const crdt::RequestId& request) { activity_.undoes = request; }
  void remark(Remark remark) { remarks_.push_back(std::move(remark)); }
  void tell(std::string sentence, std::vector<Offer> offers = {}) {
    remark({.yours = std::move(sentence), .offers = std::move(offers)});
  }
  // Includes the task in the reply.
  void show(std::string_view task);
  // Only the first refusal is kept.
  void refuse(Question question);
  // Refuses a command only because it has nothing to do here. Its restatements still count.
  void refuse_as_needless(Question question);
  void drop_offers() {
    if (refusal_) refusal_->offers.clear();
  }

  [[nodiscard]] bool pages_by_settings() const { return pages_by_settings_; }
  [[nodiscard]] bool undoing() const { return activity_.undoes != crdt::RequestId{}; }
  [[nodiscard]] bool changed() const { return !refusal_ && !activity_.events.empty(); }
  // Whether other peers must learn of the request, even if it has changed nothing.
  [[nodiscard]] bool counts() const { return !refusal_ || is_needless_; }
  [[nodiscard]] const std::vector<Restatement>& restatements() const { return restatements_; }
  [[nodiscard]] const Activity& activity() const { return activity_; }
  [[nodiscard]] const std::vector<Remark>& remarks() const { return remarks_; }
  [[nodiscard]] const std::vector<std::string>& shown_tasks() const { return shown_; }
  [[nodiscard]] const std::optional<Question>& refusal() const { return refusal_; }

 private:
  [[nodiscard]] crdt::WallTime default_time(FieldKind kind) const;
  Task& keep(Task task);
  [[nodiscard]] bool has_room(std::string_view value, bool grows);
  void write(const FieldId& id, const std::string& value);
  void refresh(const FieldId& id, const crdt::Leaf& leaf);
  // Adds the remarks about the values that a write has replaced. Returns the displaced user.
  std::string remark_on_replaced(const FieldId& id, const Field& before, const std::string& value);

  crdt::Edit& edit_;
  const Situation& situation_;
  Activity activity_;
  std::map<std::string, Task, std::less<>> tasks_;  // Those read so far, with the draft's writes.
  std::vector<const Task*> added_;
  std::vector<Remark> remarks_;
  std::vector<std::string> shown_;
  std::optional<FieldId> seen_;
  std::optional<Question> refusal_;
  std::vector<Restatement> restatements_;
  bool is_needless_ = false;
  bool pages_by_settings_ = true;
};

}  // namespace slack::incident
