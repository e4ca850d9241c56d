#include "simulation/audit/ledger.h"

#include <nlohmann/json.hpp>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "crdt/repository/repository.h"
#include "slack/base/json/json_reader.h"

namespace simulation {
namespace {

// The start of a request line, and of its action.
constexpr std::pair<std::string_view, std::string_view> kAuditedRoutes[] = {
    {"DELETE /api/v1/maintenance/", "maintenance.end"},
    {"DELETE /api/v1/providers/", "provider.remove"},
    {"DELETE /api/v1/sign-ins/", "signin.revoke"},
    {"DELETE /config/", "config.delete"},
    {"PATCH /api/v1/providers/", "provider.set"},
    {"PATCH /settings/", "settings.set"},
    {"POST /admins/grant", "token.grant"},
    {"POST /admins/revoke", "token.revoke"},
    {"POST /api/v1/maintenance", "maintenance.start"},
    {"POST /api/v1/people/leaver", "signin.link"},
    {"POST /api/v1/schedules/", "override.add"},
    {"POST /apply", "config.apply"},
    {"POST /forget", "forget."},
    {"POST /import", "data.import"},
    {"POST /keys/cluster-secret", "key.rotate"},
    {"POST /keys/operator", "key.rotate"},
    {"POST /peers/entries", "peer."},
    {"POST /peers/invite", "peer.invite"},
    {"POST /peers/remove", "peer."},
    {"POST /peers/withdraw", "peer.withdraw"},
    {"POST /replay/", "model.replay"},
    {"PUT /api/v1/people/", "contacts.set"},
    {"PUT /config/", "config.set"}};

}  // namespace

std::vector<node::AuditEntry> audit_entries_of(node::Store& store) {
  std::vector<node::AuditEntry> entries;
  crdt::Repository repository;
  repository.use(store.begin());
  // Other checkers report a corrupt store.
  std::ignore = repository.scan_records(crdt::record_key(node::kAuditKind, {}),
                                        [&](crdt::BytesView key, crdt::BytesView value) {
                                          if (auto entry = node::read_audit_record(key, value))
                                            entries.push_back(*std::move(entry));
                                          return true;
                                        });
  store.abort();
  return entries;
}

void AuditLedger::sent(const node::HttpRequest& request, NodeIndex peer,
                       std::uint64_t store_generation) {
  if (request.method == "GET") return;
  Request noted{request.method + ' ' + request.target, {}, peer, store_generation, Expected::kNone};
  for (const auto& [start, action] : kAuditedRoutes) {
    if (!noted.line.starts_with(start)) continue;
    noted.action = action;
    noted.expected = Expected::kOptional;
  }
  requests_[to_string(request.uuid)] = std::move(noted);
}

void AuditLedger::answered(const node::Uuid& request, int status, const nlohmann::json& body) {
  const auto found = requests_.find(to_string(request));
  if (found == requests_.end() || found->second.action.empty()) return;
  found->second.expected = expected_of(found->second.action, status, body);
}

AuditLedger::Expected AuditLedger::expected_of(const std::string& action, int status,
                                               const nlohmann::json& body) {
  const auto one_if = [](bool changed) { return changed ? Expected::kOne : Expected::kNone; };
  // An import that fails midway has changed the store, and a failed commit may be durable.
  if (status == 503 || (status == 409 && action == "data.import")) return Expected::kOptional;
  if (status / 100 != 2) return Expected::kNone;
  if (action == "token.revoke") return one_if(slack::string_at(body, "was") == "granted");
  if (action == "config.apply")
    return one_if(!slack::child(body, "changes").empty() || body.contains("restated"));
  if (action == "data.import") return one_if(slack::number_at(body, "changed") > 0);
  // These responses do not show whether the request repeated an earlier one.
  if (action == "forget." && slack::number_at(body, "tasks") == 0) return Expected::kOptional;
  if (action == "peer." || action == "peer.withdraw") return Expected::kOptional;
  return action.starts_with("maintenance.") ? Expected::kOptional : Expected::kOne;
}

std::optional<std::string> AuditLedger::violation(
    const std::vector<node::AuditEntry>& log,
    const std::map<NodeIndex, std::uint64_t>& survivors) const {
  std::set<std::string> recorded;
  for (const node::AuditEntry& entry : log) {
    const auto found = requests_.find(entry.request);
    if (found == requests_.end()) continue;  // Another workload sent it.
    const Request& request = found->second;
    if (!recorded.insert(entry.request).second) return request.line + " has two entries";
    if (request.expected == Expected::kNone) return request.line + " must not have an entry";
    if (!entry.action.starts_with(request.action) ||
        !entry.peer.starts_with(letter_of(request.peer))) {
      return request.line + " is recorded as " + entry.action + " on " + entry.peer;
    }
  }
  for (const auto& [uuid, request] : requests_) {
    const auto survivor = survivors.find(request.peer);
    const bool kept = survivor != survivors.end() && survivor->second == request.store_generation;
    if (request.expected == Expected::kOne && kept && !recorded.contains(uuid)) {
      return request.line + ", acknowledged by " + letter_of(request.peer) + ", has no entry";
    }
  }
  return std::nullopt;
}

std::optional<std::string> AuditLedger::check(Machines& machines,
                                              const std::vector<NodeIndex>& peers,
                                              bool durable) const {
  std::map<NodeIndex, std::uint64_t> survivors;
  for (const NodeIndex peer : peers) {
    if (durable) survivors[peer] = machines[peer].store_generation();
  }
  const std::vector<node::AuditEntry> first = audit_entries_of(machines[peers.front()].store());
  for (const NodeIndex peer : peers) {
    if (audit_entries_of(machines[peer].store()) == first) continue;
    return std::string("the logs of ") + letter_of(peers.front()) + " and " + letter_of(peer) +
           " differ";
  }
  return violation(first, survivors);
}

}  // namespace simulation
