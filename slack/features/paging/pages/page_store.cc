#include "slack/features/paging/pages/page_store.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/alert/model/headline.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/answer_decisions.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

PageOutcome outcome_at(const std::map<std::string, PageOutcome>& outcomes,
                       const std::string& route) {
  const auto found = outcomes.find(route);
  return found == outcomes.end() ? PageOutcome() : found->second;
}

// Tells the changes of one outcome apart.
std::string cause_of(const PageOutcome& outcome) {
  return std::to_string(outcome.steps) + (outcome.repeats > 0 ? " again" : "") +
         (outcome.final ? " final" : "");
}

// Returns when all of the person's earlier contacts count as failed in this step, if they do.
std::optional<crdt::WallTime> earlier_routes_failed_at(const Page& page, const Recipient& recipient,
                                                       std::size_t step) {
  if (crdt::injected(crdt::Bug::kRefusalWaits)) return std::nullopt;
  return routes_failed_at(page, recipient.earlier_routes, step + 1);
}

// A text or a call has only the title, so that also says who has paged, and why. `page` may be
// null.
std::string incident_page_title(const Incident& incident, const Page* page,
                                const Settings& settings) {
  const bool is_request = page != nullptr && !page->has_alerts;
  std::string title = excerpt(incident.title.value(), is_request ? 80 : 200);
  if (is_request) {
    const std::string& text = page->start.text;
    if (!title.empty()) title += title.find_last_of(".!?") + 1 == title.size() ? " " : ". ";
    title += "Paged by " + alerts::party_text(page->start.by);
    if (!text.empty()) title += ": " + excerpt(text.substr(0, text.find('\n')), 200);
  }
  const std::string_view severity = incident.severity.value();
  return alerts::page_title(severity.empty() ? "" : settings.severity_label(severity), "",
                            title.empty() ? "Incident" : title);
}

}  // namespace

std::string Recipient::route() const {
  const crdt::RequestId hash =
      crdt::request_id_of({user, contact.address, std::to_string(contact.after.count())});
  return user + ' ' + std::string(contact.provider->name) + ' ' + to_string(hash).substr(0, 8);
}

std::string_view provider_name_in(std::string_view route) {
  route = route.substr(0, route.rfind(' '));
  return route.substr(route.rfind(' ') + 1);
}

std::string service_label(FeatureContext& context, const std::string& service) {
  users::SharedReader reader(view_of(context));
  return display_name(reader, kServiceKeys, service);
}

bool is_hidden_from_rooms(FeatureContext& context, const FoundPage& found) {
  return (found.page && found.page->alerts.has_hidden) || !is_public_home(context, found.incident);
}

std::vector<PagedAlert> unknown_alerts(FeatureContext& context, const Home& incident,
                                       const Page& page) {
  std::vector<PagedAlert> unknown = page.alerts.first;
  std::erase_if(unknown, [&](const PagedAlert& alert) {
    const auto record = alerts::view_record(context, alerts::record_key(alert.id));
    return record && (record->end.at >= alert.reported ||
                      std::ranges::contains(record->pages, page.id, &alerts::PageEntry::page));
  });
  for (const auto& [name, labels] : page.listed_alerts) {
    const std::string key = alerts::inherited_record_key(incident.name(), name);
    if (!context.is_stored(key)) unknown.push_back({alerts::alert_id(key), "An alert"});
  }
  return unknown;
}

std::optional<crdt::WallTime> routes_failed_at(const Page& page,
                                               const std::vector<std::string>& routes,
                                               std::size_t steps) {
  std::optional<crdt::WallTime> latest;
  for (const std::string& route : routes) {
    const PageOutcome* failure = page.failure_of(route);
    if (failure == nullptr || failure->steps < steps) return std::nullopt;
    latest = std::max(latest.value_or(failure->at), failure->at);
  }
  return latest;
}

