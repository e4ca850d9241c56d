#include "slack/workspace/chat/front/own_answers.h"

#include "crdt/types/idempotency.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/channel_request.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

// Whether the channel may have a page that has not reached this peer. While peers are dead, even a
// sole survivor must still take answers in a team's own channel.
bool may_lack_page_of_channel(Session& session, const Incident& incident) {
  if (session.sender().channel_id.starts_with('D')) return false;
  const Settings& settings = session.situation().settings;
  const std::string& name = session.sender().channel_name;
  const bool is_made_by_muster = is_new_channel_name(settings, name);
  // Another peer has created it. This shows a partition before the failure detector does.
  if (!incident.declared && session.context().cluster().peers > 1 && is_made_by_muster) return true;
  if (!session.may_lack_changes()) return false;
  const bool is_unnamed = name.empty() || name == "privategroup";
  return incident.open() || is_made_by_muster || is_unnamed ||
         (!settings.channel_prefix.empty() && name.starts_with(settings.channel_prefix));
}

bool is_service_of_channel(Session& session, const Home& home) {
  if (!home.is_service()) return false;
  const auto service = oncall::OnCallSetup(session.context()).service(home.service());
  return service && service->channel == session.sender().channel_id;
}

Offer offer_for_pages_elsewhere(const Command& command) {
  if (std::holds_alternative<Acknowledge>(command)) return offer_to_acknowledge_all();
  return {"Apply it to those", {.action = RunText{to_text(command)}, .is_confirmed = true}};
}

Outcome point_to_page_link(Session& session, const Command& command, bool has_other_pages) {
  ReplyBuilder out;
  out.line(crdt::concat("⚠️ I did not answer any page. This Muster peer ",
                        session.context().isolation().is_cut_off
                            ? "is cut off from the others"
                            : "may be cut off from the one that paged you",
                        ", and knows of no page here that this applies to."));
  out.line("Use the link in your page.");
  if (has_other_pages) {
    out.line("You have pages elsewhere.");
    out.offer({offer_for_pages_elsewhere(command)});
  }
  out.footer(crdt::concat(phrase::kNothingChanged, "."));
  return {.reply = to_message(out.finish()), .verb = verb_of(command)};
}

bool is_reassignment(const Command& command) {
  const auto* steer = std::get_if<SteerPage>(&command);
  return steer != nullptr && steer->kind == SteerPage::Kind::kReassign;
}

// Only an alert's record says who has passed it on, so the incident's own commands cannot tell.
// Once the other person has answered, `escalate to` calls in further help.
std::optional<alerts::AlertReply> correct_in_incident(const alerts::AlertRequest& request,
                                                      const Home& incident, const Command& command,
                                                      crdt::WallTime seen_until) {
  const auto may_correct = [&](const Home&, const Page& page) {
    return page.has_alerts && page.start.at <= seen_until &&
           (page.awaits_answer() || is_reassignment(command));
  };
  if (!alerts::has_passed_on(request, incident, may_correct)) return std::nullopt;
  const auto is_own = [&, is_paged = alerts::pages_of(request.context, request.actor)](
                          const Home& home, const Page& page) {
    return page.start.at <= seen_until && (page.start.by == request.actor || is_paged(home, page));
  };
  return answer_pages_in(request, {incident}, is_own, command, may_correct);
}

// A page needs an incident, and whoever passes one on does not mean to declare that.
Outcome offer_page_instead(const Command& command, const StartPage& page) {
  ReplyBuilder out;
  out.line("You have no page to pass on. A new page would declare an incident here.");
  out.offer({offer_command("Declare and page", to_text(page))});
  out.footer(crdt::concat(phrase::kNothingChanged, "."));
  return {.reply = to_message(out.finish()), .verb = verb_of(command)};
}

Outcome outcome_of_answer(Session& session, const Command& command, alerts::AlertReply reply) {
  add_still_ringing(reply, session.context(), *session.services().shared.pages,
                    session.sender().user_id);
  ReplyBuilder out;
  out.line(std::move(reply.text));
  out.offer(reply.offers);
  return {.reply = to_message(out.finish()), .verb = verb_of(command)};
}

bool is_meant_for_incident(Session& session, const Command& command) {
  const std::vector<Page> pages = read_pages(session.document());
  crdt::Edit edit = session.edit();
  return choose_pages(Draft(edit, session.situation()), pages, command).is_certain;
}

