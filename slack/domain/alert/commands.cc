#include "slack/domain/alert/commands.h"

#include <algorithm>
#include <map>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/alert/decide/hold.h"
#include "slack/domain/alert/history_events.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/alert/policy_choice.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/answer_decisions.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/on_call_command.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/shown_names.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kAlertVerbs =
    "An alert takes `ack`, `unack`, `snooze 30m`, `escalate`, `escalate to NAME`, `reassign NAME`, "
    "`cancel`, `resolve`, `declare`, `attach INCIDENT` and `note TEXT`. NAME is a person's "
    "handle, a policy, a schedule or a service. Check its spelling.";

struct FiringAlert {
  AlertRecord record;
  Routing routing;
  Assessment assessment;
  std::set<std::string> answered{};  // The policies for which an answer counts.
};

AlertReply refuse_alert_command(std::string_view text) {
  return {.text = std::string(text), .is_refused = true};
}

// Work on an alert renews its acknowledgements, as work on its incident does.
bool renew_by_work(const AlertRequest& request, const Moment& moment, AlertRecord record) {
  if (!record.details || !record.firing() || !PersonId(request.actor).is_person()) return true;
  moment.collect(record);
  std::erase_if(record.answers, [&](const RecordedAnswer& one) {
    return !one.acknowledges() || one.version.reported <= record.end.at;
  });
  const crdt::WallTime now = moment.around().now;
  return record.answers.empty() || request.context.update(record.key, now, [&](crdt::Edit& edit) {
    for (RecordedAnswer& one : record.answers) {
      one.renewed_at = std::max(one.renewed_at, now);
      write_answer(edit, one);
    }
  });
}

AlertReply add_alert_note(const AlertRequest& request, const Moment& moment,
                          const std::vector<AlertRecord>& records, std::string_view text) {
  if (text.empty()) return refuse_alert_command("Write the note's text after `note`.");
  const HistoryEvent note{.type = HistoryType::kNoted,
                          .id = request.id.high,
                          .at = request.context.cluster_time(),
                          .actor = request.actor,
                          .text = std::string(text)};
  for (const AlertRecord& record : records) {
    if (!append_history(request.context, alert_id(record.key), {note}) ||
        !renew_by_work(request, moment, record))
      return refuse_alert_command(kAlertNotStored);
  }
  return {.text = "Added the note to the alert's history.", .changed = true};
}

class AlertCommand {
 public:
  AlertCommand(const AlertRequest& request, const Moment& moment,
               const std::vector<AlertRecord>& records, std::string_view still_rings)
      : request_(request),
        context_(request.context),
        moment_(moment),
        around_(moment.around()),
        still_rings_(still_rings) {
    for (AlertRecord record : records) {
      moment.collect(record);
      Routing routing = routing_of(record, around_.config);
      Assessment assessment = moment.assess_collected(record, routing);
      if (assessment.state == AlertState::kFiring)
        alerts_.push_back({std::move(record), std::move(routing), std::move(assessment)});
    }
  }

  AlertReply run(std::string_view text, const IncidentFinder& find) {
    const std::string verb = to_lower(text.substr(0, text.find(' ')));
    const std::string_view rest = trim(text.substr(verb.size()));
    const bool closes = (verb == "resolve" || verb == "close") && rest.empty();
    const bool moves = (verb == "declare" && rest.empty()) || (verb == "attach" && !rest.empty());
    const Command command = parse_answer(request_, text);
    if (!closes && !moves && !is_answer(command)) return refuse_alert_command(kAlertVerbs);
    if (alerts_.empty()) return {"The alert does not fire any more, so there is nothing to do."};
    if (!closes && !moves) return answer(command);
    const auto is_in_incident = [](const FiringAlert* one) {
      return !one->record.current().home().is_service();
    };
    std::vector<const FiringAlert*> free = all_alerts();
    std::erase_if(free, is_in_incident);
    if (free.empty()) {
      return {
          .text = closes ? "The alert is in an incident. Resolve that, or acknowledge the alert."
                         : "The alert is in an incident already.",
          .is_refused = verb != "declare",
          .incident = moment_.incident(alerts_.front().record.current().incident).id.as_incident()};
    }
    if (closes) return close(free);
    if (rest.empty()) return declare(free);
    const auto incident = find(rest);
    return incident ? attach(free, *incident)
                    : refuse_alert_command("There is no such incident, or you may not see it.");
  }

 private:
  [[nodiscard]] std::vector<const FiringAlert*> all_alerts() const {
    std::vector<const FiringAlert*> all;
    all.reserve(alerts_.size());
    for (const FiringAlert& alert : alerts_) all.push_back(&alert);
    return all;
  }

