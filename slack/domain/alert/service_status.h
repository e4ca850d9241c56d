// The document service-status/<name>: what a service's senders have last delivered.
#pragma once

#include <string>
#include <string_view>
#include <tuple>

#include "crdt/base/instant.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {

inline constexpr std::string_view kLatestDeliveryPath = "delivery";
inline constexpr std::string_view kUnreadableBodyPath = "unreadable";

struct LatestDelivery {
  crdt::WallTime at;
  std::string token;
  std::string error;  // Empty if it was accepted.

  static auto fields(auto& self) { return std::tie(self.at, self.token, self.error); }
};

// The latest body of a service that could not be read.
struct UnreadableBody {
  crdt::WallTime at;
  std::string error;
  std::string sample;
  bool may_be_private = false;
  std::string alert{};  // The id of the alert that it raised. Releases up to 0.5.0 do not set it.

  static auto fields(auto& self) {
    return std::tie(self.at, self.error, self.sample, self.may_be_private, self.alert);
  }
};

// `service` is the first name that it had.
[[nodiscard]] inline std::string status_key_of(const std::string& service) {
  return documents::kServiceStatus.key(service);
}

}  // namespace slack::alerts
