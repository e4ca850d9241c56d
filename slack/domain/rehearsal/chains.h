// Finds the chains that services page, and each set of people that a chain has in the next weeks.
#pragma once

#include "slack/domain/oncall/setup.h"
#include "slack/domain/rehearsal/copy.h"
#include "slack/runtime/work/steps.h"

namespace slack::rehearsal {

// The steps fill in all of `copy` but its peers. Both arguments must outlive them.
void add_chain_steps(work::Steps& steps, oncall::OnCallSetup& setup, Copy& copy);

}  // namespace slack::rehearsal