  // The checks of an answer are those of a page's, and need a draft.
  crdt::Result<Answer> read_answer(const Command& command) {
    const Situation situation = situation_of(context_, {}, request_.settings);
    auto edit = context_.edit(alerts_.front().record.key, request_.origin());
    if (!edit) return crdt::Error(std::string(kAlertNotStored));
    Draft draft(*edit, situation);
    if (auto given = answer_of(draft, command)) return *std::move(given);
    return crdt::Error(draft.refusal().value_or(Question()).message);
  }

  [[nodiscard]] static bool is_second_acknowledgement(const FiringAlert& alert,
                                                      const Answer& given) {
    return given.kind == Answer::Kind::kAcknowledge &&
           alert.assessment.attention == Attention::kAcknowledged;
  }

  [[nodiscard]] static bool takes_over(const FiringAlert& alert, const Answer& given) {
    const Assessment& now = alert.assessment;
    return is_second_acknowledgement(alert, given) && PersonId(given.by).is_person() &&
           now.by != given.by && !now.renewable_by.contains(given.by);
  }

  // Sets FiringAlert::answered, and drops the alerts that lack a named policy. Returns the question
  // if the answer could mean several.
  std::optional<Question> choose_answered_policies(const Command& command) {
    const Situation situation = situation_of(context_, {}, request_.settings);
    std::set<std::string> rivals;
    for (FiringAlert& alert : alerts_) {
      PolicyChoice choice = choose_policies(alert.record, alert.routing, alert.assessment,
                                            situation, request_.actor, page_named_in(command));
      (choice.must_ask ? rivals : alert.answered).merge(choice.policies);
    }
    std::erase_if(alerts_, [](const FiringAlert& one) { return one.answered.empty(); });
    if (rivals.empty()) return std::nullopt;
    std::vector<Offer> offers;
    offers.reserve(rivals.size());
    for (const std::string& policy : rivals)
      offers.push_back(offer_for_page(situation, command, policy));
    return ask_which_page(situation.entries, rivals, std::move(offers));
  }

  // Returns why the answer would change nothing, or "".
  [[nodiscard]] std::string why_needless(const FiringAlert& alert, const Answer& given) const {
    const Assessment& now = alert.assessment;
    if (now.attention == Attention::kNone) return "This alert pages nobody.";
    if (is_second_acknowledgement(alert, given) && !takes_over(alert, given))
      return mention(now.by) + " has already acknowledged it.";
    if (given.kind == Answer::Kind::kUnacknowledge && !now.answer)
      return "There is no answer to take back.";
    const bool escalates = given.kind == Answer::Kind::kEscalate && given.target.empty();
    return escalates && !can_escalate(alert) ? std::string(kNoFurtherStep) : "";
  }

  [[nodiscard]] bool can_escalate(const FiringAlert& alert) const {
    const AlertRecord& record = alert.record;
    if (record.pages.empty()) return true;
    const PageEntry& entry = record.pages.back();
    if (around_.falls_back(entry.policy, alert.routing.fallback) &&
        around_.reach(alert.routing.fallback).has_anyone_but(request_.actor))
      return true;
    const Page* page = moment_.incident(entry.incident).find_page(entry.page);
    return page == nullptr || entry.version.reported <= record.end.at ||
           has_further_step(*page, request_.actor,
                            situation_of(context_, {}, request_.settings).has_anyone_from);
  }

  [[nodiscard]] bool has_policy_timeout(const FiringAlert& alert) const {
    return std::ranges::any_of(alert.routing.policies, [&](const std::string& name) {
      const auto& policy = around_.policy(name);
      return policy && policy->ack_timeout;
    });
  }

  [[nodiscard]] std::string confirmation_of_renewal(const FiringAlert& alert) const {
    std::string text = "You have already acknowledged it, and it stays with you.";
    if (has_policy_timeout(alert)) return text;
    for (const std::string& person : alert.assessment.renewable_by) {
      if (person == request_.actor) continue;
      text += ' ' + mention(person) +
              " answered for another policy, which pages again unless they renew it too.";
    }
    return text;
  }

