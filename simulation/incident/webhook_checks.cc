#include "simulation/incident/webhook_checks.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>

#include "simulation/plan/webhooks.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/features/webhooks/ledger.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"
#include "slack/runtime/work/ledger.h"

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

// Names each set of merged incidents by the least of their document keys.
class MergeGroups {
 public:
  explicit MergeGroups(const StoreView& store) {
    for (const auto& [key, document] : store.documents) {
      const auto merged = document.leaves.find(std::string(slack::incident::kMergedPath));
      if (!slack::incident::ChannelId::from_key(key) || merged == document.leaves.end()) continue;
      for (const crdt::Leaf& leaf : merged->second) {
        const auto target = slack::incident::ChannelId::from_name(leaf.value);
        if (target) join(group_of(key), group_of(target->incident_key()));
      }
    }
  }

  [[nodiscard]] std::string group_of(std::string key) const {
    while (parents_.contains(key)) key = parents_.at(key);
    return key;
  }

  [[nodiscard]] std::size_t size_of(const std::string& group) const {
    const auto is_member = [&](const auto& entry) { return group_of(entry.first) == group; };
    return 1 + static_cast<std::size_t>(std::ranges::count_if(parents_, is_member));
  }

 private:
  void join(const std::string& one, const std::string& other) {
    if (one != other) parents_[std::max(one, other)] = std::min(one, other);
  }

  std::map<std::string, std::string> parents_;
};

// How many events have each name, by name and document.
using WebhookEventCounts = std::map<std::string, std::map<std::string, std::size_t>>;
// The ids that an endpoint received, by the event's name and the incident's merge group.
using WebhookIds = std::map<std::pair<std::string, std::string>, std::set<std::string>>;

// Counts the events that `ledger` selects, or all if it is null. Several peers may have handled one
// request, and several incidents may have a task of the same playbook.
WebhookEventCounts stored_webhook_events(const StoreView& store, const DocumentView* ledger) {
  WebhookEventCounts by_document;
  for (const auto& [key, value] : store.timeline) {
    const auto activity = slack::incident::decode_activity(value);
    if (!activity) continue;
    std::map<std::string, std::size_t> counts;
    for (const slack::incident::Event& event : activity->events) {
      const std::string_view type = name_of(event.type);
      if (ledger != nullptr && activity->time < selected_since(*ledger, type)) continue;
      ++counts[webhook_event_name(type, to_string(activity->request), event.task, event.subject)];
    }
    for (const auto& [name, count] : counts) {
      std::size_t& most = by_document[name][std::string(slack::timeline_document(key))];
      most = std::max(most, count);
    }
  }
  return by_document;
}

// Checks that no event has a second id.
class WebhookIdChecker {
 public:
  WebhookIdChecker(const StoreView& store, const MergeGroups& groups,
                   const WebhookEventCounts& selected, const AffectedDocuments::Keys& lost,
                   const std::string& ledger_key)
      : groups_(groups), selected_(selected), lost_(lost) {
    if (lost.contains(ledger_key)) once_selected_ = stored_webhook_events(store, nullptr);
  }

  [[nodiscard]] std::optional<Failure> check(const WebhookIds& sent, Coverage& coverage) const {
    for (const auto& [subject, ids] : sent) {
      const auto& [name, group] = subject;
      // Follow-ups are derived from the history, so most have no stored event.
      const bool follow_up = name.starts_with("followup.");
      if (!follow_up && !selected_.contains(name)) continue;
      const bool extra =
          ids.size() > (follow_up ? groups_.size_of(group) : count_in(selected_, name, group));
      const bool excused =
          extra && (is_lost(name, group) || ids.size() <= count_in(once_selected_, name, group));
      if (coverage.runs_unless(excused, Check::kEventHasOneWebhookId) && extra) {
        return Failure{Check::kEventHasOneWebhookId,
                       std::string(name).append(" in ").append(group)};
      }
    }
    return std::nullopt;
  }

 private:
  [[nodiscard]] std::size_t count_in(const WebhookEventCounts& counts, const std::string& name,
                                     const std::string& group) const {
    if (!counts.contains(name)) return 0;
    std::size_t total = 0;
    for (const auto& [key, count] : counts.at(name)) {
      if (groups_.group_of(key) == group) total += count;
    }
    return total;
  }

  // An incident that has the event counts too, because its merge into the group may be lost.
  [[nodiscard]] bool is_lost(const std::string& name, const std::string& group) const {
    const auto stored = selected_.find(name);
    return std::ranges::any_of(lost_, [&](const std::string& key) {
      return groups_.group_of(key) == group ||
             (stored != selected_.end() && stored->second.contains(key));
    });
  }

