#include "node/admin/peers.h"

#include <algorithm>
#include <map>
#include <utility>

#include "gossip/roster/join.h"
#include "gossip/roster/suffixes.h"
#include "gossip/roster/token.h"
#include "node/admin/audit.h"
#include "node/admin/old_copy.h"
#include "node/admin/removal.h"
#include "node/admin/state_commands.h"
#include "node/findings/cluster.h"
#include "slack/base/text/calendar.h"

namespace node {
namespace {

using gossip::RosterState;
using nlohmann::json;

constexpr const char* kNoOperator =
    "this cluster has no operator key, so its members are fixed by the configuration files; "
    "`muster init --operator-dir` creates a cluster that peers can join";

// `link` is null for this peer and for removed peers.
void add_link(json& row, const gossip::PeerStatus* link) {
  row["link"] = link ? json(link->state) : json();
  row["lag"] = link ? json(link->lag) : json();
}

json row_of(const gossip::RosterStatus& roster_status, const gossip::PeerStatus* link, bool self) {
  const gossip::Member& member = roster_status.member;
  json row{{"name", member.name},
           {"key", to_hex(member.node_key)},
           {"signing_key", to_hex(member.signing_key)},
           {"address", member.address},
           {"letter", std::string(1, member.suffix)},
           {"state", gossip::name_of(member.state)},
           {"version", member.version},
           {"signed_by", roster_status.signed_by},
           {"flags", json::array()},
           {"flag_codes", json::array()},
           {"self", self}};
  for (const gossip::RosterFlag flag : roster_status.flags) {
    row["flags"].push_back(gossip::describe(flag, member));
    row["flag_codes"].push_back(gossip::code_of(flag));
  }
  add_link(row, link);
  return row;
}

// A peer that is in the configuration but not in the roster.
json row_of(const gossip::PeerStatus& peer) {
  json row{{"name", peer.name},
           {"key", to_hex(peer.public_key)},
           {"address", peer.address},
           {"state", "configured"},
           {"self", false}};
  add_link(row, &peer);
  return row;
}

// This peer's row if it is not in the roster.
json own_row(const ReplicaConfig& config) {
  json row{{"name", config.name},
           {"key", to_hex(gossip::public_key_of(config.gossip.identity))},
           {"address", config.gossip.address},
           {"letter", std::string(1, config.suffix)},
           {"state", "configured"},
           {"self", true}};
  add_link(row, nullptr);
  return row;
}

json rows_of(const gossip::Peer& peer, const ReplicaConfig& config) {
  std::map<gossip::PublicKey, gossip::PeerStatus> links;
  for (gossip::PeerStatus& status : peer.status()) links[status.public_key] = std::move(status);
  json rows = json::array();
  if (peer.self() == nullptr) rows.push_back(own_row(config));
  for (const auto& [key, roster_status] : peer.roster().members()) {
    const auto link = links.find(key);
    rows.push_back(row_of(roster_status, link == links.end() ? nullptr : &link->second,
                          &roster_status == peer.self()));
    if (link != links.end()) links.erase(link);
  }
  for (const auto& [key, roster_status] : peer.roster().unapproved()) {
    rows.push_back(row_of(roster_status, nullptr, &roster_status == peer.self()));
    rows.back()["state"] = "unapproved";
    links.erase(key);
  }
  for (const auto& [key, status] : links) rows.push_back(row_of(status));
  std::stable_sort(rows.begin(), rows.end(), [](const json& a, const json& b) {
    return a["name"].get_ref<const std::string&>() < b["name"].get_ref<const std::string&>();
  });
  return rows;
}

json health_by_key(const ClusterHealth& health) {
  json all = json::object();
  for (const PeerHealth& peer : health.peers) all[peer.key] = peer_health_json(health, peer);
  return all;
}

// Lists this peer first, because the caller is known to reach it.
json sponsors_of(const gossip::Peer& peer) {
  json sponsors = json::array();
  const auto add = [&](const gossip::RosterStatus& roster_status) {
    if (roster_status.member.state != RosterState::kActive) return;
    if (sponsors.size() == gossip::kSponsorsMax) return;
    sponsors.push_back({{"address", roster_status.member.address},
                        {"key", to_hex(roster_status.member.node_key)}});
  };
  if (peer.self() != nullptr) add(*peer.self());
  for (const auto& [key, roster_status] : peer.roster().members()) {
    if (&roster_status != peer.self()) add(roster_status);
  }
  return sponsors;
}

json invitations_of(const gossip::Roster& roster, crdt::WallTime now) {
  json invitations = json::array();
  for (const gossip::Permit& permit : roster.outstanding(now)) {
    const auto left = std::chrono::ceil<std::chrono::seconds>(permit.expires - now);
    invitations.push_back({{"token", crdt::to_hex(gossip::view_of(permit.id))},
                           {"letter", std::string(1, permit.suffix)},
                           {"expires_in_s", left.count()}});
  }
  return invitations;
}

bool refuse_without_roster(AdminContext& context, const AdminRequest& request) {
  if (context.peer == nullptr) {
    refuse(context, request, 503, kReadOnlyRefusal);
    return true;
  }
  if (context.peer->roster().operators().empty()) {
    refuse(context, request, 400, kNoOperator);
    return true;
  }
  return false;
}

// Whether the entry may be what makes this peer available: one about itself, or the removal of a
// peer for which its old copy waits.
bool may_end_wait(const AdminContext& context, const gossip::RosterEntry& entry) {
  if (entry.member.state == RosterState::kRemoved && context.has_old_copy) return true;
  const gossip::RosterStatus* self = context.peer->self();
  return self != nullptr && self->member.node_key == entry.member.node_key;
}

slack::AuditEvent roster_audit_event(const gossip::Roster& roster, const gossip::Member& member) {
  const gossip::RosterStatus* before = roster.find(member.node_key);
  std::string_view action = "peer.update";
  if (before == nullptr || before->member.state != member.state) {
    if (member.state == RosterState::kActive) action = "peer.activate";
    if (member.state == RosterState::kDraining) action = "peer.drain";
    if (member.state == RosterState::kRemoved) action = "peer.remove";
  }
  if (member.state != RosterState::kRemoved && (roster.unapproved().contains(member.node_key) ||
                                                (before != nullptr && before->member == member &&
                                                 !roster.void_removals(member.node_key).empty()))) {
    action = "peer.approve";
  }
  return {action,
          member.name,
          {{"key", gossip::short_key(member.node_key)}, {"address", member.address}}};
}

// Stores a roster record, and its audit entry unless the record is already stored. The entry goes
// first, because the other peers stop listening to a peer that has announced its own removal.
crdt::Result<void> submit_audited(AdminContext& context, const AdminRequest& request,
                                  const crdt::Record& record, const slack::AuditEvent& event) {
  const auto stored = context.repository.record(record.key);
  const bool valid = gossip::Roster::concerns(record) && !context.peer->roster().validate(record);
  if (valid && !(stored && *stored)) record_audit(context, request, event);
  return context.peer->submit(record);
}

}  // namespace

bool refuse_unless_available(AdminContext& context, const AdminRequest& request) {
  if (refuse_without_roster(context, request) || refuse_with_old_copy(context, request))
    return true;
  if (context.unavailable.empty()) return false;
  refuse(context, request, 503, context.unavailable);
  return true;
}

void serve_peers(AdminContext& context, const AdminRequest& request) {
  if (context.peer == nullptr) return refuse(context, request, 503, kReadOnlyRefusal);
  const gossip::Peer& peer = *context.peer;
  json operators = json::array();
  for (const auto& key : peer.roster().operators()) operators.push_back(to_hex(key));
  json first_operators = json::array();
  for (const auto& key : peer.roster().keys().first()) first_operators.push_back(to_hex(key));
  answer(context, request,
         {{"name", context.config.name},
          {"cluster", peer.roster().cluster()},
          {"operators", std::move(operators)},
          {"first_operators", std::move(first_operators)},
          {"health",
           request.query.at("health") == "true" ? health_by_key(context.cluster_health()) : json()},
          {"refused", peer.last_refusals()},
          {"waiting", peer.roster().waiting()},
          {"free_letter", std::string(1, free_suffix(peer.roster(), context.now.wall))},
          {"invitations", invitations_of(peer.roster(), context.now.wall)},
          {"peers", rows_of(peer, context.config)}});
}

void serve_peer_entries(AdminContext& context, const AdminRequest& request) {
  if (context.peer == nullptr) return refuse(context, request, 503, kReadOnlyRefusal);
  const auto key = gossip::public_key_from_hex(request.rest);
  json entries = json::array();
  if (key) {
    for (const crdt::Record& record : context.peer->roster().lineage(*key)) {
      entries.push_back(crdt::to_hex(record.value));
    }
  }
  if (entries.empty()) {
    return refuse(context, request, 404, "no member has this key; GET /peers lists them");
  }
  for (const crdt::Record& record : context.peer->roster().rotations()) {
    entries.push_back(crdt::to_hex(record.value));
  }
  answer(context, request, {{"entries", std::move(entries)}});
}

void serve_peers_entry(AdminContext& context, const AdminRequest& request) {
  if (refuse_without_roster(context, request)) return;
  const auto record = gossip::to_record(crdt::from_hex(text_in(request.body, "entry")));
  if (!record) return refuse(context, request, 400, record.error().message);
  const auto entry = gossip::read_entry(context.peer->roster().cluster(), *record);
  if (!(entry && may_end_wait(context, *entry)) && refuse_unless_available(context, request))
    return;
  const gossip::RosterStatus* known =
      entry ? context.peer->roster().find(entry->member.node_key) : nullptr;
  const auto before = known == nullptr ? std::nullopt : std::optional(known->member);
  // Submitting an unreadable entry fails, and notes the refusal for GET /peers.
  const auto submitted =
      entry ? submit_audited(context, request, *record,
                             roster_audit_event(context.peer->roster(), entry->member))
            : context.peer->submit(*record);
  if (!submitted || !entry) {
    return refuse(context, request, 400,
                  submitted ? entry.error().message : submitted.error().message);
  }
  const gossip::RosterStatus* roster_status = context.peer->roster().find(entry->member.node_key);
  const bool counts = roster_status && roster_status->member == entry->member;
  answer(context, request,
         {{"state", roster_status ? gossip::name_of(roster_status->member.state) : "unknown"},
          {"counts", counts}});
  if (counts && before) note_state_command(context, request, *before, entry->member);
}

void serve_peers_remove(AdminContext& context, const AdminRequest& request) {
  if (refuse_unless_available(context, request)) return;
  const gossip::Roster& roster = context.peer->roster();
  const auto timeout = parse_timeout(request.query, PendingRemoval::kTimeout);
  if (!timeout) return refuse(context, request, 400, timeout.error().message);
  const auto record = gossip::to_record(crdt::from_hex(text_in(request.body, "entry")));
  if (!record) return refuse(context, request, 400, record.error().message);
  if (const auto fault = roster.validate(*record)) return refuse(context, request, 400, *fault);
  const gossip::Member member = gossip::read_entry(roster.cluster(), *record).value().member;
  if (member.state != RosterState::kRemoved) {
    return refuse(context, request, 400,
                  "the entry does not remove a peer; submit it to /peers/entries");
  }
  if (roster.removed(member.node_key)) {
    return answer(context, request, {{"state", "removed"}, {"counts", true}});
  }
  context.removal.start(context, request,
                        {member, *record, roster_audit_event(roster, member), *timeout});
}

void serve_peers_invite(AdminContext& context, const AdminRequest& request) {
  if (refuse_unless_available(context, request)) return;
  gossip::Peer& peer = *context.peer;
  const auto permit = gossip::decode_permit(crdt::from_hex(text_in(request.body, "permit")));
  if (!permit) {
    return refuse(context, request, 400,
                  "the body must be {\"permit\": a signed permit in hexadecimal}");
  }
  if (!context.config.gossip.cluster_secret) {
    return refuse(context, request, 400, "this peer has no cluster secret; try another peer");
  }
  json sponsors = sponsors_of(peer);
  if (sponsors.empty()) {
    return refuse(context, request, 400,
                  "no active member can admit a new peer; activate one first");
  }
  if (const auto owner = suffix_owner(peer.roster(), permit->suffix, context.now.wall)) {
    return refuse(context, request, 409,
                  "the letter " + std::string(1, permit->suffix) + " belongs to " + *owner +
                      "; choose another letter, or omit it");
  }
  const auto submitted =
      submit_audited(context, request, to_record(peer.roster().cluster(), *permit),
                     {"peer.invite",
                      crdt::to_hex(gossip::view_of(permit->id)),
                      {{"letter", std::string(1, permit->suffix)},
                       {"expires", slack::timestamp_text(permit->expires)}}});
  if (!submitted) return refuse(context, request, 400, submitted.error().message);
  const auto key = gossip::joining_key(*context.config.gossip.cluster_secret, permit->id);
  answer(context, request,
         {{"key", crdt::to_hex(gossip::view_of(key.bytes))}, {"sponsors", std::move(sponsors)}});
}

void serve_peers_withdraw(AdminContext& context, const AdminRequest& request) {
  if (refuse_unless_available(context, request)) return;
  const auto record =
      gossip::invitation_record(crdt::from_hex(text_in(request.body, "withdrawal")));
  if (!record) return refuse(context, request, 400, record.error().message);
  const gossip::Roster& roster = context.peer->roster();
  const auto invitation = gossip::read_invitation(roster.cluster(), *record);
  const auto* withdrawal = invitation ? std::get_if<gossip::Withdrawal>(&*invitation) : nullptr;
  if (withdrawal == nullptr) {
    return refuse(context, request, 400,
                  invitation ? "\"withdrawal\" holds an invitation, not a withdrawal"
                             : "the withdrawal was refused: " + invitation.error().message);
  }
  const auto submitted = submit_audited(
      context, request, *record, {"peer.withdraw", crdt::to_hex(gossip::view_of(withdrawal->id))});
  if (!submitted) return refuse(context, request, 400, submitted.error().message);
  json used_by = json::array();
  for (const auto& entry : roster.joined_with(withdrawal->id)) used_by.push_back(entry.member.name);
  answer(context, request, {{"used_by", std::move(used_by)}});
}

}  // namespace node
