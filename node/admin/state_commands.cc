#include "node/admin/state_commands.h"

#include <algorithm>
#include <tuple>

#include "crdt/base/injected_bugs.h"
#include "node/admin/config_key.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace node {
namespace {

struct StateCommand {
  bool drains = false;
  std::uint64_t version = 0;  // Of its roster entry.

  static auto fields(auto& self) { return std::tie(self.drains, self.version); }
};

bool is_active_or_drained(const gossip::Member& member) {
  return member.state == gossip::RosterState::kActive ||
         member.state == gossip::RosterState::kDraining;
}

}  // namespace

void note_state_command(AdminContext& context, const AdminRequest& request,
                        const gossip::Member& before, const gossip::Member& after) {
  // An approval keeps the version, and a new suffix keeps the state.
  if (after.version <= before.version || after.suffix != before.suffix ||
      !is_active_or_drained(after) || !why_unwritable(context).empty() ||
      crdt::injected(crdt::Bug::kUnchangedCommandDropped))
    return;
  const std::string key = slack::documents::kPeerStates.key();
  const auto document = context.repository.document(key);
  if (!document) return;
  crdt::Edit edit = admin_edit(context, request, "", key, **document);
  edit.write(
      to_hex(after.node_key),
      slack::pack(StateCommand{after.state == gossip::RosterState::kDraining, after.version}));
  std::ignore = context.apply({{{key, edit.finish()}}, {}});
}

crdt::Change settle_own_state(crdt::Repository& repository, gossip::Peer& peer,
                              const gossip::Config& config) {
  const gossip::RosterStatus* self = peer.self();
  if (self == nullptr || !is_active_or_drained(self->member)) return {};
  const std::string key = slack::documents::kPeerStates.key();
  const auto document = repository.document(key);
  if (!document || (*document)->empty()) return {};
  const std::string path = to_hex(self->member.node_key);
  const auto has_arrived = [&](const crdt::Leaf& leaf) {
    return slack::unpack<StateCommand>(leaf.value).version <= self->member.version;
  };
  const crdt::Document::Siblings commands = (*document)->at(path);
  if (commands.size() < 2 || !std::ranges::all_of(commands, has_arrived)) return {};
  const crdt::Leaf latest = *(*document)->winner(path);
  crdt::Edit edit(*document, repository.epoch(), latest.origin, latest.timestamp,
                  repository.previous_version(key));
  edit.write_with_timestamp(path, latest.value, latest.timestamp, latest.origin);
  crdt::Change change{{{key, edit.finish()}}, {}};
  gossip::Member next = peer.roster().successor(self->member.node_key);
  next.state = slack::unpack<StateCommand>(latest.value).drains ? gossip::RosterState::kDraining
                                                                : gossip::RosterState::kActive;
  if (next.version <= gossip::kSelfVersionMax &&
      !peer.submit(to_record(config.cluster, sign_as_self(config.cluster, next, config.identity))))
    return {};
  return change;
}

}  // namespace node