  // Returns whether the actor has an acknowledgement, and it now counts from the present.
  bool renew(const FiringAlert& alert) {
    // A policy's own timeout counts from an acknowledgement, and not from its renewal.
    if (has_policy_timeout(alert))
      return store(alert, {.kind = Answer::Kind::kAcknowledge, .by = request_.actor}, false);
    RecordedAnswers own;
    for (const std::string& policy : answered_policies(alert.routing)) {
      const RecordedAnswer* one =
          standing_of(alert.record, alert.routing, around_.config.settings, policy).deciding;
      if (one != nullptr && one->acknowledges() && one->given.by == request_.actor &&
          around_.config.safeguards.is_renewable(around_.now - one->given.at))
        add_answer(own, *one);
    }
    if (own.empty()) return false;
    append_history(context_, alert_id(alert.record.key),
                   {event_of_renewal(request_.actor, around_.now)});
    return context_.update(alert.record.key, around_.now, [&](crdt::Edit& edit) {
      for (RecordedAnswer& one : own) {
        one.renewed_at = around_.now;
        write_answer(edit, one);
      }
    });
  }

  bool store(const FiringAlert& alert, Answer given, bool closes) {
    const AlertRecord& record = alert.record;
    given.at = std::max(around_.now, record.last_answered_at() + kTick);
    auto edit = context_.edit(record.key, request_.origin());
    if (!edit) return false;
    if (has_answer_from(edit->document(), request_.id)) return true;
    RecordedAnswer answer{version_of(record, alert.routing), record.next_number(), given};
    const bool is_for_some = alert.answered.size() < alert.routing.policies.size();
    if (!closes && (is_for_some || answer.acknowledges() || given.kind == Answer::Kind::kSnooze))
      answer.policies.emplace(alert.answered.begin(), alert.answered.end());
    answer.had_timeout = has_policy_timeout(alert);
    write_answer(*edit, answer);
    if (closes) write_end(*edit, record, request_.actor, around_.now);
    if (!context_.commit_edit(record.key, *edit)) return false;
    if (closes) {
      note_end(context_, record.key);
    } else {
      append_history(context_, alert_id(record.key), {event_of_answer(given)});
    }
    return true;
  }

  void note_on_timeline(const FiringAlert& alert, const Answer& given) {
    const IncidentFacts& home = moment_.incident(alert.record.current().incident);
    if (home.id.is_service() || !home.is_readable || home.is_purged) return;
    const std::string& policy = *alert.answered.begin();
    const Event event = answer_event(given, policy.empty() ? alert.routing.fallback : policy);
    const auto refusal =
        commit_draft(context_, situation_of(context_, home.id.as_incident(), request_.settings),
                     request_.origin(), [&](Draft& draft) {
                       draft.record(event);
                       mark_as_visit(context_, draft);
                     });
    if (refusal) context_.warn("could not put an answer on the timeline of " + home.id.name());
  }

  // Stores the decision with the latest pages of the alerts.
  void note_decision(const std::vector<const FiringAlert*>& alerts, const Decision& common) {
    std::map<Home, Decision> by_home;
    for (const FiringAlert* alert : alerts) {
      std::map<std::string_view, const PageEntry*> latest;
      for (const PageEntry& entry : alert->record.pages) {
        if (alert->answered.empty() || alert->answered.contains(entry.policy) ||
            !alert->routing.policies.contains(entry.policy))
          latest[entry.policy] = &entry;
      }
      for (const auto& [policy, entry] : latest) {
        const IncidentFacts& home = moment_.incident(entry->incident);
        if (home.find_page(entry->page) == nullptr) continue;
        Decision& decision = by_home.try_emplace(home.id, common).first->second;
        decision.subjects.push_back(entry->page);
        decision.parts.push_back(alert_id(alert->record.key));
      }
    }
    for (const auto& [home, decision] : by_home) {
      auto edit = context_.edit(home.pages_key(), request_.origin());
      if (edit) write_answer_decision(*edit, decision);
      if (edit) context_.commit_edit(home.pages_key(), *edit);
    }
  }

  [[nodiscard]] std::string with_what_still_rings(const std::string& text) const {
    return crdt::concat(text, still_rings_.empty() ? "" : " ", still_rings_);
  }

  [[nodiscard]] std::string confirmation_for(const FiringAlert& alert, const Answer& given) const {
    if (takes_over(alert, given)) return "Acknowledged. " + takeover_text(alert.assessment.by);
    const bool is_partial = given.kind == Answer::Kind::kAcknowledge && !still_rings_.empty();
    const PageAlerts answered{1, {{alert_id(alert.record.key), ""}}};
    return with_what_still_rings(is_partial ? "Acknowledged."
                                            : confirmation_of(context_, given, {answered}));
  }

