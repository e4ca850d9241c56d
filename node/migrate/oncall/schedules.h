// Converts Grafana OnCall's schedules, with their overrides and swaps.
#pragma once

#include "node/migrate/account.h"
#include "node/migrate/reader.h"

namespace node::migrate::oncall {

void add_schedules(Reader& api, Account& account);

}  // namespace node::migrate::oncall
