// The two forms in which changes to a document travel between peers.
//
// A Delta covers an *interval* of a document's history: the dots in (after, advance]. One event, a
// batch of events and the result of merging a fragment are all intervals, so one type serves them
// all. A dot in the interval that is not in `written` has been removed. For one event, `after`
// holds only the entries that changed since the writer's previous event in the document, and
// causality implies the others.
//
// A Fragment answers a request. It brings any document that covers `requester` up to `version`. A
// dot that `version` covers and that is in neither `fresh` nor `kept` has been removed.
//
// All lists are sorted by dot and have no duplicates. Applying deltas is associative, idempotent,
// and commutative if both orders are applicable (tests/crdt/document/schedule_law_test.cc). See the
// "causal delta-merging condition" in Almeida, Shoker and Baquero (2018), section 6.
#pragma once

#include <vector>

#include "crdt/document/dot.h"
#include "crdt/document/leaf.h"
#include "crdt/document/version_vector.h"

namespace crdt {

struct Delta {
  // The version that the interval starts from. It is exact for every replica in `advance`, where an
  // absent entry means 0.
  VersionVector after;
  VersionVector advance;      // The new counters of the replicas that have dots in the interval.
  std::vector<Leaf> written;  // The leaves that were written in the interval and outlive it.
  std::vector<Dot> killed;    // The older dots that were replaced or removed in the interval.

  bool operator==(const Delta&) const = default;
};

struct Fragment {
  VersionVector requester;  // The version that the requester had.
  VersionVector version;    // The sender's whole version.
  std::vector<Leaf> fresh;  // The sender's live leaves that `requester` does not cover.
  std::vector<Dot> kept;    // The sender's live dots that `requester` covers.

  bool operator==(const Fragment&) const = default;
};

}  // namespace crdt
