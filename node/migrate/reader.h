// Reads the objects and the paginated lists of another pager's API.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "node/migrate/field_audit.h"
#include "node/net/web_request.h"

namespace node::migrate {

// Sends a GET request for a target such as "/users?limit=100".
using Fetch = std::function<crdt::Result<HttpAnswer>(const std::string& target)>;

// After the first failure, it sends nothing more and returns empty values. Check error() at the
// end.
//
// A request with a `feature`, such as "teams", is for something that a plan or a key may lack. If
// it is refused, the result is empty and unread() has the feature.
class Reader {
 public:
  Reader(Fetch fetch, FieldAudit& audit) : fetch_(std::move(fetch)), audit_(audit) {}

  [[nodiscard]] nlohmann::json get(const std::string& target, const std::string& feature = "");
  // Returns the items under `key` of all pages.
  [[nodiscard]] nlohmann::json list(const std::string& target, std::string_view key,
                                    const std::string& feature = "");

  // Runs requests that only serve a comparison. Their failure goes to skipped(), and the import
  // goes on, unless the key itself is refused.
  void attempt(const std::function<void()>& read);

  [[nodiscard]] const std::vector<std::string>& skipped() const { return skipped_; }
  [[nodiscard]] const std::optional<crdt::Error>& error() const { return error_; }
  // The HTTP status by feature.
  [[nodiscard]] const std::map<std::string, int>& unread() const { return unread_; }

 private:
  void fail(const std::string& target, const std::string& reason);

  Fetch fetch_;
  FieldAudit& audit_;
  std::optional<crdt::Error> error_;
  std::map<std::string, int> unread_;
  std::vector<std::string> skipped_;
  bool is_key_refused_ = false;
};

// Returns `collection`, a slash and the item's "id", which cannot leave that path.
[[nodiscard]] std::string path_of(std::string_view collection, const nlohmann::json& item);

// These accept any value.
[[nodiscard]] std::optional<crdt::WallTime> instant_at(const nlohmann::json& object,
                                                       std::string_view key);
// The result is from 0 to a billion, so sums and products with units do not overflow.
[[nodiscard]] std::int64_t count_at(const nlohmann::json& object, std::string_view key,
                                    std::int64_t fallback = 0);
// Returns the id of a reference, which is the id itself or an object that has one.
[[nodiscard]] std::string id_at(const nlohmann::json& object, std::string_view key);
[[nodiscard]] bool is_disabled(const nlohmann::json& object);  // Whether "enabled" is false.
// Keeps the order of items that have the same count.
[[nodiscard]] nlohmann::json sorted_by(nlohmann::json list, std::string_view key);

}  // namespace node::migrate
