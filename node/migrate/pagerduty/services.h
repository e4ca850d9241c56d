// Converts PagerDuty's services, event orchestrations and maintenance windows.
#pragma once

#include "node/migrate/account.h"
#include "node/migrate/reader.h"

namespace node::migrate::pagerduty {

void add_services(Reader& api, Account& account);
void add_maintenance(Reader& api, Account& account);

}  // namespace node::migrate::pagerduty
