// Turns differences in a person's duties into notices.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/references.h"
#include "slack/features/paging/notices/duty_record.h"
#include "slack/features/paging/send/outboxes.h"

namespace slack::paging {

inline constexpr std::chrono::days kUncoveredNoticeAhead{5};

// Returns the managers or members of the entry's team, or the operators if it has none.
[[nodiscard]] std::set<std::string> people_answering_for(OnCallSetup& setup, const EntryId& entry);

// Returns nothing if there are no changes. Their `other` is not set yet.
[[nodiscard]] std::optional<DutyNews> duty_news(OnCallSetup& setup, const std::string& user,
                                                std::vector<DutyChange> changes);

// It may be repeated.
void tell_duty_news(FeatureContext& context, Outboxes& outboxes, const std::string& user,
                    const DutyNews& news);

}  // namespace slack::paging
