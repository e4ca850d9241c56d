#include "slack/features/paging/notices/incident_words.h"

#include <algorithm>

#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/paging/pages/page_text.h"

namespace slack::paging {
namespace {

// The end of an incident that follows its alerts is told as the end of those.
bool is_update_news(const Activity& activity, const Event& event) {
  if (is_alert_source(activity.actor) || activity.actor == kPagerActor) return false;
  return event.type == EventType::kUpdatePosted || event.type == EventType::kResolved ||
         event.type == EventType::kReopened;
}

void tell_update(const Followers& followers, const crdt::Document& document, Activity activity,
                 const Settings& settings) {
  // The phrase for a resolution counts the follow-ups.
  std::erase_if(activity.events, [&](const Event& event) {
    return !is_update_news(activity, event) && event.type != EventType::kFollowUpCreated &&
           event.type != EventType::kPhaseChanged && event.type != EventType::kSeverityChanged;
  });
  const auto has = [&](EventType type) {
    return std::ranges::count(activity.events, type, &Event::type) > 0;
  };
  std::string text;
  for (const std::string& deed :
       Narrator{.settings = settings, .note_chars_max = 2000}.deeds(activity))
    text += crdt::concat(text.empty() ? "" : "\n", capitalized(alerts::party_text(activity.actor)),
                         " ", deed, ".");
  std::set<std::string> users = followers.participants();
  for (const Page& page : read_pages(document)) {
    for (std::string& user : page.people()) users.insert(std::move(user));
  }
  users.erase(activity.actor);
  followers.tell(users, {.kind = "update",
                         .occasion = {activity.time, activity.request},
                         .title = (has(EventType::kResolved)   ? "Resolved: "
                                   : has(EventType::kReopened) ? "Reopened: "
                                                               : "Update: ") +
                                  followers.name(),
                         .text = std::move(text)});
}

// Its time is that of the first run, so that a run on each side of a partition is told once.
void tell_invitation(const Followers& followers, const Routine& routine, const Activity& activity,
                     const Event& event) {
  const auto first = routine.invited.find(event.subject);
  if (first == routine.invited.end() || event.subject == activity.actor) return;
  followers.tell({event.subject},
                 {.kind = "update",
                  .occasion = {time_of(first->second->timestamp), crdt::request_id_of({"invited"})},
                  .title = "You are invited to " + followers.name(),
                  .text = crdt::concat("The ", event.after,
                                       " playbook has added you. You will get its updates.")});
}

}  // namespace

Followers::Followers(FeatureContext& context, Outboxes& outboxes, const ChannelId& id,
                     const crdt::Document& document)
    : context_(context),
      outboxes_(outboxes),
      id_(id),
      document_(document),
      incident_(read_incident(document, id)) {}

std::string Followers::name() const {
  return incident_.title.value().empty() ? "an incident" : in_quotes(incident_.title.value());
}

std::set<std::string> Followers::participants() const {
  std::set<std::string> users = participants_of(document_, incident_);
  for (const auto& [user, run] : read_routine(document_).invited) users.insert(user);
  return users;
}

void Followers::tell(const std::set<std::string>& users, PersonalNotice notice) const {
  const crdt::RequestId shared = notice.occasion.id;
  notice.console_path = console_path_of(id_);
  std::optional<std::set<std::string>> audience;
  for (const std::string& user : users) {
    const Addressee to(context_, outboxes_, user);
    if (!PersonId(user).is_person() || to.is_in_slack()) continue;
    if (!audience && privacy_of(context_, id_) != Privacy::kPublic) {
      const auto notices = context_.copy_of(id_.notice_key());
      audience = notices ? audience_of(document_, incident_, *notices) : std::set<std::string>();
    }
    if (audience && !audience->contains(user)) continue;
    notice.occasion.id = crdt::request_id_of({notice.kind, id_.name(), to_string(shared), user});
    to.tell(notice);
  }
}

bool has_incident_news(const Activity& activity) {
  return std::ranges::any_of(activity.events, [&](const Event& event) {
    return is_update_news(activity, event) || event.type == EventType::kInvited ||
           event.type == EventType::kTicketFailed;
  });
}

void tell_incident_news(const Followers& followers, const crdt::Document& document,
                        const Activity& activity, const Settings& settings) {
  if (std::ranges::any_of(activity.events,
                          [&](const Event& event) { return is_update_news(activity, event); })) {
    tell_update(followers, document, activity, settings);
  }
  const Routine routine = read_routine(document);
  for (const Event& event : activity.events) {
    if (event.type == EventType::kInvited) tell_invitation(followers, routine, activity, event);
    if (event.type != EventType::kTicketFailed) continue;
    followers.tell({event.subject}, {.kind = "ticket",
                                     .occasion = {activity.time, activity.request},
                                     .title = crdt::concat("Task #", event.label, " of ",
                                                           followers.name(), " has no ticket"),
                                     .text = excerpt(event.after, 400)});
  }
}

}  // namespace slack::paging
