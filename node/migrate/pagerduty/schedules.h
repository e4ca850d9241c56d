// Converts PagerDuty's two kinds of schedules: those with layers, and those of its API version 3.
#pragma once

#include "node/migrate/account.h"
#include "node/migrate/reader.h"

namespace node::migrate::pagerduty {

void add_schedules(Reader& api, Account& account);

}  // namespace node::migrate::pagerduty
