#include "slack/features/paging/notices/incident_words.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>
#include <variant>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {
namespace {

constexpr std::size_t kFollowUpsListedMax = 10;

std::string actor_phrase(const std::string& actor) {
  return is_alert_source(actor) ? "an alert" : alerts::party_text(actor);
}

void append_notice_line(std::string& text, const std::string& line) {
  text.append(text.empty() ? "" : "\n") += line;
}

// Visits the first notice of a message, and writes the message's title and text.
class PersonalWording {
 public:
  PersonalWording(const IncidentView& view, std::span<const DueNotice> message, PersonalNotice& out)
      : view_(view), message_(message), out_(out) {}

  void operator()(const ActivityNews& news) const {
    const Activity& activity = news.activity;
    const auto has = [&](EventType type) {
      return std::ranges::contains(activity.events, type, &Event::type);
    };
    out_.title = (has(EventType::kResolved)   ? "Resolved: "
                  : has(EventType::kReopened) ? "Reopened: "
                                              : "Update: ") +
                 name();
    const std::string actor = capitalized(actor_phrase(activity.actor));
    for (const std::string& deed :
         Narrator{.settings = view_.settings, .note_chars_max = 2000}.deeds(activity))
      append_notice_line(out_.text, crdt::concat(actor, " ", deed, "."));
  }

  void operator()(const Invited& invited) const {
    out_.title = "You are invited to " + name();
    out_.text = crdt::concat("The ", invited.playbook,
                             " playbook has added you. You will get its updates.");
  }

  void operator()(const TicketFailed& failed) const {
    out_.title = crdt::concat("Task #", failed.event.label, " of ", name(), " has no ticket");
    out_.text = excerpt(failed.event.after, 400);
  }

  void operator()(const Appointed& first) const {
    std::vector<std::string> items;
    for (const DueNotice& one : message_) {
      const Event& event = std::get<Appointed>(one.what).event;
      const auto task = find_task(view_.document, event.task);
      items.push_back(
          task ? crdt::concat("the task #", task->label(), " ", in_quotes(task->markup()))
               : crdt::concat("the ", event.subject.empty() ? "lead" : escape(event.subject),
                              " role"));
    }
    out_.title = crdt::concat("You have a ", out_.kind, " in ", name());
    out_.text =
        crdt::concat(capitalized(actor_phrase(first.actor)), " gave you ", listed(items), ".");
  }

  void operator()(const PageEnded& ended) const {
    const std::string deed = ended.canceled_by.empty()
                                 ? "Nobody has answered"
                                 : capitalized(actor_phrase(ended.canceled_by)) + " has canceled";
    out_.title =
        crdt::concat(deed, " your page for ", EntryNames(view_.context).target(ended.target));
    out_.text = "You sent it in " + name() + '.';
  }

  void operator()(const Replaced& first) const {
    if (first.is_hidden) {
      out_.title = "One of your changes was replaced";
      out_.text = "It was in an incident that you can no longer see.";
      out_.console_path = "/";
      return;
    }
    out_.title = crdt::concat("Your change to ", name(), " was replaced");
    for (const DueNotice& one : message_) {
      const auto& replaced = std::get<Replaced>(one.what);
      const auto task = find_task(view_.document, replaced.field.task);
      append_notice_line(
          out_.text,
          crdt::concat(field_phrase(replaced.field, task ? task->label() : ""), ": you set ",
                       value_phrase(replaced.field, replaced.lost, view_.settings), "; ",
                       actor_phrase(replaced.winner), " set ",
                       value_phrase(replaced.field, replaced.kept, view_.settings),
                       " right after."));
    }
  }

