// A request that is answered from the index. It reads in slices, between other requests.
#pragma once

#include <memory>

#include "slack/features/api/call.h"
#include "slack/features/api/index/index.h"

namespace slack::api {

class IndexRead {
 public:
  virtual ~IndexRead() = default;

  // Reads one slice, which takes a few milliseconds. Returns whether the answer is complete.
  [[nodiscard]] virtual bool read(IncidentIndex& index) = 0;
  // REQUIRES that read() has returned true.
  [[nodiscard]] virtual nlohmann::json answer(const Settings& settings) = 0;
};

using IndexReadResult = ApiResult<std::unique_ptr<IndexRead>>;

// Each takes its parameters from the query.
[[nodiscard]] IndexReadResult list_incidents(const ApiRequest& call);
[[nodiscard]] IndexReadResult list_tasks(const ApiRequest& call);
[[nodiscard]] IndexReadResult compute_insights(const ApiRequest& call);

}  // namespace slack::api
