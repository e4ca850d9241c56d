// Decides whether a request may overwrite a field. A late retry never beats a later request.
//
// Slack's request timestamps are whole seconds, so "later" means in a later second. Within one
// second, the order in which a peer handles requests decides.
#pragma once

#include <chrono>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "crdt/document/edit.h"

namespace slack {

// The first whole second of `rank`'s time.
[[nodiscard]] std::chrono::seconds second_of(crdt::Rank rank);

// Whether `leaf` was asked for later than the Edit's request. A rank so far ahead of `now` that no
// clock which takes requests explains it is broken, and must not lock the field for good: it does
// not count as later.
[[nodiscard]] bool asked_later(const crdt::Leaf& leaf, const crdt::Edit& edit, crdt::WallTime now);

}  // namespace slack
