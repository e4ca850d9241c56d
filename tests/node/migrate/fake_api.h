// The APIs of PagerDuty, Opsgenie and Grafana OnCall, as their manuals describe them.
#pragma once

#include <climits>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "node/migrate/migration.h"
#include "tests/node/migrate/vendor_rules.h"
#include "tests/support/loopback_server.h"

namespace tests::migrate {

using nlohmann::json;
using Query = std::map<std::string, std::string>;

inline constexpr const char* kApiKey = "0123-secret-key";

class FakeApi {
 public:
  explicit FakeApi(const std::string& word);
  // It has the users U0 to U5, whose addresses are u0@example.com and so on.
  explicit FakeApi(const Plan& plan);

  void add_user(const std::string& id, const std::string& email);
  void add_schedule(const std::string& id, const Plan& plan);
  // Adds to `lists` and `objects`, from a JSON object whose keys are paths.
  void load(const std::string& text);

  [[nodiscard]] node::HttpAnswer answer(const std::string& target,
                                        const std::string& authorization);
  // Without a socket. `from` is an RFC 3339 time.
  [[nodiscard]] crdt::Result<node::migrate::Migration> migrate(const std::string& from, int days);
  [[nodiscard]] node::migrate::Fetch fetch();
  // Starts a server on loopback, and returns its URL.
  [[nodiscard]] std::string listen();

  const node::migrate::Product& product;
  std::map<std::string, json> lists;  // By path. Those that are missing are empty.
  std::map<std::string, json> objects;
  // A list or an object that depends on the query. Null means HTTP 400.
  std::map<std::string, std::function<json(const Query&)>> computed;
  std::map<std::string, int> statuses;  // Refusals, by path.
  int requests = 0;
  int key_expires_after = INT_MAX;          // Requests.
  int limited_request = 0;                  // This one gets a 429.
  absl::Duration step = absl::Minutes(30);  // Of rendered shifts.

 private:
  [[nodiscard]] json page_of(const std::string& path, const Query& query, json items) const;
  [[nodiscard]] json trimmed(const std::string& path, const Query& query, json items) const;
  [[nodiscard]] node::HttpAnswer refusal(int status, const std::string& message) const;

  std::optional<LoopbackServer> server_;
};

[[nodiscard]] absl::Time parse_time(const std::string& text);

}  // namespace tests::migrate
