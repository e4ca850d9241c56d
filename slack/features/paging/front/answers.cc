#include "slack/features/paging/front/answers.h"

#include <algorithm>
#include <set>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/alert/own_pages.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/contacts/notification.h"
#include "slack/domain/oncall/test_answers.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/people/people.h"
#include "slack/features/paging/front/maintenance_api.h"
#include "slack/features/paging/front/page_facts.h"
#include "slack/features/paging/pages/steps.h"
#include "slack/features/paging/send/tickets.h"
#include "slack/runtime/feature/web_page.h"

namespace slack::paging {
namespace {

constexpr std::string_view kInvalidTicket =
    "This page is too old, its link is incomplete, or your account has been deactivated. Open the "
    "incident in Slack or in the console.";

// Someone who has left must not stop an escalation.
std::optional<Ticket> valid_ticket(FeatureContext& context, std::string_view token) {
  auto ticket = redeem_token(context, token);
  return ticket && OnCallSetup(context).is_deactivated(ticket->user) ? std::nullopt : ticket;
}

constexpr const char* kPageIsOver = "This page has ended, or has been answered.";

// What the holder of a ticket is told. The texts are plain.
struct TicketState {
  bool waiting = false;
  std::string heading = "This page has ended";
  std::map<std::string, std::string> titles{};  // By page.
  std::optional<FoundPage> shown{};             // The first that waits, or else the first.
  std::vector<PageAlerts> alerts{};
  bool is_renewable = false;  // The holder has acknowledged alerts that still fire.
};

// Unlike Assessment::renewable_by, this holds after the acknowledgement has lapsed: someone who
// opens a reminder late can still take the alert back.
bool is_renewable_by(FeatureContext& context, const Page& page, const std::string& user) {
  OnCallSetup setup(context);
  if (policy_of(page, setup).ack_timeout) return false;
  // A page for a later firing or a higher severity needs an answer of its own.
  const auto is_held = [&](const PagedAlert& alert) {
    const auto record = alerts::view_record(context, alerts::record_key(alert.id));
    if (!record || !record->firing()) return false;
    const auto entry = std::ranges::find(record->pages, page.id, &alerts::PageEntry::page);
    if (entry == record->pages.end()) return false;
    const alerts::AlertVersion& latest = record->pages.back().version;
    return entry->version.severity == latest.severity && record->is_this_firing(entry->version) &&
           !setup.policy_for(entry->policy).value_or(Policy()).ack_timeout;
  };
  const auto own = std::ranges::find(page.acknowledgements, user, &Acknowledgement::by);
  return own != page.acknowledgements.end() &&
         setup.safeguards().is_renewable(context.cluster_time() - own->at) &&
         (page.alerts.count > page.alerts.first.size() ||
          std::ranges::any_of(page.alerts.first, is_held));
}

// Pages of one incident have the same title, and an answer covers the alerts of each.
std::string subject_of_page(const FoundPage& found) {
  const PageAlerts& alerts = found.page.value().alerts;
  std::vector<std::string> names(alerts.first.size());
  std::ranges::transform(alerts.first, names.begin(), &PagedAlert::name);
  return names.empty() ? found.title : listed_some(std::move(names), alerts.count);
}

TicketState state_of(PageStore& store, const Ticket& ticket) {
  if (ticket.pages.empty()) return {true};
  users::NameCache names(store.context());
  const NameOf name_of = [&names](std::string_view user) { return names(user); };
  TicketState state;
  for (const PageRef& ref : ticket.pages) {
    const auto found = store.find(ref);
    state.waiting |= !found || !found->page || found->waiting() ||
                     found->page->is_snoozed(store.context().cluster_time());
    if (!found || !found->page) continue;
    state.alerts.push_back(found->page->alerts);
    state.is_renewable |=
        !found->is_closed && is_renewable_by(store.context(), *found->page, ticket.user);

    const bool is_hidden = !may_read_page(store.context(), *found, ticket.user);
    if (!is_hidden) state.titles[ref.page] = to_named_text(subject_of_page(*found), name_of);
    if (!is_hidden && (!state.shown || (!state.shown->waiting() && found->waiting())))
      state.shown = *found;
    if (const auto& answers = found->page->acknowledgements; !answers.empty()) {
      state.heading = "Acknowledged by " + to_prose(mention(answers.front().by), name_of);
    }
  }
  return state;
}

bool acknowledge_all(PageStore& store, const Ticket& ticket) {
  bool stored = true;
  for (const PageRef& ref : ticket.pages) stored &= store.acknowledge(ref, ticket.user);
  return stored;
}

// Returns a sentence for the person who has answered, or nothing if the store failed.
std::optional<std::string> answer_ticket(PageStore& store, const Ticket& ticket) {
  const TicketState before = state_of(store, ticket);
  if (!acknowledge_all(store, ticket)) return std::nullopt;
  if (ticket.pages.empty()) {
    record_test_answer(store.context(), ticket.user);
    return std::string(kTestWorked);
  }
  if (!before.waiting) return before.heading + (before.is_renewable ? ". It stays with you." : ".");
  FeatureContext& context = store.context();
  if (context.cluster().partitioned()) return "Acknowledged. " + std::string(kPeerOutOfReach);
  return to_prose(alerts::confirmation_of(context, {}, before.alerts), users::NameCache(context));
}

// Runs a command such as `snooze 30m` on the ticket's pages. Returns the reply in markup.
std::string steer_ticket(FeatureContext& context, const Ticket& ticket, std::string_view text,
                         const crdt::RequestId& id) {
  const alerts::AlertRequest request{context, settings_of(context), ticket.user, id};
  const Command command = alerts::parse_answer(request, text);
  std::set<Home> homes;
  for (const PageRef& ref : ticket.pages)
    homes.insert(alerts::closures_of(context)(ref.incident.name()).id);
  const auto is_named = [&](const Home&, const Page& page) {
    return std::ranges::contains(ticket.pages, page.id, &PageRef::page);
  };
  const auto reply = is_answer(command) ? alerts::answer_pages_in(request, homes, is_named, command)
                                        : std::nullopt;
  if (reply) return reply->text;
  const auto is_unknown = [&](const PageRef& ref) {
    const auto found = PageStore(context).find(ref);
    return !found || !found->page;
  };
  if (context.cluster().peers > 1 && std::ranges::any_of(ticket.pages, is_unknown)) {
    return "Nothing was changed, because this Muster peer does not have the page. If it still "
           "rings, acknowledge it or try again.";
  }
  return kPageIsOver;
}

// Returns the alerts that page again only because their monitor has never resolved them. An alert
// of an incident ends with that.
std::vector<alerts::AlertRecord> closable_alerts(FeatureContext& context, const Ticket& ticket) {
  std::vector<alerts::AlertRecord> records;
  for (const PageRef& ref : ticket.pages) {
    const auto found = PageStore(context).find(ref);
    if (!found || !found->page || !found->waiting()) continue;
    for (const PagedAlert& alert : found->page->alerts.first) {
      const auto record = alerts::view_record(context, alerts::record_key(alert.id));
      if (!record || !record->details || record->state() != alerts::AlertState::kFiring ||
          !record->current().home().is_service() || record->is_from_muster() ||
          record->source_kind() != alerts::SourceKind::kOnce)
        continue;
      const auto entry = std::ranges::find(record->pages, ref.page, &alerts::PageEntry::page);
      if (entry != record->pages.end() && record->is_this_firing(entry->version) &&
          entry->follows > record->current().first_report())
        records.push_back(*record);
    }
  }
  return records;
}

// Returns the reply in markup.
std::string close_ticket_alerts(AlertWatch& watch, const Ticket& ticket) {
  FeatureContext& context = watch.context();
  const std::vector<alerts::AlertRecord> records = closable_alerts(context, ticket);
  if (records.empty() || watch.config() == nullptr) return kPageIsOver;
  return alerts::run_alert_command(
             {context, settings_of(context), ticket.user, context.unique_id()}, watch.moment(),
             records, "close", {})
      .text;
}

// Shows the ticket's pages as they are now. `query` begins with its token.
WebPage page_for_ticket(PageStore& store, AlertWatch& watch, const Ticket& ticket,
                        const std::string& query) {
  const TicketState state = state_of(store, ticket);
  PageBriefing briefing{{.title = state.waiting ? "You are being paged" : state.heading},
                        state.waiting};
  if (state.shown) briefing = briefing_of(watch, *state.shown, ticket.user);
  WebPage& page = briefing.page;
  if (ticket.pages.empty()) page.text = "This is a test page.";
  std::set<std::string> others;
  for (const auto& [id, title] : state.titles) others.insert(title);
  if (state.shown) others.erase(state.titles.at(state.shown->page.value().id));
  if (!others.empty()) page.facts.push_back({"Also", comma_list(others)});

  const bool can_steer = !ticket.pages.empty() && PersonId(ticket.user).is_person();
  if (state.waiting || briefing.needs_answer) {
    page.buttons.push_back({"Acknowledge", "ack" + query, !briefing.needs_answer});
  } else if (state.is_renewable) {
    page.buttons.push_back({"I am still on it", "ack" + query});
  }
  if (can_steer && state.waiting && briefing.needs_answer)
    page.buttons.push_back({"Snooze 30 min", "ack" + query + "&do=snooze", true});
  if (can_steer && briefing.can_escalate)
    page.buttons.push_back({"Escalate", "ack" + query + "&do=escalate", true});
  if (can_steer && briefing.needs_answer && !briefing.is_held &&
      !returned_alerts(store.context(), ticket.pages).empty())
    page.buttons.push_back(
        {"Hold for " + duration_text(kReturnedAlertHold), "ack" + query + "&do=hold", true});
  if (can_steer && !closable_alerts(store.context(), ticket).empty())
    page.buttons.push_back({"Close", "ack" + query + "&do=close", true});
  if (!ticket.pages.empty()) {
    const bool has_incident = !ticket.pages.front().incident.is_service();
    // The console is on the preferred side, so this button names no peer.
    page.buttons.push_back({has_incident ? "Open the incident" : "Open the console",
                            "sign-in" + query.substr(0, query.find('&')), true});
  }
  return std::move(page);
}

}  // namespace

RouteResponse serve_link(PageStore& store, const OnCallRequest& call, bool answers) {
  const RouteRequest& request = call.request;
  AlertWatch& watch = call.watch;
  FeatureContext& context = store.context();
  const auto ticket = valid_ticket(context, request.query.at("t"));
  if (!ticket) return web_page(404, "This link does not work", kInvalidTicket);
  const std::string query = '?' + encode_form({{"t", std::string(request.query.at("t"))},
                                               {"peer", std::string(request.query.at("peer"))}});
  if (!answers) return web_page(200, page_for_ticket(store, watch, *ticket, query));

  const alerts::HistoryNarrator narrator(context, users::clock_of(context, ticket->user));
  std::optional<std::string> reply;
  if (const std::string_view verb = request.query.at("do"); verb.empty()) {
    reply = answer_ticket(store, *ticket);
  } else if (verb == "close" && PersonId(ticket->user).is_person()) {
    reply = narrator.plain(close_ticket_alerts(watch, *ticket));
  } else if (verb == "hold" && PersonId(ticket->user).is_person()) {
    const Caller reader{.role = Role::kResponder, .user = ticket->user, .is_from_page = true};
    const Audit audit = [&](const AuditEvent& event) { context.audit(reader.user, event); };
    reply = hold_returned_alerts(
        {context, reader, audit, call.setup, watch, call.pager, call.notices, call.directory},
        ticket->pages);
  } else if (!ticket->pages.empty() && PersonId(ticket->user).is_person() &&
             (verb == "snooze" || verb == "escalate")) {
    reply = narrator.plain(steer_ticket(context, *ticket, verb == "snooze" ? "snooze 30m" : verb,
                                        context.unique_id()));
  } else {
    return web_page(400, "This link does not work", kInvalidTicket);
  }
  WebPage page = page_for_ticket(store, watch, *ticket, query);
  page.reply = reply.value_or(std::string(kAcknowledgementFailed));
  if (!reply) page.banner = {PageBanner::Tone::kDanger, "Not acknowledged"};
  // A test has no state, and a page that has not reached this peer has none yet.
  if (page.banner.text.empty()) {
    page.title = std::exchange(page.reply, "");
    std::erase_if(page.buttons,
                  [](const PageButton& one) { return one.action.starts_with("ack"); });
  }
  RouteResponse response = web_page(reply ? 200 : 503, page);
  // ntfy's web app posts from its own origin. The token is the only credential.
  response.headers.emplace_back("Access-Control-Allow-Origin", "*");
  return response;
}

std::string answer_as(const OnCallScope& call, std::string_view value, const RequestOrigin& press) {
  FeatureContext& context = call.context;
  constexpr std::size_t kAnswerCharsMax = 300;
  const std::size_t colon = value.find(':');
  const auto ticket = valid_ticket(context, value.substr(colon + 1));
  if (!ticket || ticket->user != press.user) return std::string(kInvalidTicket);
  if (value.starts_with("hold:"))
    return escaped(hold_returned_alerts(call, ticket->pages), kAnswerCharsMax);
  if (colon != value.npos && !ticket->pages.empty())
    return steer_ticket(context, *ticket, value.substr(0, colon), press.id);
  PageStore store(context);
  return escaped(answer_ticket(store, *ticket).value_or(std::string(kAcknowledgementFailed)),
                 kAnswerCharsMax);
}

bool ProviderAnswers::is_valid(std::string_view token) {
  return valid_ticket(store_.context(), token).has_value();
}

std::optional<std::string> ProviderAnswers::acknowledge(std::string_view token) {
  return answer_ticket(store_, redeem_token(store_.context(), token).value());
}

void ProviderAnswers::report(const Form& callback, DeliveryState state, const std::string& error) {
  outcomes_.record_report(redeem_token(store_.context(), callback.at("t")).value(),
                          std::string(callback.at("route")), callback.at("attempts"), state, error);
}

bool ProviderAnswers::report(const Provider& provider, std::string_view address,
                             DeliveryState state, const std::string& error) {
  FeatureContext& context = store_.context();
  const ContactStatus status{std::chrono::floor<std::chrono::seconds>(context.cluster_time()),
                             state, error};
  bool is_known = false;
  for (const auto& [comparable, users] : addresses_.users_with({comparable_address(address)})) {
    for (const std::string& user : users) {
      for (const Contact& contact : OnCallSetup(context).contacts(user)) {
        if (contact.provider != &provider || contact.address != address) continue;
        store_contact_status(context, user, contact, status);
        is_known = true;
      }
    }
  }
  return is_known;
}

bool ProviderAnswers::answer_test(const Provider& provider, std::string_view address,
                                  std::string_view code) {
  if (code != reply_code("") || !report(provider, address, DeliveryState::kDelivered, ""))
    return false;
  for (const auto& [comparable, users] : addresses_.users_with({comparable_address(address)})) {
    for (const std::string& user : users) record_test_answer(store_.context(), user);
  }
  return true;
}

std::vector<WaitingPage> ProviderAnswers::waiting_for(const Provider& provider,
                                                      std::string_view address) {
  std::vector<WaitingPage> found;
  OnCallSetup setup(store_.context());
  for (const Home& id : escalator_.incidents()) {
    const auto facts = alerts::own_facts_of(store_.context(), id);
    if (!facts) continue;
    for (const Page& page : facts->pages) {
      if (!page.waiting()) continue;
      for (const Recipient& one : recipients_of(page, setup)) {
        if (one.contact.provider != &provider || one.contact.address != address) continue;
        found.push_back({id.pages_key(), page.id, one.user, reply_code(page.id)});
        const auto sent = page.sent.find(one.route());
        if (sent == page.sent.end()) continue;
        const PageOutcome* failure = page.failure_of(one.route());
        found.back().external_id = sent->second.external_id;
        // A later message that could not be sent does not take an earlier one back.
        found.back().was_sent = failure == nullptr || failure->steps > sent->second.steps;
      }
    }
  }
  return found;
}

std::string ProviderAnswers::title_of(const WaitingPage& page) {
  users::NameCache names(store_.context());
  const auto stored = store_.find({Home::from_key(page.incident).value(), page.page});
  return to_named_text(stored ? stored->title : "A page",
                       [&](std::string_view user) { return names(user); });
}

bool ProviderAnswers::acknowledge(const WaitingPage& page) {
  return store_.acknowledge({Home::from_key(page.incident).value(), page.page}, page.user);
}

std::string ProviderAnswers::escalate(const std::vector<WaitingPage>& pages,
                                      std::string_view message_id) {
  FeatureContext& context = store_.context();
  Ticket ticket;
  ticket.user = pages.front().user;
  for (const WaitingPage& one : pages)
    ticket.pages.push_back({Home::from_key(one.incident).value(), one.page});
  const crdt::RequestId id =
      message_id.empty() ? context.unique_id() : crdt::request_id_of({"text", message_id});
  const std::string reply = steer_ticket(context, ticket, "escalate", id);
  return to_prose(reply, users::NameCache(context));
}

}  // namespace slack::paging
