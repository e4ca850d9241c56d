#include "node/admin/operator_keys.h"

#include <algorithm>

#include "node/admin/audit.h"
#include "node/admin/peers.h"

namespace node {
namespace {

// Returns nothing after refusing the request.
std::optional<WriteConcern> allow_rotation(AdminContext& context, const AdminRequest& request) {
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (concern) return *concern;
  refuse(context, request, 400, concern.error().message);
  return std::nullopt;
}

crdt::Result<std::vector<crdt::Record>> rotations_in(const nlohmann::json& body,
                                                     gossip::Roster roster) {
  const crdt::Error malformed(
      "the body must be {\"rotations\": [signed rotations in hexadecimal]}");
  const auto list = body.find("rotations");
  if (list == body.end() || !list->is_array() || list->empty()) return malformed;
  std::vector<crdt::Record> records;
  for (const nlohmann::json& hex : *list) {
    if (!hex.is_string()) return malformed;
    const auto record = gossip::rotation_or_entry(crdt::from_hex(hex.get<std::string>()));
    if (!record || !gossip::is_rotation(*record)) return malformed;
    if (const auto fault = roster.validate(*record, gossip::Signers::kKnown))
      return crdt::Error(*fault);
    roster.insert(records.emplace_back(*record));
  }
  return records;
}

}  // namespace

void serve_operator_records(AdminContext& context, const AdminRequest& request) {
  if (refuse_unless_available(context, request) || !allow_rotation(context, request)) return;
  const auto values = [](const std::vector<crdt::Record>& records) {
    nlohmann::json list = nlohmann::json::array();
    for (const crdt::Record& record : records) list.push_back(crdt::to_hex(record.value));
    return list;
  };
  const gossip::Roster& roster = context.peer->roster();
  answer(context, request,
         {{"entries", values(roster.records({}))}, {"withdrawals", values(roster.withdrawals())}});
}

// A peer takes a rotation in any state, because it may need one to learn that its removal is void.
void serve_operator_rotation(AdminContext& context, const AdminRequest& request) {
  if (context.peer == nullptr) return refuse(context, request, 503, kReadOnlyRefusal);
  const auto concern = allow_rotation(context, request);
  if (!concern) return;
  const gossip::Roster& roster = context.peer->roster();
  const auto given = rotations_in(request.body, roster);
  if (!given) return refuse(context, request, 400, given.error().message);
  const gossip::Rotation last = gossip::read_rotation(roster.cluster(), given->back()).value();
  gossip::Roster trial = roster;
  const std::vector<crdt::Record> followed = trial.follow_rotations(*given);
  if (!std::ranges::includes(trial.operators(), last.to)) {
    return refuse(context, request, 409,
                  "another rotation has replaced these operator keys; use the keys that it made");
  }
  const bool changes = trial.operators() != roster.operators();
  for (const crdt::Record& record : followed) {
    const auto submitted = context.peer->submit(record);
    if (!submitted) return refuse(context, request, 503, submitted.error().message);
  }
  if (changes) {
    record_audit(context, request,
                 {"key.rotate", "operator", {{"generation", std::to_string(last.generation)}}});
  }
  context.answer_when_replicated(request, context.repository.head(), *concern,
                                 {{"changed", changes}});
}

OperatorKeyStatus operator_key_status(const gossip::Roster& roster, const gossip::Config& config) {
  const bool admits_nobody =
      !config.roster.empty() && roster.members().empty() && roster.unapproved().empty();
  // A removed peer gets only the short form of a rotation, which retires no key.
  const bool is_split =
      roster.keys().is_split() && !roster.removed(gossip::public_key_of(config.identity));
  OperatorKeyStatus status{{}, {}, is_split, admits_nobody || roster.keys().has_foreign_start()};
  for (const auto& [key, node] : roster.unapproved()) status.unapproved.push_back(node.member.name);
  for (const auto& [key, node] : roster.members()) {
    if (!std::ranges::contains(node.flags, gossip::RosterFlag::kVoidRemoval)) continue;
    status.void_removals.push_back(node.member.name);
  }
  return status;
}

}  // namespace node