Outcome offer_to_answer_now(const Command& command) {
  ReplyBuilder out;
  out.line("Your command reached me late. The page began after you typed it, and goes on.");
  out.offer({offer_command("Apply it to that page", to_text(command))});
  out.footer(crdt::concat(phrase::kNothingChanged, "."));
  return {.reply = to_message(out.finish()), .verb = verb_of(command)};
}

}  // namespace

std::optional<Outcome> refuse_late_answer(Session& session, const PagerCommand& command) {
  const crdt::WallTime seen_until = session.situation().seen_until;
  if (command.kind != PagerCommand::Kind::kAnswer || seen_until == crdt::WallTime::max())
    return std::nullopt;
  const auto keys = session.context().document_keys(
      crdt::concat(documents::kAlertPrefix, command.name.substr(0, 1), "/", command.name.substr(1)),
      {}, 1);
  if (keys.empty()) return std::nullopt;
  const auto record = alerts::load_record(session.context(), keys.front());
  if (!record || !record->firing() || record->current().first_report() <= seen_until)
    return std::nullopt;
  return offer_to_answer_now(command);
}

std::optional<Outcome> answer_own_pages(Session& session, const Command& command) {
  const auto* snooze = std::get_if<Snooze>(&command);
  if (snooze != nullptr && snooze->subject == Snooze::Subject::kReminders) return std::nullopt;
  const auto* steer = std::get_if<SteerPage>(&command);
  if (steer != nullptr && !session.situation().is_member(session.sender().user_id))
    return outcome_of_answer(session, command, {std::string(kGuestPagesNobody)});
  if (steer != nullptr && steer->is_for_own) return std::nullopt;
  const crdt::WallTime seen_until = session.situation().seen_until;
  const auto* acknowledge = std::get_if<Acknowledge>(&command);
  const Incident incident = read_incident(session.document(), session.situation().id);
  const bool is_declared = incident.declared;
  const bool is_for_all = acknowledge != nullptr && acknowledge->everywhere;
  const bool would_guess = !is_for_all && !session.situation().is_confirmed &&
                           may_lack_page_of_channel(session, incident);
  const SlashCommand& sender = session.sender();
  const alerts::AlertRequest request{session.context(), session.situation().settings,
                                     sender.user_id, sender.id};
  const std::optional<StartPage> new_page = page_in_place_of(command);
  if (!is_for_all && crdt::is_handled(session.document(), sender.id)) return std::nullopt;
  if (is_declared && new_page) {
    const auto reply =
        correct_in_incident(request, Home(session.situation().id), command, seen_until);
    return reply ? std::optional(outcome_of_answer(session, command, *reply)) : std::nullopt;
  }
  if (is_declared && !is_for_all && is_meant_for_incident(session, command)) return std::nullopt;
  bool has_other_pages = false;
  bool has_later_page = false;
  const auto is_certain = [&](const Home& home, const Page& page) {
    if (page.start.at > seen_until) {
      has_later_page |= page.awaits_answer();
      return false;
    }
    if (!would_guess || is_service_of_channel(session, home)) return true;
    has_other_pages |= home != Home(session.situation().id) && page.awaits_answer();
    return false;
  };
  // In an incident, other verbs than `ack` reach only the pages that are running elsewhere.
  const auto is_meant = [&, is_own = alerts::pages_of(session.context(), sender.user_id)](
                            const Home& home, const Page& page) {
    return is_own(home, page) && (!is_declared || acknowledge != nullptr || page.escalating()) &&
           is_certain(home, page);
  };
  const auto homes = homes_to_answer(*session.services().shared.pages, sender.user_id, command);
  const auto reply = answer_pages_in(request, homes, is_meant, command, is_certain);
  if (!reply && has_later_page) return offer_to_answer_now(command);
  if (!reply) {
    const bool is_unexplained = has_other_pages || (would_guess && acknowledge != nullptr &&
                                                    !has_pages(session.document()));
    const bool has_none_to_pass = new_page && !has_other_pages;
    if ((has_none_to_pass && !is_reassignment(command)) || (is_declared && !is_unexplained))
      return std::nullopt;
    if (has_none_to_pass && !would_guess) return offer_page_instead(command, *new_page);
    note_idle_answer(request, homes, is_meant, command);
    if (would_guess || session.may_lack_changes())
      return point_to_page_link(session, command, has_other_pages);
  }
  return outcome_of_answer(session, command,
                           reply.value_or(alerts::AlertReply{std::string(alerts::kNoOwnPage)}));
}

}  // namespace slack::chat
