// What the checkers of the incident workload look at: one peer's store, the fake Slack, and what
// the workload observed during the run.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/document/document.h"
#include "node/core/store.h"
#include "simulation/plan/plan.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/fake/channels/channels.h"

namespace simulation {

struct SentRequest {
  Command step;
  bool acknowledged = false;  // A response promised that it changed something.
  // Deliveries to a peer that did not have the request's idempotency marker.
  std::size_t fresh_deliveries = 0;
  // Each of those peers had already applied these requests to these documents.
  std::set<std::pair<crdt::RequestId, std::string>> predecessors{};
  std::size_t deliveries = 0;  // Includes the fresh ones.
};

struct StoredIncident {
  std::string key;
  std::string channel;  // Empty if it has none.
  bool merged = false;  // It is the source or the target of a merge.
  crdt::Document document;
  crdt::Document notices;
  std::vector<slack::incident::Activity> handlings;  // One for each record, in causal order.
  slack::incident::History history;                  // As users see it.

  [[nodiscard]] slack::incident::ChannelId id() const {
    return slack::incident::ChannelId::from_key(key).value();
  }
  [[nodiscard]] slack::incident::Incident state() const { return read_incident(document, id()); }
};

// Incidents that have followed one another in a channel, oldest first.
using Series = std::vector<const StoredIncident*>;

// One call of chat.postMessage for a notice or a reminder.
struct NoticePost {
  std::string id;  // In the message's metadata.
  std::string to;  // A channel or a user.
  Time sent{};
  bool fault_free = false;  // No fault was active or recent.
  // The remaining fields come from the sender's store, and are empty if that was unreadable.
  std::string document{};
  std::vector<std::uint64_t> notices{};
  crdt::Dot intent{};
  crdt::VersionVector known{};           // The vector of the notice record.
  crdt::VersionVector incident_known{};  // The vector of the incident.
};

// A call that an injected fault refused with an error code.
struct RefusedCall {
  std::string method;
  std::string to;  // A channel or a user, if the call names one.
  Time sent{};
};

struct CreatedChannel {
  std::string id;
  std::string name;
};

// A responder's profile in Slack, and their document in the directory.
struct StoredPerson {
  std::string name;
  std::string time_zone;
  crdt::Document document;
};

struct IncidentEvidence {
  std::map<crdt::RequestId, SentRequest> requests;
  std::vector<NoticePost> posts;  // In the order of sending.
  std::vector<RefusedCall> refusals;
  std::vector<CreatedChannel> created;
  std::set<std::string> private_channels;
  // A destroyed store held the only copy of a change to these documents, or of these requests.
  std::set<std::string> lost_documents;
  std::set<crdt::RequestId> lost_requests;
  bool far_clocks = false;   // A clock may have been years off.
  bool handwritten = false;  // Some step is_handwritten(), and may have paged or snoozed.

  std::vector<StoredIncident> incidents;
  std::map<std::string, StoredPerson> people;
  // What Slack shows, by channel, and by user for DMs.
  std::map<std::string, std::vector<slack::fake::ChannelMessage>> messages;

  // Whether the incident took part in no merge and lost no change.
  [[nodiscard]] bool is_whole(const StoredIncident& incident) const {
    return !incident.merged && !lost_documents.contains(incident.key);
  }

  // Groups the incidents whose documents are not empty.
  [[nodiscard]] std::vector<Series> series() const;

  // Whether a call of `method` was refused in this period. An empty `to` matches any call.
  [[nodiscard]] bool was_refused(std::string_view method, std::string_view to, Time from = {},
                                 Time until = Time::max()) const;
};

// Returns nothing if the store cannot be read. REQUIRES no open transaction.
[[nodiscard]] std::optional<crdt::Document> stored_document(node::Store& store,
                                                            const std::string& key);
// REQUIRES no open transaction.
[[nodiscard]] StoredIncident stored_incident(node::Store& store, const std::string& key);

// "notice/T1/C1" for "channel/T1/C1".
[[nodiscard]] std::string notice_key_of(const std::string& incident_key);

}  // namespace simulation
