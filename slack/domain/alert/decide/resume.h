// Carries an escalation's position from one page to the next: its step, and whom it has tried.
#pragma once

#include "slack/domain/alert/decide/alert_case.h"

namespace slack::alerts {

// The next page owes these people nothing, and does not go back to them.
void remember_tried(const Progress& page, PageNeed& need);

// Continues the step at which a flap, a closure or a move has interrupted the page. Does nothing
// after a long pause.
void resume_step(const Progress& page, const Reach& reach, crdt::WallTime now, PageNeed& need);

// Does that for the last page of an earlier firing, unless someone has answered it.
void resume_earlier_firing(const AlertCase& alert, PageNeed& need);

// For a page that has run out. Returns false if it has tried everyone who is responsible now.
[[nodiscard]] bool go_to_untried_step(const Progress& page, const Surroundings& around,
                                      PageNeed& need);

}  // namespace slack::alerts
