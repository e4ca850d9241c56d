// The notices of one request.
#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/notices/notices.h"
#include "slack/domain/incident/notices/recipients.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/domain/people/notice_choices.h"

namespace slack::incident {
namespace {

// The change was made within a minute of the recipient's, and is soon no news. A peer that joins
// reads the changes of the last day again, and must not report those either.
constexpr std::chrono::hours kReplacementNewsFor{1};

bool is_announced(const Activity& activity, const Event& event) {
  using enum EventType;
  if (event.type == EventType::kResolved || event.type == kReopened) return true;
  if (event.type == kPageUnanswered || event.type == kUpdatePosted) return true;
  return event.type == kSeverityChanged &&
         !std::ranges::contains(activity.events, kDeclared, &Event::type);
}

// The end of an incident that follows its alerts is told as the end of those.
bool is_news_for_followers(const Activity& activity, const Event& event) {
  if (is_alert_source(activity.actor) || activity.actor == kPagerActor) return false;
  return event.type == EventType::kUpdatePosted || event.type == EventType::kResolved ||
         event.type == EventType::kReopened;
}

// The phrases for a resolution and a playbook count some events that are no news themselves.
bool belongs_to_news(const Activity& activity, const Event& event, const std::string& audience) {
  if (audience == kToAnnouncements) return is_announced(activity, event);
  if (event.type == EventType::kFollowUpCreated) return true;
  if (audience == kToFollowers) {
    return is_news_for_followers(activity, event) || event.type == EventType::kPhaseChanged ||
           event.type == EventType::kSeverityChanged;
  }
  return !channel_emoji(event).empty() ||
         (event.type == EventType::kTaskAdded && !event.subject.empty());
}

class ActivityRules {
 public:
  ActivityRules(const IncidentView& view, const Activity& activity)
      : view_(view), activity_(activity), people_(view) {}

  DueNotices notices_for(const std::string& audience) {
    if (audience == kToFollowers) {
      add_update();
    } else if (audience == kToChannel || audience == kToAnnouncements) {
      if (audience == kToAnnouncements || is_told_in_channel(view_.incident))
        notices_.push_back({audience, activity_.time, news_for(audience), slack_id(audience)});
    } else {
      for (const Event& event : activity_.events) add_personal(event, audience);
    }
    return std::move(notices_);
  }

 private:
  [[nodiscard]] crdt::RequestId slack_id(const std::string& to) const {
    return id_in_slack(activity_.request, to);
  }

  [[nodiscard]] ActivityNews news_for(const std::string& audience) const {
    ActivityNews news{activity_};
    std::erase_if(news.activity.events,
                  [&](const Event& event) { return !belongs_to_news(activity_, event, audience); });
    return news;
  }

  void add_update() {
    std::set<std::string> users = people_.participants();
    for (const Page& page : read_pages(view_.document)) {
      for (std::string& user : page.people()) users.insert(std::move(user));
    }
    users.erase(activity_.actor);
    people_.add_for(notices_, users,
                    {"", activity_.time, news_for(kToFollowers), activity_.request, "update"});
  }

  void add_personal(const Event& event, const std::string& user) {
    if (event.type == EventType::kTicketFailed && event.subject == user) {
      const DueNotice notice{"", activity_.time, TicketFailed{event}, activity_.request, "ticket"};
      people_.is_in_slack() ? add_own(user, notice) : people_.add_for(notices_, {user}, notice);
    }
    if (user == activity_.actor) return;
    if (event.type == EventType::kInvited && event.subject == user) add_invitation(event);
    if (event.appointee() == user) add_appointment(event, user);
    if (event.displaced == user) add_replacement(event, user);
    if (event.page_sender() == user) add_end_of_page(event, user);
  }

  // The sender knows the page by whom they asked for, and not by its fallback.
  void add_end_of_page(const Event& event, const std::string& user) {
    const std::vector<Page> pages = read_pages(view_.document);
    const auto page = std::ranges::find(pages, event.page, &Page::id);
    PageEnded ended{page == pages.end() ? event.subject : page->start.requested};
    if (event.type == EventType::kPageCanceled) ended.canceled_by = activity_.actor;
    if (ended_pages_.insert(ended.target).second)
      add_own(user, {"", activity_.time, std::move(ended), {}, "page_ended"});
  }

  // For a notice that the user gets whether or not they may see the incident.
  void add_own(const std::string& user, DueNotice notice) {
    notice.to = user;
    notice.id = people_.is_in_slack()
                    ? slack_id(user)
                    : crdt::request_id_of({notice.kind, to_string(activity_.request), user});
    notices_.push_back(std::move(notice));
  }

