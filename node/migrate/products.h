// The pagers whose accounts can be imported.
#pragma once

#include <array>
#include <string_view>

#include "node/migrate/account.h"
#include "node/migrate/reader.h"

namespace node::migrate {

void import_grafana_oncall(Reader& api, Account& account);
void import_opsgenie(Reader& api, Account& account);
void import_pagerduty(Reader& api, Account& account);

struct Product {
  std::string_view word;  // On the command line.
  std::string_view name;
  std::string_view scheme;   // What precedes the key in the Authorization header.
  std::string_view accept;   // The Accept header.
  std::string_view version;  // A path that users may include in the URL.
  void (*import)(Reader&, Account&);
};

inline constexpr std::array<Product, 3> kProducts{{
    {"oncall", "Grafana OnCall", "", "application/json", "/api/v1", import_grafana_oncall},
    {"opsgenie", "Opsgenie", "GenieKey ", "application/json", "/v2", import_opsgenie},
    {"pagerduty", "PagerDuty", "Token token=", "application/vnd.pagerduty+json;version=2", "",
     import_pagerduty},
}};

}  // namespace node::migrate