  const MergeGroups& groups_;
  const WebhookEventCounts& selected_;
  const AffectedDocuments::Keys& lost_;
  WebhookEventCounts once_selected_;  // Empty unless the subscription's start may be lost.
};

// Derived events and those of lost records are retried too.
std::optional<Failure> check_webhook_queues(const StoreView& store, Coverage& coverage) {
  for (const auto& [key, document] : store.documents) {
    const auto status = document.leaves.find("status");
    if (!slack::documents::kWebhook.has(key) || status == document.leaves.end()) continue;
    coverage.ran(Check::kWebhookQueuesDrain);
    const crdt::Leaf& latest =
        *std::ranges::max_element(status->second, {}, &crdt::Leaf::timestamp);
    if (slack::unpack<slack::work::DestinationStatus>(latest.value).waiting == 0) continue;
    return Failure{Check::kWebhookQueuesDrain, key};
  }
  return std::nullopt;
}

}  // namespace

std::optional<Failure> check_webhook(const slack::WebhookEndpoint& endpoint,
                                     const std::vector<WebhookRequest>& requests,
                                     const StoreView& store, const WebhookRules& rules,
                                     Coverage& coverage) {
  const MergeGroups groups(store);
  std::map<std::string, std::string> names;  // By id.
  WebhookIds sent;
  std::map<std::string, std::set<std::string>> accepted;
  std::map<std::string, Time> confirmed;  // By id: the latest request that succeeded.
  for (const WebhookRequest& request : requests) {
    if (request.url != endpoint.url) continue;
    const nlohmann::json body = nlohmann::json::parse(request.body);
    const std::string name = webhook_event_name(body);
    coverage.ran(Check::kWebhookIdHasOneEvent);
    if (names.emplace(request.id, name).first->second != name) {
      return Failure{Check::kWebhookIdHasOneEvent, request.id};
    }
    const auto earlier = confirmed.find(request.id);
    const bool repeats = earlier != confirmed.end();
    const bool disturbed = rules.is_disturbed(repeats ? earlier->second : request.at, request.at);
    if (coverage.runs_unless(disturbed, Check::kWebhookIsNotRepeated) && repeats) {
      return Failure{Check::kWebhookIsNotRepeated, name};
    }
    const std::string incident = body.at("data").at("incident").at("id");
    const std::string key = slack::incident::ChannelId::from_name(incident).value().incident_key();
    sent[{name, groups.group_of(key)}].insert(request.id);
    if (request.accepted) accepted[name].insert(request.id);
    if (request.accepted && request.answered) confirmed[request.id] = request.at;
  }
  const auto ledger = store.documents.find(slack::webhooks::ledger_key(endpoint.name));
  if (ledger == store.documents.end()) {
    return Failure{Check::kWebhooksAreDelivered, endpoint.name + " never began"};
  }
  const WebhookEventCounts selected = stored_webhook_events(store, &ledger->second);
  const WebhookIdChecker ids(store, groups, selected, rules.lost, ledger->first);
  if (auto failure = ids.check(sent, coverage)) return failure;
  for (const auto& [name, documents] : selected) {
    std::size_t total = 0;
    for (const auto& [key, count] : documents) total += count;
    coverage.ran(Check::kWebhooksAreDelivered, total);
    if (accepted[name].size() < total) {
      return Failure{Check::kWebhooksAreDelivered, endpoint.name + ": " + name};
    }
  }
  return std::nullopt;
}

std::optional<Failure> audit_webhooks(const Plan& plan, const WebhookReceiver& receiver,
                                      Machine& peer, const WebhookRules& rules,
                                      const std::function<void(Duration)>& pass,
                                      Coverage& coverage) {
  if (plan.options.webhooks == 0) return std::nullopt;
  const std::vector<WebhookRequest>& requests = receiver.requests();
  for (int poll = 0;; ++poll) {
    pass(kWebhookPoll);
    const StoreView store = view_of(peer.store());
    Coverage counted;
    std::optional<Failure> failure;
    for (const slack::WebhookEndpoint& endpoint : webhook_endpoints(plan.options)) {
      if (!failure) failure = check_webhook(endpoint, requests, store, rules, counted);
    }
    if (!failure) failure = check_webhook_queues(store, counted);
    if (failure && failure->kind != FailureKind::kSafety && poll < kWebhookPollsMax) continue;
    coverage.add(counted);
    return failure;
  }
}

}  // namespace simulation
