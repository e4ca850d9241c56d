#include "slack/domain/incident/render/change_reply.h"

#include <algorithm>

#include "slack/base/markup/reply_phrases.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/render/alert_lines.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"

namespace slack::incident {
namespace {

constexpr std::size_t kRemarksShownMax = 8;
constexpr std::size_t kSingleTaskCharsMax = 1000;

std::string already_sentence(const Remark& remark, const std::string& name,
                             const std::string& value, std::string_view reader) {
  using enum FieldKind;
  const FieldId& id = remark.field;
  const bool on = remark.yours == kOn;
  const std::string who = id.subject == reader ? "You are" : mention(id.subject) + " is";
  switch (id.kind) {
    case kText:
      return name + " already has that text.";
    case kAssignee:
      return who + (on ? " already assigned to " : " not assigned to ") + name + '.';
    case kRemoved:
      return name + (on ? " has already been removed." : " has not been removed.");
    case kPlaybook:
      return "The " + escaped(id.subject, kRoleCharsMax) + " playbook has " +
             (on ? "already run here." : "not run here.");
    case kSnooze:
      return remark.yours.empty() ? "The reminders are not snoozed." : "They are already snoozed.";
    case kPinned:
      return on ? "That message is already on the timeline."
                : "That message is not on the timeline.";
    default:
      return name + phrase::kAlready + value + '.';
  }
}

std::string time_apart(std::chrono::seconds apart, std::string_view direction) {
  return apart.count() == 0 ? phrase::kSameSecond
                            : duration_text(apart) + ' ' + std::string(direction);
}

std::vector<Offer> offers_for(const Remark& remark, const Draft& draft) {
  const auto set = [&](const std::string& value) {
    return Press{SetField{remark.field, value, draft.version(remark.field)}};
  };
  if (remark.kind == Remark::Kind::kOther) return remark.offers;
  if (remark.kind == Remark::Kind::kReplaced) return {{"Put back", set(remark.theirs)}};
  if (remark.kind != Remark::Kind::kKeptNewer && remark.kind != Remark::Kind::kStale) return {};
  if (!has_buttons(remark.field.kind)) return {};
  return {{"Use mine", set(remark.yours)}, {"Keep", {Dismiss{}}}};
}

void write_remarks(ReplyBuilder& out, Draft& draft) {
  const std::vector<Remark>& remarks = draft.remarks();
  for (std::size_t i = 0; i < remarks.size(); ++i) {
    const Task* task = draft.task(remarks[i].field.task);
    const std::string label = task == nullptr ? "" : task->label();
    if (i == kRemarksShownMax ||
        !out.line(remark_sentence(remarks[i], label, draft.settings(), draft.actor()))) {
      return out.last_line("… and " + count_of(remarks.size() - i, "more remark") + '.');
    }
    out.offer(offers_for(remarks[i], draft));
  }
}

// New tasks are shown in full below, so their events need no sentence.
void write_deeds(ReplyBuilder& out, Draft& draft) {
  Activity rest = draft.activity();
  std::vector<std::string> added;
  for (const Event& event : draft.activity().events) {
    if (event.type != EventType::kTaskAdded || !event.subject.empty()) continue;
    added.push_back(phrase::kLabelBegin + event.label + phrase::kLabelEnd);
    std::erase_if(rest.events, [&](const Event& other) { return other.task == event.task; });
  }
  if (!added.empty()) out.line(phrase::kAdded + listed(added));
  const Narrator narrator{
      .settings = draft.settings(), .local_times = true, .entries = draft.situation().entries};
  for (const std::string& deed : narrator.deeds(rest)) {
    out.line((draft.undoing() ? "Reverted. You " : "You ") + deed + '.');
  }
  if (!added.empty()) return;
  std::string summary = phrase::kChanged;
  if (draft.shown_tasks().empty()) summary += " the incident";
  for (const std::string& id : draft.shown_tasks()) summary += " #" + draft.task(id)->label();
  out.set_summary(std::move(summary));
}

void write_shown_tasks(ReplyBuilder& out, Draft& draft) {
  const std::vector<std::string>& ids = draft.shown_tasks();
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const Task& task = *draft.task(ids[i]);
    const std::size_t chars = ids.size() == 1 ? kSingleTaskCharsMax : kListedCharsMax;
    if (!out.line(task_line(task, draft.settings(), chars))) {
      return out.last_line("… and " + count_of(ids.size() - i, "more task") + '.');
    }
    for (std::string& line : conflict_lines(task, draft.settings())) out.line(std::move(line));
  }
}

void warn_if_nobody_is_paged(ReplyBuilder& out, const Draft& draft) {
  const auto has = [&](EventType type) {
    return std::ranges::contains(draft.activity().events, type, &Event::type);
  };
  if (!has(EventType::kSeverityChanged) && !has(EventType::kServiceChanged)) return;
  for (const Event& event : draft.activity().events) {
    if (event.type == EventType::kPageStarted && draft.situation().reaches_anyone(event.subject))
      return;
  }
  Incident incident = read_incident(draft.document(), draft.situation().id);
  incident.declared = draft.value({FieldKind::kDeclared}) == kOn;
  incident.severity = draft.field({FieldKind::kSeverity});
  incident.phase = draft.field({FieldKind::kPhase});
  if (!has_paged_nobody(draft.document(), incident, draft.settings())) return;
  out.last_line(kNobodyPagedLine);
  out.offer(
      {offer_to_page(draft.situation().find_service(draft.value({FieldKind::kService})).name)},
      true);
}

// Resolving turns the open tasks into follow-ups.
void offer_tickets(ReplyBuilder& out, Draft& draft) {
  if (std::ranges::any_of(draft.activity().events, [&](const Event& event) {
        return event.type == EventType::kFollowUpCreated &&
               may_get_ticket(*draft.task(event.task), draft.settings());
      })) {
    out.offer({offer_command("Create tickets for the follow-ups", to_text(CreateTickets{}))});
  }
}

// The sender may have meant a new incident. Corrections and finished follow-ups are deliberate.
void warn_if_resolved(ReplyBuilder& out, const Draft& draft) {
  if (!draft.changed()) return;
  const bool superseded = draft.situation().superseded;
  if (draft.value({FieldKind::kPhase}) != kResolved) {
    if (superseded) out.footer("Commands go to the current incident. This one is open too.");
    return;
  }
  const Incident before = read_incident(draft.document(), draft.situation().id);
  if (!before.resolved()) return;
  const std::vector<Event>& events = draft.activity().events;
  const bool adds = std::ranges::contains(events, EventType::kTaskAdded, &Event::type);
  const std::string_view title = before.title.value();
  out.last_line("The incident " + (title.empty() ? "" : in_quotes(title) + ' ') + "is resolved" +
                (adds ? ", so new tasks are follow-ups." : "."));
  const bool deliberate =
      draft.undoing() || std::ranges::all_of(events, [](const Event& event) {
        return event.type == EventType::kTaskFinished ||
               event.type == EventType::kPostmortemEdited ||
               event.type == EventType::kTicketRequested ||
               event.type == EventType::kTaskDueChanged || event.type == EventType::kLabelChanged ||
               event.type == EventType::kServiceChanged || is_correction(event.type);
      });
  if (deliberate || superseded) return;
  out.offer({offer_command("Reopen it", "reopen"),
             offer_command("Declare the next incident", "declare")});
}

}  // namespace

