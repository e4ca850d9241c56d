#include "simulation/incident/evidence.h"

#include <algorithm>
#include <stdexcept>
#include <tuple>

#include "crdt/repository/repository.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {

bool IncidentEvidence::was_refused(std::string_view method, std::string_view to, Time from,
                                   Time until) const {
  return std::ranges::any_of(refusals, [&](const RefusedCall& call) {
    return call.method == method && (to.empty() || call.to == to) && from <= call.sent &&
           call.sent <= until;
  });
}

std::vector<Series> IncidentEvidence::series() const {
  std::map<slack::incident::ChannelId, Series> by_first;
  for (const StoredIncident& incident : incidents) {
    if (!incident.document.empty()) by_first[incident.id().numbered(1)].push_back(&incident);
  }
  std::vector<Series> all;
  for (auto& [first, series] : by_first) {
    std::ranges::sort(series, {}, [](const StoredIncident* one) { return one->id().number(); });
    all.push_back(std::move(series));
  }
  return all;
}

std::optional<crdt::Document> stored_document(node::Store& store, const std::string& key) {
  crdt::Repository repository;
  repository.use(store.begin());
  auto document = repository.copy_of(key);
  store.abort();
  if (!document) return std::nullopt;
  return *std::move(document);
}

StoredIncident stored_incident(node::Store& store, const std::string& key) {
  namespace incident = slack::incident;
  auto document = stored_document(store, key);
  auto notices = stored_document(store, notice_key_of(key));
  std::vector<crdt::Bytes> records;
  crdt::Repository repository;
  repository.use(store.begin());
  const auto read = repository.scan_records(slack::timeline_prefix(key),
                                            [&](crdt::BytesView, crdt::BytesView value) {
                                              records.emplace_back(value);
                                              return true;
                                            });
  store.abort();
  if (!document || !notices || !read) throw std::runtime_error("cannot read " + key);

  StoredIncident stored{key, "", false, *std::move(document), *std::move(notices)};
  const auto state = stored.state();
  if (state.channel) stored.channel = state.channel->channel;
  stored.merged = state.merged_into || !incident::sources_of(stored.document).empty();
  for (const crdt::Bytes& record : records) {
    if (auto activity = incident::decode_activity(record)) stored.handlings.push_back(*activity);
  }
  std::ranges::stable_sort(stored.handlings, [](const auto& a, const auto& b) {
    return std::tie(a.order, a.request) < std::tie(b.order, b.request);
  });
  stored.history = incident::to_history(records);
  // A declaration in a new channel also leaves a pointer for `undo` where it was typed.
  const auto is_pointer = [](const incident::Activity& activity) {
    return activity.undoes == crdt::RequestId{} &&
           activity.events.at(0).type == incident::EventType::kDeclaredElsewhere;
  };
  std::erase_if(stored.handlings, is_pointer);
  std::erase_if(stored.history, is_pointer);
  return stored;
}

std::string notice_key_of(const std::string& incident_key) {
  return slack::incident::ChannelId::from_key(incident_key).value().notice_key();
}

}  // namespace simulation
