#include "crdt/repository/scrub.h"

#include "crdt/repository/components/repository_state.h"

namespace crdt {

bool Scrub::step(std::size_t rows_max, const DigestItemVisitor& visit) {
  return state_.scrubber.step(*state_.txn, rows_max, visit);
}

void Scrub::restart() { state_.scrubber.restart(); }

bool Scrub::due() const { return state_.scrubber.due(); }

bool Scrub::counted() const { return state_.digest.counted() && !due(); }

const DigestParts& Scrub::digest_parts() const { return state_.digest.parts(); }

std::optional<WallTime> Scrub::oldest_record() const { return state_.expiry.oldest(); }

std::uint64_t Scrub::purged_records() const { return state_.expiry.purged(); }

}  // namespace crdt
