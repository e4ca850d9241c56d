#include "simulation/incident/webhook_checks.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>

#include "simulation/plan/webhooks.h"
#include "slack/feature/packed.h"
#include "slack/feature/timeline_key.h"
#include "slack/incident/model/events.h"
#include "slack/work/ledger.h"

namespace simulation {
namespace {

constexpr Duration kWebhookPoll = 20s;
constexpr int kWebhookPollsMax = 75;  // Longer than the longest backoff.

// A follow-up is created once for each task, by whichever request.
std::string webhook_event_name(std::string_view type, const std::string& request,
                               const std::string& task, const std::string& subject) {
  if (type == "followup.created") return "followup.created " + task;
  return std::string(type) + ' ' + task + ' ' + subject + " of request " + request;
}

std::string webhook_event_name(const nlohmann::json& body) {
  const nlohmann::json& event = body.at("data").at("event");
  const auto text = [&](const char* key) {
    return event.at(key).is_null() ? "" : event.at(key).get<std::string>();
  };
  return webhook_event_name(body.at("type").get<std::string>(), text("request"), text("task"),
                            text("subject"));
}

// Returns the end of time for a type that the endpoint does not select.
crdt::WallTime selected_since(const DocumentView& ledger, std::string_view type) {
  crdt::WallTime since = crdt::WallTime::max();
  const auto found = ledger.leaves.find("since/" + std::string(type));
  if (found == ledger.leaves.end()) return since;
  for (const crdt::Leaf& leaf : found->second) {
    since = std::min(since, slack::unpack<crdt::WallTime>(leaf.value));
  }
  return since;
}

// Returns how many events have each name. Several peers may have handled one request, and several
// incidents may have a task of the same playbook.
std::map<std::string, std::size_t> stored_webhook_events(const StoreView& store,
                                                         const DocumentView& ledger) {
  std::map<std::string, std::map<std::string_view, std::size_t>> by_document;
  for (const auto& [key, value] : store.timeline) {
    const auto activity = slack::incident::decode_activity(value);
    if (!activity) continue;
    std::map<std::string, std::size_t> counts;
    for (const slack::incident::Event& event : activity->events) {
      const std::string_view type = name_of(event.type);
      if (activity->time < selected_since(ledger, type)) continue;
      ++counts[webhook_event_name(type, to_string(activity->request), event.task, event.subject)];
    }
    for (const auto& [name, count] : counts) {
      std::size_t& most = by_document[name][slack::timeline_document(key)];
      most = std::max(most, count);
    }
  }
  std::map<std::string, std::size_t> totals;
  for (const auto& [name, documents] : by_document) {
    for (const auto& [document, count] : documents) totals[name] += count;
  }
  return totals;
}

}  // namespace

std::optional<Failure> check_webhook(const slack::WebhookEndpoint& endpoint,
                                     const std::vector<WebhookRequest>& requests,
                                     const StoreView& store, WebhookRules rules) {
  std::map<std::string, std::string> names;  // By id.
  std::map<std::string, std::set<std::string>> sent;
  std::map<std::string, std::set<std::string>> accepted;
  std::set<std::string> confirmed;  // Ids.
  for (const WebhookRequest& request : requests) {
    if (request.url != endpoint.url) continue;
    const std::string name = webhook_event_name(nlohmann::json::parse(request.body));
    if (names.emplace(request.id, name).first->second != name) {
      return Failure{"safety", "a webhook id names one event", request.id};
    }
    if (rules.faultless && confirmed.contains(request.id)) {
      return Failure{"safety", "without faults no webhook is repeated", name};
    }
    sent[name].insert(request.id);
    if (request.accepted) accepted[name].insert(request.id);
    if (request.accepted && request.answered) confirmed.insert(request.id);
  }
  const auto ledger = store.documents.find("webhook/" + endpoint.name);
  if (ledger == store.documents.end()) {
    return Failure{"liveness", "every event reaches its webhooks", endpoint.name + " never began"};
  }
  for (const auto& [name, count] : stored_webhook_events(store, ledger->second)) {
    // Other incidents can derive a follow-up for a task with the same id.
    if (rules.nothing_lost && sent[name].size() > count && !name.starts_with("followup.")) {
      return Failure{"safety", "an event has one webhook id", name};
    }
    if (accepted[name].size() < count) {
      return Failure{"liveness", "every event reaches its webhooks", endpoint.name + ": " + name};
    }
  }
  return std::nullopt;
}

std::optional<Failure> audit_webhooks(const Plan& plan, const WebhookReceiver& receiver,
                                      Machine& peer, bool nothing_lost,
                                      const std::function<void(Duration)>& pass) {
  if (plan.options.webhooks == 0) return std::nullopt;
  const WebhookRules rules{nothing_lost, plan.faults.empty() && plan.options.members == 0};
  const std::vector<WebhookRequest>& requests = receiver.requests();
  for (int poll = 0;; ++poll) {
    pass(kWebhookPoll);
    const StoreView store = view_of(peer.store());
    std::optional<Failure> failure;
    for (const slack::WebhookEndpoint& endpoint : webhook_endpoints(plan.options)) {
      if (!failure) failure = check_webhook(endpoint, requests, store, rules);
    }
    // Derived events and those of lost records are retried too.
    for (const auto& [key, document] : store.documents) {
      const auto status = document.leaves.find("status");
      if (failure || !key.starts_with("webhook/") || status == document.leaves.end()) continue;
      const crdt::Leaf& latest =
          *std::ranges::max_element(status->second, {}, &crdt::Leaf::timestamp);
      using slack::work::DestinationStatus;
      if (slack::unpack<DestinationStatus>(latest.value).waiting == 0) continue;
      failure = Failure{"liveness", "after healing no webhook waits", key};
    }
    if (!failure || failure->kind == "safety" || poll == kWebhookPollsMax) return failure;
  }
}

}  // namespace simulation
