#include "slack/features/paging/send/outcomes.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/workload.h"
#include "slack/features/paging/pages/page_history.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/features/paging/send/sent_message.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/refusal.h"

namespace slack::paging {
namespace {

constexpr std::chrono::minutes kOthersTryWithin{5};
constexpr std::uint32_t kUnansweredRepeatsMax = 1;

ContactStatus status_after(const Sending& sending, const SendResult& result) {
  return {std::chrono::floor<std::chrono::seconds>(sending.started),
          result.error.empty() ? DeliveryState::kAccepted : DeliveryState::kFailed, result.error};
}

// Retries that fail in the same way make one event.
alerts::HistoryEvent event_of_attempt(HistoryType type, const std::string& route,
                                      const PageOutcome& attempt, crdt::WallTime at,
                                      const std::string& error = {}) {
  return {.type = type,
          .id = alerts::history_id(
              {route, pack(attempt.steps), pack(attempt.repeats), without_reason(error)}),
          .at = at,
          .subject = route.substr(0, route.find(' ')),
          .value = std::string(provider_name_in(route)),
          .text = escaped(error, 2 * kReasonBytesMax)};
}

PageRef ref_of(const FoundPage& found) { return {found.incident, found.page.value().id}; }

void count_for_report(FeatureContext& context, const std::string& user, const FoundPage& found,
                      crdt::WallTime now) {
  const Page& page = found.page.value();
  if (page.alerts.is_quiet || !PersonId(user).is_person()) return;
  count_page(context, user, alerts::history_id({page.id, user}),
             CountedPage{now, found.incident.name(), page.alerts.has_hidden});
}

}  // namespace

// What looks permanent can be particular to one peer, such as a mail server that does not relay for
// it. The others have had their turn when a peer is refused again soon.
bool Outcomes::record(const Sending& sending, const SendResult& result) {
  const Recipient& recipient = sending.recipient;
  metrics_.count(*recipient.contact.provider, result, context_.cluster_time() - sending.due);
  const std::string route = recipient.route();
  const crdt::Instant now = context_.now().steady;
  std::erase_if(refused_, [&](const auto& one) { return one.second + kOthersTryWithin < now; });
  const bool refused_before = refused_.erase(route) > 0;
  if (result.error.empty()) {
    record_acceptance(sending, result);
    return false;
  }
  context_.count(kPageAttemptsFailed.name);
  const bool final = result.permanent && (refused_before || result.is_final);
  if (result.permanent && !final) refused_.emplace(route, now);
  record_failure(sending, result.error, final,
                 !result.permanent && result.retry_in == std::chrono::seconds());
  if (final)
    store_contact_status(context_, recipient.user, recipient.contact,
                         status_after(sending, result));
  return final;
}

void Outcomes::record_acceptance(const Sending& sending, const SendResult& result) {
  const std::string& user = sending.recipient.user;
  const Contact& contact = sending.recipient.contact;
  const MessageContent& content = sending.content;
  const std::string route = sending.recipient.route();
  const crdt::WallTime now = context_.cluster_time();
  context_.count(kPageMessagesSent.name);
  const std::string message =
      result.external_id.empty() ? "" : pack(SentMessage::of(result.external_id, content));
  std::optional<PageReceipt> receipt;
  if (contact.provider->poll != nullptr && !message.empty()) receipt = {route, now, message};
  const bool has_other_contacts =
      contact.provider->name == kDirectMessages && OnCallSetup(context_).contacts(user).size() > 1;
  alerts::HistoryEvent sent = event_of_attempt(HistoryType::kSent, route, {}, now);
  sent.time = sending.started;
  sent.id = sent.number = context_.unique_id().high;
  for (std::size_t i = 0; i < content.pages.size(); ++i) {
    PageOutcome outcome = content.attempts.at(i);
    outcome.at = now;
    outcome.is_beside_others = has_other_contacts && !content.pages[i].page.value().alerts.is_quiet;
    outcome.bundled = content.pages.size() > 1;
    outcome.external_id = contact.provider->revise == nullptr ? result.external_id : message;
    store_.record_sent(ref_of(content.pages[i]), route, outcome);
    if (outcome.steps == 1 || !crdt::injected(crdt::Bug::kHistoryMissesLaterSteps))
      note_for_page(context_, content.pages[i].page.value(), sent);
    count_for_report(context_, user, content.pages[i], now);
    if (receipt) store_.record_receipt(ref_of(content.pages[i]), *receipt);
  }
  // Where a report follows, only that shows that a contact works again.
  const auto before = read_contact_status(view_of(context_), user, contact);
  if (!before || (before->state == DeliveryState::kFailed && !result.awaits_report))
    store_contact_status(context_, user, contact, status_after(sending, result));
}

void Outcomes::record_test(const Sending& sending, const SendResult& result) {
  const std::string& user = sending.recipient.user;
  const Contact& contact = sending.recipient.contact;
  const auto before = read_contact_status(view_of(context_), user, contact);
  if (result.error.empty() ? result.awaits_report && before : !result.permanent) return;
  store_contact_status(context_, user, contact, status_after(sending, result));
}

void Outcomes::record_delay(const Sending& sending, const std::string& reason, bool is_outage) {
  record_failure(sending, reason, false, is_outage);
}

void Outcomes::record_failure(const Sending& sending, const std::string& error, bool final,
                              bool is_outage) {
  const Provider& provider = *sending.recipient.contact.provider;
  for (std::size_t i = 0; i < sending.content.pages.size(); ++i) {
    PageOutcome outcome = sending.content.attempts.at(i);
    outcome.at =
        context_.cluster_time() + (final ? std::chrono::seconds(0) : provider.failure_grace);
    outcome.final = final;
    outcome.is_outage = is_outage;
    store_.record_failure(ref_of(sending.content.pages[i]), sending.recipient.route(), outcome,
                          error);
    note_for_page(context_, sending.content.pages[i].page.value(),
                  event_of_attempt(HistoryType::kFailed, sending.recipient.route(), outcome,
                                   context_.cluster_time(), error));
  }
}

bool Outcomes::report_to_contact(const Ticket& ticket, const std::string& route,
                                 const ContactStatus& status) {
  for (const Contact& contact : OnCallSetup(context_).contacts(ticket.user)) {
    if (Recipient{ticket.user, contact}.route() != route) continue;
    const auto before = read_contact_status(view_of(context_), ticket.user, contact);
    if (before && before->sent_at == status.sent_at && before->replaces(status)) return false;
    store_contact_status(context_, ticket.user, contact, status);
  }
  return true;
}

void Outcomes::record_report(const Ticket& ticket, const std::string& route,
                             std::string_view attempts, DeliveryState state,
                             const std::string& error) {
  const Provider* provider = find_provider(provider_name_in(route));
  if (provider == nullptr || !route.starts_with(ticket.user + ' ') ||
      !report_to_contact(ticket, route, {ticket.issued, state, error})) {
    return;
  }
  metrics_.count_report(*provider, state);
  if (state == DeliveryState::kFailed) {
    if (!ticket.pages.empty()) context_.count(kPageAttemptsFailed.name);
    context_.warn("a message to " + ticket.user + " by " + std::string(provider->name) +
                  " did not arrive: " + error);
  }
  const std::vector<PageOutcome> named = read_attempts(attempts);
  for (std::size_t i = 0; i < ticket.pages.size(); ++i) {
    const PageRef& ref = ticket.pages[i];
    PageOutcome outcome = i < named.size() ? named[i] : PageOutcome();
    if (outcome.steps == 0) continue;
    const auto found = store_.find(ref);
    if (found && found->page) {
      const auto type =
          state == DeliveryState::kDelivered ? HistoryType::kDelivered : HistoryType::kFailed;
      note_for_page(context_, *found->page,
                    event_of_attempt(type, route, outcome, context_.cluster_time(), error));
    }
    if (state == DeliveryState::kDelivered) {
      store_.record_arrival(ref, route, outcome.steps);
      continue;
    }
    outcome.final = state == DeliveryState::kFailed || outcome.repeats >= kUnansweredRepeatsMax;
    outcome.at = context_.cluster_time();
    if (!outcome.final) {
      ++outcome.repeats;
      outcome.at += provider->failure_grace;
    }
    store_.record_reported_failure(ref, route, outcome, error);
  }
}

}  // namespace slack::paging
