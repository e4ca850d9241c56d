// Idempotency markers record the requests that a document has handled, so that a retry changes
// nothing on any peer.
//
// A marker is a leaf at "h/<request id in 32 hex digits>" with the request's time as its timestamp.
// Its value is a note from the caller: the number of the request's record. The marker is in the
// same delta as the request's change, so a peer that has the change also has the marker.
//
// Each request sweeps a few markers and removes the expired ones. The sweep needs no state: it
// starts after the request's own id, and ids are hashes, so all markers are visited equally often.
// Markers of a request that several replicas handled never expire. They distinguish that request's
// duplicate writes from conflicting writes of two users.
//
// tests/crdt/types/idempotency_test.cc checks that a late retry never beats a change that saw the
// original request.
#pragma once

#include <cstddef>
#include <vector>

#include "crdt/base/request_id.h"
#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "crdt/document/leaf.h"
#include "crdt/document/marker_lifetime.h"

namespace crdt {

// Each request adds one marker and can remove eight, so the markers of a burst disappear eight
// times as fast as they arrived.
inline constexpr std::size_t kSweepEntries = 8;

// A channel typically has a few dozen changes per hour. The limit keeps a flood from slowing every
// read of its document. A retry that arrives hundreds of requests later then misses its stored
// reply, but its timestamp still stops it from beating a later change.
inline constexpr std::size_t kMarkersMax = 256;

[[nodiscard]] bool is_handled(const Document& document, const RequestId& request);

// Returns the markers of `request`, one for each known time that it was handled.
[[nodiscard]] std::vector<Leaf> markers_of(const Document& document, const RequestId& request);

// Returns the newest timestamp of any marker, or zero if there is none.
[[nodiscard]] LwwTimestamp last_handled(const Document& document);

// Adds a marker for the request of `edit`, with the timestamp edit.time(). An existing one is
// kept, because a marker that is replaced would look like a fork (crdt/document/fork.h).
void add_marker(Edit& edit, Bytes note = {});

// Examines the kSweepEntries packed markers that follow the request of `edit`, wrapping around, and
// removes those that have expired at `now`. At kMarkersMax markers, removes the oldest eighth
// instead, whatever their age. Then sweeps the unpacked markers
// (crdt/document/idempotency_marker.h) for expired ones in the same way. Returns the number
// removed.
std::size_t expire_markers(Edit& edit, LwwTimestamp now);

// Removes all packed markers that have expired at `now`. It is for idle documents, which no request
// sweeps. Returns the number of packed markers left.
std::size_t expire_all_markers(Edit& edit, LwwTimestamp now);

}  // namespace crdt
