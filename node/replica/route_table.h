// Finds the feature whose manifest claims a Slack request.
#pragma once

#include <map>
#include <string_view>

#include "node/replica/feature_host.h"

namespace node {

class RouteTable {
 public:
  // REQUIRES that no two manifests list the same command, action prefix or event.
  explicit RouteTable(const FeatureHosts& hosts);

  // Returns nullptr if no feature claims the request.
  [[nodiscard]] FeatureHost* find(const slack::Request& request) const;
  void overhear(const slack::Arrival& arrival) const {
    if (interceptor_ != nullptr) interceptor_->overhear(arrival);
  }

 private:
  using Routes = std::map<std::string_view, FeatureHost*>;

  Routes commands_;
  Routes action_prefixes_;
  Routes events_;
  FeatureHost* interceptor_ = nullptr;
};

}  // namespace node
