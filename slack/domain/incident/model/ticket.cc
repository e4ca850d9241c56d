#include "slack/domain/incident/model/ticket.h"

#include <algorithm>

#include "crdt/base/request_id.h"
#include "crdt/document/path.h"

namespace slack::incident {

Ticket::State Ticket::state() const {
  if (!links.empty()) return State::kCreated;
  if (!request) return State::kNone;
  return failure && failure->is_final ? State::kRefused : State::kWaiting;
}

bool Ticket::waits_for(std::string_view request_id) const {
  return request && request->id == request_id && state() == State::kWaiting;
}

std::string ticket_path(std::string_view task, std::string_view part) {
  return crdt::concat("t/", task, "/ticket/", part);
}

std::string ticket_link_path(std::string_view task, const TicketLink& link) {
  return ticket_path(task, "link/" + to_string(crdt::request_id_of({link.url})).substr(0, 16));
}

std::vector<std::string> tasks_with_tickets(const crdt::Document& document) {
  constexpr std::string_view kWantedSuffix = "/ticket/wanted";
  std::vector<std::string> ids;
  crdt::for_each_below(document, "t", [&](const std::string&, auto, std::string_view rest) {
    if (rest.ends_with(kWantedSuffix)) ids.emplace_back(rest.substr(0, rest.find('/')));
  });
  return ids;
}

Ticket read_ticket(const crdt::Document& document, std::string_view task) {
  Ticket ticket;
  const crdt::Leaf* wanted = document.winner(ticket_path(task, "wanted"));
  if (wanted == nullptr) return ticket;
  ticket.request = unpack<TicketRequest>(wanted->value);
  for (const crdt::Leaf& leaf : document.at(ticket_path(task, "failed"))) {
    auto failure = unpack<TicketFailure>(leaf.value);
    const bool is_decided = ticket.failure && ticket.failure->is_final;
    if (failure.request == ticket.request->id && !is_decided) ticket.failure = std::move(failure);
  }
  std::vector<const crdt::Leaf*> leaves;
  crdt::for_each_below(document, crdt::concat("t/", task, "/ticket"),
                       [&](const std::string&, auto siblings, std::string_view part) {
                         if (!part.starts_with("link")) return;
                         for (const crdt::Leaf& leaf : siblings) leaves.push_back(&leaf);
                       });
  std::ranges::stable_sort(leaves, {}, &crdt::Leaf::timestamp);
  for (const crdt::Leaf* leaf : leaves) {
    auto link = unpack<TicketLink>(leaf->value);
    if (!std::ranges::contains(ticket.links, link.url, &TicketLink::url))
      ticket.links.push_back(std::move(link));
  }
  return ticket;
}

}  // namespace slack::incident
