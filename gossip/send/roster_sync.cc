#include "gossip/send/roster_sync.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "gossip/roster/entry.h"
#include "gossip/roster/invitation.h"
#include "gossip/roster/token.h"

namespace gossip {
namespace {

// Returns the part of the lineage of `node` that is about unapproved nodes.
std::vector<crdt::Record> void_admission(const Roster& roster, const PublicKey& node) {
  std::vector<crdt::Record> records = roster.lineage(node);
  std::erase_if(records, [&](const crdt::Record& record) {
    const RosterEntry entry = read_entry(roster.cluster(), record).value();
    return !roster.unapproved().contains(entry.member.node_key);
  });
  return records;
}

}  // namespace

void RosterSync::load() {
  const Config& config = self_.config;
  // This drops all cursors, so that entries refused under the old keys are offered again.
  const OperatorsHash hash = hash_of(config.operators);
  if (!config.operators.empty() && repository_.cursors().set_validation_basis(view_of(hash))) {
    output_.info("the operator keys changed since the last start; rescanning all peers");
  }
  for (const char kind : {kRotationKind, kRosterKind, kInvitationKind}) {
    if (kind == kInvitationKind && crdt::injected(crdt::Bug::kInvitationsForgotten)) continue;
    const auto scanned = repository_.scan_records(
        crdt::BytesView(&kind, 1), [&](crdt::BytesView key, crdt::BytesView value) {
          roster_.insert({crdt::Bytes(key), crdt::Bytes(value)});
          return true;
        });
    if (!scanned) output_.warn("cannot read the whole roster: " + scanned.error().message);
  }
  for (const crdt::Record& entry : config.roster) {
    const auto stored = repository_.record(entry.key);
    if (stored && *stored) continue;
    if (const auto published = publish(entry); !published) {
      output_.warn("cannot use a roster entry from the membership file: " +
                   published.error().message);
    }
  }
  const RosterStatus* own = own_status();
  if (own != nullptr && config.suffix != 0 && own->member.suffix != config.suffix) {
    output_.info("using the roster's task-number suffix " + std::string(1, own->member.suffix) +
                 " instead of the configured one; to change it, run `muster peers suffix`");
  }
}

crdt::Result<void> RosterSync::publish(const crdt::Record& entry) {
  if (const auto fault = roster_.validate(entry, Signers::kAny)) return crdt::Error(*fault);
  const crdt::Change change{{}, {entry}};
  const auto outcome = repository_.apply(change);
  if (!outcome) return outcome.error();
  roster_.insert(entry);
  if (outcome->seq != 0) pushes_.push(outcome->seq, change);
  return {};
}

crdt::Result<void> RosterSync::submit(const crdt::Record& entry) {
  if (!Roster::concerns(entry)) return crdt::Error("the record is not a roster entry");
  if (const auto fault = roster_.validate(entry)) {
    refusals_.report(*fault);
    return crdt::Error(*fault);
  }
  return publish(entry);
}

bool RosterSync::publish_all(const std::vector<crdt::Record>& records) {
  return std::ranges::all_of(records, [&](const crdt::Record& record) {
    const auto published = publish(record);
    if (!published) refusals_.report(published.error().message);
    return published.has_value();
  });
}

// The peer may have joined through a sponsor that failed before it could replicate the entry.
bool RosterSync::admit(const PublicKey& key, const std::vector<crdt::Record>& lineage,
                       crdt::WallTime wall) {
  if (lineage.empty() || !std::ranges::all_of(lineage, Roster::concerns)) return false;
  const bool is_known = roster_.find(key) != nullptr;
  Roster trial = roster_;
  std::vector<crdt::Record> accepted = trial.follow_rotations(lineage);
  // One end counts as removed, and a rotation may have made that removal void.
  if (is_known) {
    return !accepted.empty() && !trial.removed(key) && !trial.removed(self_.key) &&
           publish_all(accepted);
  }
  for (const crdt::Record& record : lineage) {
    if (is_rotation(record) || trial.validate(record, Signers::kKnown)) continue;
    trial.insert(record);
    if (!trial.validate(record)) accepted.push_back(record);
  }
  if (trial.unapproved().contains(key)) {
    if (!roster_.unapproved().contains(key) && roster_.unapproved().size() < kUnapprovedMax) {
      publish_all(void_admission(trial, key));
    }
    return false;
  }
  const RosterStatus* status = trial.find(key);
  if (status == nullptr || !trial.admission_valid(key, wall) || !publish_all(accepted))
    return false;
  output_.info("added " + status->member.name + " to the roster: it joined through another peer");
  return true;
}

std::optional<crdt::Change> RosterSync::strip_invalid(const std::string& sender,
                                                      const crdt::Change& change) {
  bool any_invalid = false;
  for (const crdt::Record& record : change.records) {
    if (const auto fault = roster_.validate(record, Signers::kAny)) {
      refusals_.report(*fault + "; " + sender + " forwarded it");
      any_invalid = true;
    }
  }
  if (!any_invalid) return std::nullopt;
  crdt::Change valid = change;
  std::erase_if(valid.records, [&](const crdt::Record& record) {
    return roster_.validate(record, Signers::kAny).has_value();
  });
  return valid;
}

void RosterSync::on_stored(const crdt::Change& change) {
  for (const crdt::Record& record : change.records) {
    if (Roster::concerns(record)) roster_.insert(record);
  }
}

bool RosterSync::awaits_activation() const {
  const RosterStatus* own = own_status();
  if (own == nullptr || !repository_.recovery().catching_up().empty()) return false;
  return own->member.state == RosterState::kJoining ||
         (crdt::injected(crdt::Bug::kDrainUndone) && own->member.state != RosterState::kActive);
}

void RosterSync::update_own_entry(crdt::Instant now, bool activate) {
  const Config& config = self_.config;
  const RosterStatus* own = own_status();
  if (own == nullptr || own->member.state == RosterState::kRemoved) return;
  const bool moved = !config.address.empty() && config.address != own->member.address &&
                     now >= correct_address_at_;
  if (!activate && !moved) return;
  Member next = roster_.successor(self_.key);
  if (next.version > kSelfVersionMax) return;  // Only an operator may sign higher versions.
  if (activate) next.state = RosterState::kActive;
  if (moved) {
    next.address = config.address;
    if (address_pause_.delay() > kAddressPauseMin) {
      output_.warn("reset this peer's address in the roster to " + config.address + " from " +
                   own->member.address + "; check whether a copy of this peer is running there");
    }
    correct_address_at_ = now + address_pause_.next();
  }
  const RosterEntry entry = sign_as_self(config.cluster, next, config.identity);
  if (const auto published = publish(to_record(config.cluster, entry)); !published) {
    output_.warn("cannot update this peer's roster entry: " + published.error().message);
  }
}

}  // namespace gossip
