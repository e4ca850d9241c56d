// A response that reads the whole on-call setup, in steps. A change that arrives between two steps
// shows only in the later ones.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>

#include "slack/features/paging/front/request.h"
#include "slack/runtime/feature/long_work.h"
#include "slack/runtime/work/steps.h"

namespace slack::paging {

struct SetupReport {
  explicit SetupReport(const OnCallRequest& call) : context(call.context), caller(call.caller) {}
  SetupReport(const SetupReport&) = delete;
  SetupReport& operator=(const SetupReport&) = delete;
  virtual ~SetupReport() = default;

  [[nodiscard]] virtual RouteResponse response() { return json_response(body); }

  // Runs the steps, and then responds.
  static void send(const std::shared_ptr<SetupReport>& report, const LongKind& kind,
                   const Respond& respond) {
    in_parts(report->context, kind, respond,
             [report](Budget& budget) -> std::optional<RouteResponse> {
               const auto& read = report->setup.reader().keys_read();
               for (std::size_t before = read.size();
                    const std::size_t weight = report->steps.run_next(); before = read.size()) {
                 if (!budget.spend((weight + read.size() - before) * Budget::kDocument))
                   return std::nullopt;
               }
               return report->response();
             });
  }

  FeatureContext& context;
  Caller caller;
  OnCallSetup setup{context};
  work::Steps steps;
  nlohmann::json body;
};

}  // namespace slack::paging