  void operator()(const Reminder& reminder) const {
    const std::string delay = duration_text(reminder.delay);
    switch (reminder.kind) {
      case Reminder::Kind::kNoLead:
        out_.title = capitalized(name()) + " has no lead";
        out_.text = "Take the lead, or give it to someone.";
        break;
      case Reminder::Kind::kUpdate:
        out_.title = "An update on " + name() + " is due";
        out_.text = "There has been no status update for " + delay + '.';
        break;
      case Reminder::Kind::kTask: {
        const Task task = find_task(view_.document, reminder.name).value();
        out_.title = "Your task in " + name() + " is waiting";
        out_.text = crdt::concat("#", task.label(), " ", in_quotes(task.markup()),
                                 " has not changed for ", delay, ".");
        break;
      }
      case Reminder::Kind::kStatusPage:
        out_.title = "The status page needs an update on " + name();
        out_.text = view_.incident.resolved()
                        ? "The incident is resolved, but the status page still shows it as open."
                        : "Customers have had no update for " + delay + '.';
        break;
    }
  }

  void operator()(const PostmortemDue&) const {
    out_.title = "The postmortem of " + name() + " is due";
    out_.text = "You led that incident, and its postmortem is not ready for review.";
  }

  // One line. FollowUpList joins them, and adds the title.
  void operator()(const FollowUpDue& follow_up) const {
    const Task& task = follow_up.task;
    out_.text = crdt::concat("• ", excerpt(task.markup()), " · from ", name(),
                             task.due.empty() ? "" : " · due on ", due_phrase(task.due));
    out_.console_path = "/tasks";
  }

  void operator()(const MergeItem&) const {
    out_.title = crdt::concat("Your change to ", name(), " needs a decision");
    for (const DueNotice& one : message_)
      append_notice_line(out_.text, std::get<MergeItem>(one.what).text);
  }

 private:
  [[nodiscard]] std::string name() const {
    const std::string_view title = view_.incident.title.value();
    return title.empty() ? "an incident" : in_quotes(title);
  }

  const IncidentView& view_;
  std::span<const DueNotice> message_;
  PersonalNotice& out_;
};

WordedNotice word_message(const IncidentView& view, std::span<const DueNotice> message) {
  const DueNotice& first = message.front();
  PersonalNotice notice{.kind = first.kind,
                        .occasion = {first.due, first.id},
                        .title = {},
                        .text = {},
                        .news_for = first.news_for,
                        .console_path = console_path_of(view.id)};
  std::visit(PersonalWording(view, message, notice), first.what);
  return {first.to, std::move(notice)};
}

}  // namespace

ReadIncident::ReadIncident(FeatureContext& context, const ChannelId& id,
                           const crdt::Document& document)
    : incident_(read_incident(document, id)),
      view_{context, id, document, incident_, settings_of(context), Carrier::kOutboxes} {}

std::vector<WordedNotice> word_notices(const IncidentView& view, DueNotices notices) {
  std::ranges::stable_sort(notices, {}, [](const DueNotice& one) {
    return std::tuple(one.what.index(), std::string_view(one.to), one.kind);
  });
  std::vector<WordedNotice> messages;
  for (auto first = notices.begin(); first != notices.end();) {
    const auto end =
        std::find_if(first, notices.end(), [&](const auto& one) { return one.id != first->id; });
    messages.push_back(word_message(view, {first, end}));
    first = end;
  }
  return messages;
}

void tell_notices(const IncidentView& view, Outboxes& outboxes, DueNotices notices) {
  for (const auto& [to, notice] : word_notices(view, std::move(notices)))
    Addressee(view.context, outboxes, to).tell(notice);
}

void FollowUpList::add(const IncidentView& view, const DueNotice& due) {
  if (++count_ == 1) {
    list_ = word_message(view, {&due, 1});
  } else if (count_ <= kFollowUpsListedMax) {
    append_notice_line(list_.notice.text, word_message(view, {&due, 1}).notice.text);
  }
  list_.notice.title = "You have " + count_of(count_, "open follow-up") + " from earlier weeks";
}

void FollowUpList::tell(FeatureContext& context, Outboxes& outboxes) const {
  if (count_ > 0) Addressee(context, outboxes, list_.to).tell(list_.notice);
}

}  // namespace slack::paging