  AlertReply answer(const Command& command) {
    const auto given = read_answer(command);
    if (!given) return refuse_alert_command(given.error().message);
    if (auto question = choose_answered_policies(command))
      return {.text = std::move(question->message),
              .is_refused = true,
              .offers = std::move(question->offers)};
    if (alerts_.empty()) return refuse_alert_command("The alert has no page for that name.");
    AlertReply reply;
    Decision decision = decision_of(*given);
    decision.is_idle = true;
    for (const FiringAlert& alert : alerts_) {
      if (given->kind == Answer::Kind::kAcknowledge &&
          alert.assessment.attention == Attention::kAcknowledged &&
          alert.assessment.renewable_by.contains(request_.actor) && renew(alert)) {
        reply = {.text = confirmation_of_renewal(alert), .changed = true};
        continue;
      }
      if (std::string why = why_needless(alert, *given); !why.empty()) {
        if (!reply.changed) reply = {.text = why, .is_refused = why == kNoFurtherStep};
        continue;
      }
      if (!store(alert, *given, false)) return refuse_alert_command(kAlertNotStored);
      note_on_timeline(alert, *given);
      decision.is_idle = false;
      reply = {.text = confirmation_for(alert, *given), .changed = true};
      const bool is_held = around_.maintenance.covering(
                               alert.record.details.value().window_labels(), alert.routing.service,
                               alert_id(alert.record.key), around_.now) != nullptr;
      const std::string caveat = caveat_of(situation_of(context_, {}, request_.settings), *given,
                                           !alert.routing.is_urgent, is_held);
      if (!caveat.empty()) reply.text.append(" ").append(caveat);
    }
    if (!reply.is_refused) note_decision(all_alerts(), decision);
    if (reply.changed && context_.cluster().partitioned())
      reply.text.append(" ").append(kPeerOutOfReach);
    return reply;
  }

  AlertReply close(const std::vector<const FiringAlert*>& alerts) {
    const Answer mute{.kind = Answer::Kind::kCancel,
                      .at = around_.now,
                      .by = request_.actor,
                      .duration = around_.config.safeguards.mute_after_resolve};
    for (const FiringAlert* alert : alerts) {
      if (!store(*alert, mute, true)) return refuse_alert_command(kAlertNotStored);
    }
    Decision decision = decision_of(mute);
    decision.text = kClosedTheAlert;
    note_decision(alerts, decision);
    if (alerts.front()->record.current().actor == kSelfActor)
      return {.text = "Closed. It stays closed while its cause lasts.", .changed = true};
    return {.text = with_what_still_rings("Closed. If its monitor reports it again, it pages in " +
                                          duration_text(mute.duration) + " at the earliest."),
            .changed = true};
  }

  AlertReply declare(const std::vector<const FiringAlert*>& alerts) {
    const FiringAlert& first = **std::ranges::min_element(alerts, {}, [&](const FiringAlert* one) {
      return std::pair(around_.config.settings.severity_position(one->routing.severity),
                       std::string_view(one->record.key));
    });
    const auto incident = declare_for_alert(request_, first.record, first.routing);
    if (!incident) return refuse_alert_command(incident.error().message);
    AlertReply reply = attach(alerts, *incident);
    if (reply.changed) reply.text = "Declared an incident for it.";
    return reply;
  }

  AlertReply attach(const std::vector<const FiringAlert*>& alerts, const ChannelId& incident) {
    for (const FiringAlert* alert : alerts) {
      const auto attached = attach_alert(request_, alert->record, incident);
      if (!attached) return refuse_alert_command(attached.error().message);
    }
    return {.text = "Attached it to the incident.", .changed = true, .incident = incident};
  }

  const AlertRequest& request_;
  FeatureContext& context_;
  const Moment& moment_;
  const Surroundings& around_;
  std::string_view still_rings_;
  std::vector<FiringAlert> alerts_;
};

}  // namespace

Command parse_answer(const AlertRequest& request, std::string_view text) {
  if (equal_ignoring_case(trim(text), "cancel")) return SteerPage{SteerPage::Kind::kCancel};
  Vocabulary vocabulary{request.settings.statuses, request.settings.severities};
  vocabulary.on_call_names = on_call_names_for(request.context, request.actor);
  vocabulary.shown_names = shown_names_for(request.context, request.actor);
  const std::vector<Command> commands = parse(text, vocabulary);
  return commands.size() == 1 ? commands.front() : Command();
}

AlertReply run_alert_command(const AlertRequest& request, const Moment& moment,
                             const std::vector<AlertRecord>& records, std::string_view text,
                             const IncidentFinder& find, std::string_view still_rings) {
  text = trim(text);
  const std::string_view verb = text.substr(0, text.find_first_of(" :\n"));
  if (equal_ignoring_case(verb, "note"))
    return add_alert_note(request, moment, records,
                          trim(text.substr(std::min(verb.size() + 1, text.size()))));
  return AlertCommand(request, moment, records, still_rings).run(text, find);
}

}  // namespace slack::alerts
