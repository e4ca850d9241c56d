// What each Position of an escalation calls for.
#pragma once

#include <optional>

#include "slack/domain/alert/decide/alert_case.h"
#include "slack/domain/alert/decide/position.h"

namespace slack::alerts {

// The policy's own pages, or those of its fallback.
struct ChainPart {
  PageNeed next;              // What its next page starts from.
  bool repeats = true;        // A page that has run out is followed by another after a pause.
  bool has_own_page = false;  // See Chain.
};

struct Ruling {
  Attention attention = Attention::kUnattended;  // If so, the alert goes on to the fallback.
  std::optional<crdt::WallTime> until{};         // These two are for kMuted.
  std::optional<Silence> silence{};

  const PageEntry* kept = nullptr;
  bool keeps_moved_pages = false;  // Those that are left behind still have messages to send.
  std::optional<PageNeed> start{};
};

// Of `alert`, it changes only the time at which the result ends.
[[nodiscard]] Ruling decide(const Position& position, const ChainPart& part, AlertCase& alert);

// Starts the page, or waits until it is due. It starts even if it can reach nobody, because it
// records why.
[[nodiscard]] Ruling start_when_due(PageNeed need, const ChainPart& part, AlertCase& alert);

// Returns when another round follows the page, if it has run out. `entry` may be null.
[[nodiscard]] std::optional<crdt::WallTime> repeat_time(const AlertCase& alert,
                                                        const PageEntry* entry);

}  // namespace slack::alerts
