#include "slack/features/sites/feature.h"

#include <nlohmann/json.hpp>
#include <optional>

#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/domain/sites/addresses.h"
#include "slack/features/sites/watch.h"

namespace slack::sites {
namespace {

RouteResponse list_sites(FeatureContext& context) {
  const auto published = published_peers(context);
  if (!published) return error_response(503, published.error().message);
  nlohmann::json peers = nlohmann::json::array();
  const std::vector<std::string> names = context.peer_names();
  for (const Place& place : places_of_members(context)) {
    peers.push_back({{"name", names.at(peers.size())},
                     {"site", place.site},
                     {"url", place.url},
                     {"host", place.host},
                     {"slack_listen", place.slack_listen},
                     {"admin_listen", place.admin_listen}});
  }
  const AppSettings& settings = context.settings();
  std::vector<std::string> shared = oncall::shared_urls(settings);
  const std::vector<Address> watched = public_addresses(context, context.peer_facts(), shared);
  nlohmann::json addresses = nlohmann::json::array();
  for (const Address& address : watched) {
    addresses.push_back({{"url", address.url},
                         {"site", address.site},
                         {"state", to_string(address.state)},
                         {"witnesses", address.witnesses},
                         {"error", address.error}});
  }
  // A proxy also serves Slack's address, and a name on loopback that has TLS.
  shared.push_back(settings.public_url);
  std::erase_if(shared, [&](const std::string& url) {
    return !is_public(settings, url) && !url.starts_with("https://");
  });
  return json_response({{"peers", peers}, {"addresses", addresses}, {"configured_urls", shared}});
}

class SitesFeature final : public Feature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "sites",
            .is_announced = false,
            .hooks = {.requests_max = AddressWatch::kProbesAtOnceMax}};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    watch_.emplace(context);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    std::vector<Route> routes{{"GET", kSitesPath, Access::kReader,
                               "List the peers' sites and the public addresses",
                               [this](const RouteRequest&) { return list_sites(*context_); }}};
    for (const Access access : {Access::kPublic, Access::kOpen}) {
      routes.push_back(
          {"GET", kProbePath, access, "Answer a peer's probe of this address",
           [this](const RouteRequest& request) { return answer_probe(*context_, request); },
           any_parameters({"from", "nonce"})});
    }
    return routes;
  }

  [[nodiscard]] work::Workers workers() override { return {&watch_.value()}; }

 private:
  FeatureContext* context_ = nullptr;
  std::optional<AddressWatch> watch_;
};

}  // namespace

std::unique_ptr<Feature> make_feature() { return std::make_unique<SitesFeature>(); }

}  // namespace slack::sites
