// Where an escalation stands: the state of its latest page. docs/design/paging.md has a table of
// the states and their transitions, and decision.h has what each one calls for.
#pragma once

#include <variant>
#include <vector>

#include "slack/domain/alert/model/record.h"

namespace slack::alerts {

// A page that this peer has, or whose outcome the record has.
struct KnownPage {
  const PageEntry& entry;
  const Progress& page;
};

struct NotStarted {};
// The record names a page that has not reached this peer.
struct Missing {
  const PageEntry& entry;
};
// It has further steps.
struct Running : KnownPage {};
// Maintenance has held it.
struct Held : KnownPage {};
// Its last step has ended.
struct RanOut : KnownPage {};
// A flap, a closure or a move has stopped it before its last step ended.
struct Interrupted : KnownPage {};

using Position = std::variant<NotStarted, Missing, Running, Held, RanOut, Interrupted>;

using PageEntries = std::vector<const PageEntry*>;

// Returns the latest of the policy's own pages, or of the fallback's, or nullptr.
[[nodiscard]] const PageEntry* latest_page(const PageEntries& pages, bool is_fallback);

// `entry` may be null in these four.
[[nodiscard]] Position position_of(const PageEntry* entry);
[[nodiscard]] const Progress* progress_in(const PageEntry* entry);
// Whether it has further steps in the incident that shows the alert.
[[nodiscard]] bool escalates(const PageEntry* entry);
[[nodiscard]] bool has_run_out(const PageEntry* entry);

// Whether it can still be answered, but its further steps belong in another incident.
[[nodiscard]] bool is_left_behind(const PageEntry& entry);
// Whether it can still be answered, and is not left behind.
[[nodiscard]] bool goes_on(const PageEntry& entry);
// Whether it is quiet and has reached someone, even if they have left since.
[[nodiscard]] bool has_told_anyone(const PageEntry& entry);

}  // namespace slack::alerts