std::string remark_sentence(const Remark& remark, std::string_view label, const Settings& settings,
                            std::string_view reader) {
  if (remark.kind == Remark::Kind::kOther) return remark.yours;
  const std::string name = field_phrase(remark.field, label);
  const std::string yours = value_phrase(remark.field, remark.yours, settings);
  if (remark.kind == Remark::Kind::kAlready) return already_sentence(remark, name, yours, reader);
  const std::string theirs = value_phrase(remark.field, remark.theirs, settings);
  const std::string other = remark.their_author == reader ? "you" : mention(remark.their_author);
  const std::string both = name + ": you set " + yours + "; " + other + " set " + theirs + ' ';
  switch (remark.kind) {
    case Remark::Kind::kReplaced:
      return both + time_apart(remark.apart, "before") + phrase::kKept + yours + '.';
    case Remark::Kind::kKeptNewer:
      return both + time_apart(remark.apart, phrase::kLater) + phrase::kKept + theirs + '.';
    case Remark::Kind::kSettled:
      return name + phrase::kSeveralValues + ". " + yours + " replaces " + theirs + " by " + other +
             '.';
    default:
      return name + " has changed in the meantime: " + other + " set " + theirs +
             ". I kept that instead of " + yours + '.';
  }
}

void write_question(ReplyBuilder& out, Question question, const crdt::RequestId& request) {
  const crdt::RequestId answer = crdt::request_id_of({"answer", to_string(request)});
  bool fits = true;
  for (Offer& offer : question.offers) {
    auto* run = std::get_if<RunText>(&offer.press.action);
    if (run != nullptr && run->answer == crdt::RequestId{}) run->answer = answer;
    fits = fits && fits_into_reply(offer);
  }
  out.line(std::move(question.message));
  out.offer(question.offers, true);
  if (!fits)
    out.footer("The text is too long for a button. Start it with `add` to make it a task.");
  out.footer(std::string(phrase::kNothingChanged) + '.');
}

void write_result(ReplyBuilder& out, Draft& draft) {
  const Activity& activity = draft.activity();
  if (draft.situation().partitioned && draft.situation().store && draft.counts() &&
      !draft.changed() && !draft.restatements().empty())
    out.footer("If this has been changed on another peer, your command will still apply.");
  if (draft.refusal()) return write_question(out, *draft.refusal(), activity.request);
  if (draft.changed()) {
    write_deeds(out, draft);
  } else {
    out.set_summary("Nothing changed");
    if (draft.remarks().empty()) out.line("There was nothing to change.");
  }
  write_shown_tasks(out, draft);
  const bool reversible = std::ranges::any_of(activity.events, [](const Event& event) {
    return event.type < EventType::kDeclaredElsewhere && event.type != EventType::kTicketRequested;
  });
  if (reversible) {
    out.offer(
        {{draft.undoing() ? "Undo this" : "Undo", {UndoRequest{activity.request, activity.time}}}});
  }
  warn_if_nobody_is_paged(out, draft);
  offer_tickets(out, draft);
  warn_if_resolved(out, draft);
  write_remarks(out, draft);
}

}  // namespace slack::incident
