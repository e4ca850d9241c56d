// The routes with which people ask for swaps and accept them.
#pragma once

#include "slack/domain/oncall/swaps.h"
#include "slack/features/paging/front/request.h"

namespace slack::paging {

[[nodiscard]] nlohmann::json swaps_json(const Swaps& swaps);

[[nodiscard]] RouteResponse post_swap(const OnCallRequest& call);
[[nodiscard]] RouteResponse accept_swap(const OnCallRequest& call);
[[nodiscard]] RouteResponse withdraw_swap(const OnCallRequest& call);

}  // namespace slack::paging
