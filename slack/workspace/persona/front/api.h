// The HTTP routes for onboarding and managing personas. See docs/reference/http-api.md.
#pragma once

#include <string>
#include <vector>

#include "slack/workspace/persona/front/admin_check.h"
#include "slack/workspace/persona/front/listings.h"
#include "slack/workspace/persona/front/onboarding.h"

namespace slack::persona {

class PersonaApi {
 public:
  PersonaApi(FeatureContext& context, PersonaStore& store, Onboarding& onboarding)
      : context_(context), store_(store), onboarding_(onboarding) {}

  [[nodiscard]] static std::vector<Route> routes(const std::function<PersonaApi&()>& api);

 private:
  // A validated request, which can outlive its handler.
  struct Call : Selection {
    std::string emoji;
    std::string hash;
    std::string token;
    bool dry_run = false;
    bool stored = false;
    bool from_operator = false;
    std::string body;
    Respond respond;
    Audit audit;
  };

  [[nodiscard]] static crdt::Result<Call> read_call(const RouteRequest& request);
  // Runs `proceed` with the given team, or else with the default one.
  void with_team(const std::string& team, const Respond& respond,
                 const std::function<void(const std::string&)>& proceed);
  void onboard_as_admin(const Call& call);
  void onboard(const Call& call);
  void submit_if_allowed(OnboardRequest request);
  void list(const Call& call);
  void export_pairs(const Call& call);
  void send_picture(const Call& call);
  void upload_picture(const Call& call);
  [[nodiscard]] RouteResponse store_upload(const Account& account, const std::string& emoji,
                                           const Picture& picture, const Audit& audit);
  void serve_removal(const Call& call) { call.respond(remove(call)); }
  [[nodiscard]] RouteResponse remove(const Call& call);

  FeatureContext& context_;
  PersonaStore& store_;
  Onboarding& onboarding_;
  Workspaces workspaces_{context_};
  AdminCheck admins_{context_, workspaces_};
};

}  // namespace slack::persona