// A contact's delay counts from the first page that tried the person, and ends early if nothing
// else can wake them.
std::optional<crdt::WallTime> message_due(const Page& page, const Recipient& recipient,
                                          std::size_t step) {
  const crdt::WallTime began = page.notified_at(step, recipient.user);
  const std::chrono::seconds after = recipient.contact.after;
  std::optional<crdt::WallTime> due;
  if (has_name(page.steps[step].people, recipient.user)) due = began + after;
  if (page.earlier && step == page.start.first_step) {
    if (page.earlier->sends_step) return std::nullopt;
    for (const Tried& some : page.earlier->tried) {
      const bool is_owed = some.since != crdt::WallTime() && after.count() > 0 &&
                           some.since + after > page.earlier->until;
      if (is_owed && has_name(some.people, recipient.user))
        due = std::min(some.since, began) + after;
    }
  }
  if (!due) return std::nullopt;
  return std::max(began,
                  std::min(*due, earlier_routes_failed_at(page, recipient, step).value_or(*due)));
}

std::uint32_t steps_owed(const Page& page, const Recipient& recipient, crdt::WallTime now,
                         crdt::WallTime delays_at) {
  if (page.hold) return 0;
  const std::string route = recipient.route();
  const PageOutcome failed = outcome_at(page.failed, route);
  std::uint32_t done =
      std::max(outcome_at(page.sent, route).steps, failed.final ? failed.steps : 0);
  if (crdt::injected(crdt::Bug::kFailedPageCountsAsSent)) done = std::max(done, failed.steps);
  if (failed.repeats > 0 && !failed.final && page.failure_of(route) != nullptr)
    done = std::min(done, failed.steps - 1);
  for (auto count = static_cast<std::uint32_t>(page.steps.size()); count > done; --count) {
    const std::optional<crdt::WallTime> due = message_due(page, recipient, count - 1);
    if (!due || *due + kMessageLifetime < now) continue;
    // A step that has begun is due, even if the peer that began it has a faster clock.
    if (*due <= std::max(delays_at, page.notified_at(count - 1, recipient.user))) return count;
  }
  return 0;
}

PageOutcome attempt_owed(const Page& page, const std::string& route, std::uint32_t steps) {
  const PageOutcome failed = outcome_at(page.failed, route);
  return {.steps = steps, .repeats = failed.steps == steps ? failed.repeats : 0};
}

crdt::Result<FoundPage> PageStore::find(const PageRef& ref) {
  const Home id =
      ref.incident.is_service() ? ref.incident : after_merges(context_, ref.incident.as_incident());
  const auto document = context_.document(id.pages_key());
  if (!document) return document.error();
  const Incident incident = read_incident(**document, id.as_incident());
  const auto facts = alerts::own_facts_of(context_, id);
  const Page* page = facts ? facts->find_page(ref.page) : nullptr;
  FoundPage found{id, std::nullopt, !id.is_service() && (!incident.declared || incident.resolved()),
                  incident_page_title(incident, page, settings_of(context_)), incident.channel};
  found.call = incident.call;
  if (id.is_service()) found.channel.reset();
  if (page != nullptr) {
    found.text = page->start.text;
    found.began = page->start.at;
    if (id.is_service()) {
      found.title = alerts::page_title("", service_label(context_, id.service()),
                                       found.text.substr(0, found.text.find('\n')));
    }
    found.page = *page;
  }
  return found;
}

crdt::RequestId PageStore::request_of(const Home& incident, const std::string& cause) {
  return crdt::request_id_of({"paging", incident.name(), cause});
}

bool PageStore::change(const Home& incident, const std::string& cause, std::string_view actor,
                       const std::function<void(Draft&)>& write) {
  const RequestOrigin origin{request_of(incident, cause), actor,
                             std::chrono::floor<std::chrono::seconds>(context_.slack_time())};
  return commit_writes(context_,
                       situation_of(context_, incident.as_incident(), settings_of(context_)),
                       origin, write);
}

bool PageStore::write_for_route(const Home& incident, const std::string& page,
                                std::string_view part, const std::string& route,
                                const std::string& value, const std::string& cause,
                                std::optional<EventType> event, const std::string& error) {
  const std::string path = page_path(page, part, route);
  const std::string channel(provider_name_in(route));
  return change(incident, path + cause, kPagerActor, [&](Draft& draft) {
    const crdt::Leaf* stored = draft.document().winner(path);
    if (stored != nullptr && stored->value == value) return;
    draft.edit().write(path, value);
    if (!event) return;
    draft.record({.type = *event,
                  .subject = route.substr(0, route.find(' ')),
                  .after = error.empty() ? channel : channel + ": " + escaped(error, 200),
                  .page = page});
  });
}

