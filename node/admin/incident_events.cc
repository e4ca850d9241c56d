#include "node/admin/incident_events.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "node/admin/streams.h"
#include "node/feed/event_json.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/model/history.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"

namespace node {
namespace {

namespace incident = slack::incident;

struct EventFilter {
  std::set<std::string_view> types;  // Empty selects all of the incidents'.
  std::int64_t since = 0;            // Unix seconds.
  std::string incident;
};

// Parses a list such as "task.added,incident.*".
crdt::Result<std::set<std::string_view>> parse_event_types(std::string_view list) {
  std::set<std::string_view> types;
  for (std::size_t at = 0; at <= list.size();) {
    const std::string_view word = list.substr(at, list.find(',', at) - at);
    at += word.size() + 1;
    std::vector<std::string_view> matching = incident::history_types_matching(word);
    for (const auto type : incident::event_types_matching(word)) matching.push_back(name_of(type));
    types.insert(matching.begin(), matching.end());
    if (matching.empty()) {
      return crdt::Error("there is no event type \"" + std::string(word) +
                         "\"; write one such as task.added, or a group such as incident.*");
    }
  }
  return types;
}

// Returns the activity of a timeline record, unless another record of its request takes precedence.
crdt::Result<std::optional<incident::Activity>> read_activity(crdt::ReadView& repository,
                                                              crdt::BytesView key) {
  // The keys of one request's records differ only in their last eight bytes.
  std::vector<crdt::Bytes> records;
  incident::History own;
  const auto scanned = repository.scan_records(key.substr(0, key.size() - 8),
                                               [&](crdt::BytesView other, crdt::BytesView value) {
                                                 records.emplace_back(value);
                                                 if (other == key)
                                                   own = incident::to_history({records.back()});
                                                 return true;
                                               });
  if (!scanned) return scanned.error();
  if (own.empty() || !std::ranges::contains(incident::to_history(records), own.front())) {
    return std::optional<incident::Activity>();
  }
  return std::optional(std::move(own.front()));
}

crdt::Result<std::vector<FeedMessage>> read_incident_events(crdt::ReadView& repository,
                                                            crdt::BytesView key,
                                                            const EventFilter& filter) {
  std::vector<FeedMessage> messages;
  const std::int64_t second = incident::unix_seconds(slack::timeline_time(key));
  if (second == 0 || second < filter.since) return messages;  // A malformed key reads as 0.
  const auto activity = read_activity(repository, key);
  if (!activity) return activity.error();
  if (!*activity) return messages;
  for (std::size_t i = 0; i < (*activity)->events.size(); ++i) {
    if (!filter.types.empty() && !filter.types.contains(name_of((*activity)->events[i].type)))
      continue;
    messages.push_back({kIncidentMessage, event_json(key, **activity, i)});
  }
  return messages;
}

crdt::Result<std::vector<FeedMessage>> read_alert_events(crdt::ReadView& repository,
                                                         const std::string& key,
                                                         const EventFilter& filter,
                                                         slack::alerts::HistoryCursor& cursor) {
  const auto document = repository.copy_of(key);
  if (!document) return document.error();
  const std::set<std::uint64_t> fresh = cursor.advance(key, *document);
  const std::string alert(slack::documents::kAlertHistory.name_in(key));
  std::vector<FeedMessage> messages;
  for (const auto& firing : split_firings(slack::alerts::read_history(*document))) {
    if (!filter.incident.empty() && !firing.homes.contains(filter.incident)) continue;
    for (const auto& event : firing.events) {
      if (!fresh.contains(event.id) || !filter.types.contains(name_of(event.type)) ||
          incident::unix_seconds(event.at) < filter.since)
        continue;
      nlohmann::json data = slack::alerts::HistoryNarrator().json_of(alert, event);
      data["alert"] = heading_json(alert, firing.heading);
      messages.push_back({kAlertMessage, slack::json_text(data)});
    }
  }
  return messages;
}

crdt::Result<Feed> incident_feed(const slack::Form& query) {
  EventFilter filter;
  if (query.has("type")) {
    auto types = parse_event_types(query.at("type"));
    if (!types) return types.error();
    filter.types = *std::move(types);
  }
  if (query.has("since")) {
    const auto since = crdt::parse_integer<std::int64_t>(query.at("since"));
    if (!since || *since < 0) return crdt::Error("\"since\" must be a time in Unix seconds");
    filter.since = *since;
  }
  std::string prefix = slack::documents::kActivityRecords;
  if (query.has("incident")) {
    const auto id = incident::ChannelId::from_name(query.at("incident"));
    if (!id || id->installation.empty() || id->channel.empty()) {
      return crdt::Error("an incident is named by its workspace and channel, as in T012AB/C034CD");
    }
    prefix = slack::timeline_prefix(id->incident_key());
    filter.incident = id->name();
  }
  const bool has_alerts = query.at("type").contains(incident::kHistoryTypePrefix);
  return Feed{Feed::Kind::kRecords, std::move(prefix),
              std::to_string(filter.since).append(" ").append(query.at("type")),
              [filter, cursor = slack::alerts::HistoryCursor()](
                  FeedSource& source, const std::string& key, std::uint64_t) mutable {
                return key.starts_with(slack::kTimelineKind)
                           ? read_incident_events(source.repository, key, filter)
                           : read_alert_events(source.repository, key, filter, cursor);
              },
              std::string(has_alerts ? slack::documents::kAlertHistory.prefix : "")};
}

}  // namespace

void serve_events(AdminContext& context, const AdminRequest& request) {
  const std::string_view follow = request.query.has("follow") ? request.query.at("follow") : "true";
  if (follow != "true" && follow != "false") {
    return refuse(context, request, 400, "\"follow\" must be true or false");
  }
  auto feed = incident_feed(request.query);
  if (!feed) return refuse(context, request, 400, feed.error().message);
  context.streams.open(context, request, *std::move(feed), follow == "true");
}

}  // namespace node
