// Decides for which of an alert's policies an answer to the alert itself counts. The rules are
// those of slack/domain/incident/change/page_choice.h.
#pragma once

#include <set>
#include <string>

#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/incident/change/draft.h"

namespace slack::alerts {

struct PolicyChoice {
  std::set<std::string> policies{};  // Has "" for an alert without any. Empty if none is named.
  bool must_ask = false;             // The answer could mean any of `policies`.
};

// `name` is that of `for NAME`, or "". REQUIRES a collected record.
[[nodiscard]] PolicyChoice choose_policies(const AlertRecord& record, const Routing& routing,
                                           const Assessment& now, const Situation& situation,
                                           const std::string& actor, const std::string& name);

}  // namespace slack::alerts