bool PageStore::record_sent(const PageRef& ref, const std::string& route,
                            const PageOutcome& outcome) {
  const auto found = find(ref);
  if (!found) return false;
  if (!found->page || !outcome.replaces(outcome_at(found->page->sent, route))) return true;
  // The report of its failure can come first.
  const bool has_failed = outcome_at(found->page->failed, route).replaces(outcome);
  return write_for_route(found->incident, ref.page, "sent", route, pack(outcome), cause_of(outcome),
                         has_failed ? std::nullopt : std::optional(EventType::kPageSent));
}

bool PageStore::record_failure(const PageRef& ref, const std::string& route,
                               const PageOutcome& outcome, const std::string& error) {
  const auto found = find(ref);
  if (!found) return false;
  if (!found->page) return true;
  const PageOutcome earlier = outcome_at(found->page->failed, route);
  if (!outcome.replaces(earlier)) return true;
  // A failure that only becomes final is on the timeline, unless a success has followed it.
  const bool is_known =
      outcome.attempt() == earlier.attempt() && found->page->failure_of(route) != nullptr;
  return write_for_route(found->incident, ref.page, "failed", route, pack(outcome),
                         cause_of(outcome),
                         is_known ? std::nullopt : std::optional(EventType::kPageFailed), error);
}

bool PageStore::record_receipt(const PageRef& ref, const PageReceipt& receipt) {
  const auto found = find(ref);
  const std::string name = to_string(crdt::request_id_of({receipt.message}));
  return found && write_for_route(found->incident, ref.page, "receipt", name, pack(receipt), "",
                                  std::nullopt);
}

bool PageStore::record_arrival(const PageRef& ref, const std::string& route, std::uint32_t steps) {
  const auto found = find(ref);
  return found && write_for_route(found->incident, ref.page, "arrived", route, pack(steps),
                                  std::to_string(steps), EventType::kPageDelivered);
}

bool PageStore::record_reported_failure(const PageRef& ref, const std::string& route,
                                        const PageOutcome& outcome, const std::string& error) {
  const auto found = find(ref);
  if (!found) return false;
  if (found->page) {
    const bool is_needless_repeat = !outcome.final && !found->page->waiting();
    if (is_needless_repeat || !outcome.replaces(outcome_at(found->page->failed, route)))
      return true;
  }
  return write_for_route(found->incident, ref.page, "failed", route, pack(outcome),
                         cause_of(outcome), EventType::kPageFailed, error);
}

bool PageStore::acknowledge(const PageRef& ref, const std::string& user) {
  const auto found = find(ref);
  if (!found) return false;
  // An alert can have gone on to another page, for which the answer counts too.
  const Page page = found->page.value_or(Page{.id = ref.page});
  const bool is_over = !page.has_alerts && !page.is_snoozed(context_.cluster_time());
  if (page.stopped && (found->is_closed || is_over)) return true;
  // The person's earlier acknowledgement may be outdated, or due for renewal.
  const std::optional<Answer> latest = page.latest_answer();
  const std::string cause =
      page_path(ref.page, "ack", user) + (latest ? pack(context_.cluster_time()) : "");
  crdt::WallTime replaces;
  for (const PagedAlert& alert : page.alerts.first) {
    if (const auto record = alerts::view_record(context_, alerts::record_key(alert.id)))
      replaces = std::max(replaces, record->last_answered_at());
  }
  return change(found->incident, cause, user, [&](Draft& draft) {
    acknowledge_page(draft, page, replaces);
    Decision decision = decision_of({.at = context_.cluster_time(), .by = user}, {&page});
    decision.is_idle = !draft.changed();
    decision.id = static_cast<std::uint32_t>(context_.unique_id().low);  // Peers share `cause`.
    write_answer_decision(draft.edit(), decision);
    mark_as_visit(context_, draft);
  });
}

}  // namespace slack::paging
