// Decides who is told what about an incident, and when. See docs/design/incidents.md.
//
// Two carriers word and deliver the result: the courier posts in Slack, and the providers' outboxes
// reach everyone else. A message on a phone interrupts more than one in a channel, so some rules
// depend on the carrier.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/reminders.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/merge_report.h"
#include "slack/domain/status/public_incident.h"
#include "slack/runtime/feature/clock_error.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

enum class Carrier { kSlack, kOutboxes };

// Besides people, a notice can go to these. Only Slack carries the first two.
inline constexpr const char* kToChannel = "";
inline constexpr const char* kToAnnouncements = "#";  // The threads of the incident's summaries.
inline constexpr const char* kToFollowers = "*";      // Only in audiences_of().

// What Slack could not be told within this time is dropped.
inline constexpr std::chrono::hours kNoticeLifetime = kClockErrorMax + std::chrono::hours(23);

// The events of one request that concern the recipient.
struct ActivityNews {
  Activity activity;
};

struct Invited {
  std::string playbook;
};

struct TicketFailed {
  Event event;
};

// The event has given the recipient a role or a task.
struct Appointed {
  std::string actor;
  Event event;
};

// A page that the recipient has sent has been canceled, or nobody has answered it.
struct PageEnded {
  std::string target;
  std::string canceled_by{};
};

// Someone else's value has replaced the recipient's. A section of the postmortem keeps both.
struct Replaced {
  FieldId field{};
  std::string lost{};
  std::string kept{};
  std::string winner{};
  bool is_concurrent = false;  // The winner had not seen the lost value.
  bool is_hidden = false;      // The recipient may no longer see the incident. Nothing else is set.
};

struct PostmortemDue {};

struct FollowUpDue {
  Task task;
  crdt::WallTime week;  // Its start for the recipient. They get one list in each week.
};

// Valid until the incident's document changes.
struct DueNotice {
  std::string to;
  crdt::WallTime due;
  std::variant<ActivityNews, Invited, TicketFailed, Appointed, Replaced, Reminder, PostmortemDue,
               FollowUpDue, MergeItem, PageEnded>
      what;
  // Equal on all peers. Notices with one id are one message. The carriers store it, so changing how
  // it is derived would repeat notices after an upgrade.
  crdt::RequestId id{};
  // These two are for the outboxes. A person can turn off the kinds in users::kNoticeKinds.
  std::string_view kind{};
  std::chrono::hours news_for{20};
};

using DueNotices = std::vector<DueNotice>;

// The functions below return only the notices that `carrier` delivers.
struct IncidentView {
  FeatureContext& context;
  const ChannelId& id;
  const crdt::Document& document;
  const Incident& incident;
  const Settings& settings;
  Carrier carrier;
};

// Whether the carrier is the one for this person. Nobody carries a notice to a token or a group.
[[nodiscard]] bool carries_to(const FeatureContext& context, Carrier carrier,
                              std::string_view person);
// Whether the incident's own channel is told anything.
[[nodiscard]] inline bool is_told_in_channel(const Incident& incident) {
  return !incident.direct && !incident.deleted;
}

// --- Notices of one request. They are due at once. ---

// Returns who may have a notice. It is cheap, and needs no document.
[[nodiscard]] std::set<std::string> audiences_of(const FeatureContext& context,
                                                 const Activity& activity, Carrier carrier);
// `audience` is one of those.
[[nodiscard]] DueNotices notices_of(const IncidentView& view, const Activity& activity,
                                    const std::string& audience);
// The id of all that Slack tells one audience about one request.
[[nodiscard]] crdt::RequestId id_in_slack(const crdt::RequestId& request, std::string_view to);
// Returns the emoji of an event that the channel is told about, or "".
[[nodiscard]] std::string_view channel_emoji(const Event& event);

// --- Notices of concurrent changes. They are due at once. ---

[[nodiscard]] DueNotices merge_notices_of(const IncidentView& view);

// --- Reminders. The results include those that come due next. ---

// Of the lead, status updates, tasks and the status page.
[[nodiscard]] DueNotices reminder_notices_of(const IncidentView& view);
// Of the postmortem and the follow-ups. Slack records these by person, so they have no id there.
[[nodiscard]] DueNotices review_notices_of(const IncidentView& view);
// What the status page still shows as open of an incident.
[[nodiscard]] std::vector<status_page::PublicIncident> open_public_incidents(
    FeatureContext& context, const ChannelId& id, const crdt::Document& document);

}  // namespace slack::incident
