// Sends requests to the tracker, and follows its redirects.
#pragma once

#include <functional>

#include "slack/features/tickets/exchange.h"
#include "slack/runtime/feature/context.h"

namespace slack::tickets {

inline constexpr int kTrackerRedirectsMax = 5;

using OnTrackerAnswer = std::function<void(const TrackerAnswer&)>;

// Repeats the request wherever the tracker redirects it within its own origin. kTrackerTimeout
// covers all of that. REQUIRES a `request` that belongs to the connection's tracker.
void ask_tracker(FeatureContext& context, const Connection& connection,
                 const RequestTemplate& request, const Values& values, OnTrackerAnswer on_answer);

// Sets Connection::site, which links need. `on_answer` is called at once if that takes no request.
// REQUIRES that `connection` lives until then.
void find_site(FeatureContext& context, Connection& connection, OnTrackerAnswer on_answer);

}  // namespace slack::tickets
