// Adds facts to the totals of a read model, and turns totals into a table.
#pragma once

#include <cstddef>
#include <string_view>

#include "crdt/monoid/compose.h"
#include "crdt/monoid/distinct.h"
#include "crdt/monoid/histogram.h"
#include "crdt/monoid/numbers.h"
#include "slack/domain/incident/fold/definition.h"
#include "slack/domain/incident/fold/facts.h"
#include "slack/domain/incident/fold/table.h"

namespace slack::incident {

// Bounds the memory of a query and the size of its response.
inline constexpr std::size_t kGroupsMax = 10'000;
inline constexpr std::string_view kOtherGroups = "(other)";

// An aggregate uses one of the parts.
using Cell = crdt::Product<crdt::Count, crdt::Sum, crdt::Min, crdt::Max, crdt::Mean, crdt::Distinct,
                           crdt::Histogram>;
// A key is the group's values, each followed by a zero byte.
using Totals = crdt::GroupBy<crdt::Columns<Cell>, kGroupsMax>;

// Does nothing unless the model selects the fact.
void add_fact(const Model& model, const Fact& fact, Totals& totals);

[[nodiscard]] Table to_table(const Model& model, const Totals& totals);

}  // namespace slack::incident
