#include "simulation/plan/webhooks.h"

#include <string>

namespace simulation {

std::vector<slack::WebhookEndpoint> webhook_endpoints(const Options& options) {
  std::vector<slack::WebhookEndpoint> endpoints;
  for (std::uint64_t i = 1; i <= options.webhooks; ++i) {
    const std::string name = "hook" + std::to_string(i);
    endpoints.push_back({name, "https://" + name + ".test/", {std::string(32, 'k')}, {}, true});
    if (i > 1) endpoints.back().events = {"followup.*", "incident.*", "task.finished"};
  }
  return endpoints;
}

}  // namespace simulation