  // Its time is that of the first run, so that a run on each side of a partition is told once.
  // Slack invites its users to the channel instead.
  void add_invitation(const Event& event) {
    if (people_.is_in_slack()) return;
    const Routine routine = read_routine(view_.document);
    const auto first = routine.invited.find(event.subject);
    if (first == routine.invited.end()) return;
    people_.add_for(notices_, {event.subject},
                    {"", time_of(first->second->timestamp), Invited{event.after},
                     crdt::request_id_of({"invited"}), "update"});
  }

  [[nodiscard]] bool still_holds(const Event& event) const {
    if (read_field(view_.document, event.field().value().path()).value() != event.after)
      return false;
    const auto task = event.task.empty() ? std::nullopt : find_task(view_.document, event.task);
    return event.task.empty() || (task && !task->removed);
  }

  // Whoever holds a task or a role may see the incident, even if it is private. Outside Slack, an
  // appointment that has been taken back is not told.
  void add_appointment(const Event& event, const std::string& user) {
    if (!users::wants_notice(view_.context, user, event.notice_kind()) ||
        !(people_.is_in_slack() || still_holds(event))) {
      return;
    }
    add_own(user, {"", activity_.time, Appointed{activity_.actor, event}, {}, event.notice_kind()});
  }

  void add_replacement(const Event& event, const std::string& user) {
    const auto field = event.field();
    if (!field || has_hidden_replacement_) return;
    has_hidden_replacement_ =
        people_.is_in_slack() ? people_.lacks_access(user) : !people_.may_see(user);
    const Replaced replaced = has_hidden_replacement_
                                  ? Replaced{.is_hidden = true}
                                  : Replaced{*field, event.before, event.after, activity_.actor};
    add_own(user, {"", activity_.time, replaced, {}, "replaced", kReplacementNewsFor});
  }

  const IncidentView& view_;
  const Activity& activity_;
  Recipients people_;
  DueNotices notices_;
  std::set<std::string> ended_pages_;  // By target.
  bool has_hidden_replacement_ = false;
};

}  // namespace

std::string_view channel_emoji(const Event& event) {
  using enum EventType;
  switch (event.type) {
    case kTaskFinished:
      return event.after == kCanceled ? "🚫" : "✅";
    case kTaskReopened:
      return "↩️";
    case kTaskAssigned:  // A group has no DM, so it is mentioned in the channel.
      return PersonId(event.subject).is_slack_group() ? "👉" : "";
    case kDeclared:
    case kSeverityChanged:
    case kReopened:
      return "🚨";
    case EventType::kResolved:
      return "🏁";
    case kLeadChanged:
    case kRoleChanged:
      return "👤";
    case kWithdrawn:
    case kRenamed:
    case kMarked:
    case kPhaseChanged:
    case kUpdatePosted:
    case kUpdateWithdrawn:
    case kPublished:
    case kUnpublished:
      return "📣";
    case kCallChanged:
      return "📞";
    case kServiceChanged:
      return "🏷️";
    case kTicketCreated:
    case kTicketClosed:
      return "🎫";
    case kPostmortemStateChanged:
      return "📝";
    case kPlaybookApplied:
      return "📋";
    case kAlertFired:
    case kAlertsCapped:
      return "🔔";
    case kAlertResolved:
      return "🔕";
    case kPageStarted:
    case kPageStepSkipped:
    case kPageAcknowledged:
    case kPageUnanswered:
    case kPageHeld:
      return "📟";
    default:
      return "";
  }
}

crdt::RequestId id_in_slack(const crdt::RequestId& request, std::string_view to) {
  return {request.high ^ crdt::request_id_of({to}).high, 0};
}

std::set<std::string> audiences_of(const FeatureContext& context, const Activity& activity,
                                   Carrier carrier) {
  std::set<std::string> audiences;
  const auto add = [&](std::string_view user) {
    if (carries_to(context, carrier, user)) audiences.emplace(user);
  };
  for (const Event& event : activity.events) {
    if (carrier == Carrier::kSlack) {
      if (!channel_emoji(event).empty()) audiences.insert(kToChannel);
      if (is_announced(activity, event)) audiences.insert(kToAnnouncements);
    } else {
      if (is_news_for_followers(activity, event)) audiences.insert(kToFollowers);
      if (event.type == EventType::kInvited) add(event.subject);
    }
    if (event.type == EventType::kTicketFailed) add(event.subject);
    for (const std::string_view user :
         {event.appointee(), std::string_view(event.displaced), event.page_sender()}) {
      if (user != activity.actor) add(user);
    }
  }
  return audiences;
}

DueNotices notices_of(const IncidentView& view, const Activity& activity,
                      const std::string& audience) {
  return ActivityRules(view, activity).notices_for(audience);
}

}  // namespace slack::incident
