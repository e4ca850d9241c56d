#include "slack/features/alerts/front/services.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/service_status.h"
#include "slack/domain/incident/model/entry_names.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/oncall/typed_names.h"
#include "slack/domain/sites/addresses.h"
#include "slack/domain/sites/place.h"
#include "slack/features/alerts/formats/monitors.h"
#include "slack/features/alerts/front/dry_run.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/unmatched.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kTriedMappingBytesMax = 64 << 10;
constexpr std::string_view kTestedPath = "tested";
constexpr const char* kTestAlertToken = "operator";  // Texts do not name this sender.
constexpr std::chrono::minutes kDeliveryNotedEvery{1};
constexpr std::chrono::seconds kDeliveryNotesApartMin{1};
constexpr std::size_t kNotedErrorBytesMax = 300;

nlohmann::json status_json(const crdt::Document& status, const std::string& service) {
  nlohmann::json out{{"latest_delivery", nullptr}, {"test", nullptr}};
  if (const crdt::Leaf* leaf = status.winner(kLatestDeliveryPath)) {
    const auto [at, token, error] = unpack<LatestDelivery>(leaf->value);
    out["latest_delivery"] = {{"at", timestamp_text(at)},
                              {"token", token},
                              {"error", error.empty() ? nlohmann::json() : nlohmann::json(error)}};
  }
  if (const crdt::Leaf* leaf = status.winner(kTestedPath)) {
    out["test"] = {{"at", timestamp_text(unpack<crdt::WallTime>(leaf->value))},
                   {"alert", alert_id(key_state_key(kTestAlertActor, kTestAlertToken, service))}};
  }
  return out;
}

nlohmann::json site_urls_json(FeatureContext& context) {
  nlohmann::json list = nlohmann::json::array();
  for (const sites::Address& one : sites::public_addresses(context, context.peer_facts(), {}))
    list.push_back({{"name", one.site}, {"url", one.url}});
  return list;
}

}  // namespace

std::vector<Route> ServiceDesk::routes(std::optional<ServiceDesk>& desk) {
  const auto to = [&desk](Action action) {
    return [&desk, action](const RouteRequest& request) { return desk->serve(action, request); };
  };
  return {{"GET", "/api/v1/services/{}", Access::kViewer,
           "Show a service's latest delivery and test", to(Action::kShow)},
          {"POST", "/api/v1/services/{}/test-alert", Access::kResponder,
           "Send a test alert to a service", to(Action::kSendTest)},
          {"POST", "/api/v1/services/{}/try-mapping", Access::kResponder,
           "Show what a mapping reads from a body", to(Action::kTryMapping), QueryNames(),
           kTriedMappingBytesMax},
          {"GET", "/api/v1/monitors", Access::kViewer, "List the monitors that Muster knows",
           [](const RouteRequest&) { return json_response(monitors_json()); }}};
}

RouteResponse ServiceDesk::serve(Action action, const RouteRequest& request) {
  const Caller& caller = request.caller;
  oncall::OnCallSetup on_call(context_);
  if (caller.guest || !on_call.admits(caller.actor()))
    return error_response(403, "on-call is only for members of the team");
  users::SharedReader& reader = on_call.reader();
  const auto key = oncall::entry_key(context_, oncall::kServiceKeys,
                                     decode_path_part(request.parts.at(0)).value_or(""));
  if (!key) return error_response(404, key.error().message);
  const std::string name = oncall::present_name(reader, oncall::kServiceKeys, *key);
  const std::string first = oncall::first_name(reader, oncall::kServiceKeys, name);
  const auto service = on_call.service(name);
  if (!service) return error_response(404, "there is no such service");
  oncall::Teams teams(on_call);
  const auto team = teams.find(teams.owner_of(oncall::kServiceKeys, name));
  const bool may_test =
      caller.role == Role::kOperator || (team && team->members.contains(caller.user));
  if (action != Action::kShow) {
    if (!may_test) return error_response(403, "only an operator or the service's team can test it");
    return action == Action::kSendTest ? send_test(name, caller) : try_mapping(request.body);
  }
  const auto status = context_.copy_of(status_key_of(first));
  nlohmann::json out = status_json(status ? *status : crdt::Document(), first);
  out.update({{"name", name},
              {"title", oncall::display_name(reader, oncall::kServiceKeys, name)},
              {"policy", service->policy},
              {"trial", service->is_trial},
              {"url", sites::console_url(context_.settings())},
              {"sites", site_urls_json(context_)},
              {"may_test", may_test}});
  if (const crdt::Leaf* leaf = status && may_test ? status->winner(kUnreadableBodyPath) : nullptr) {
    const auto body = unpack<UnreadableBody>(leaf->value);
    if ((!body.may_be_private || caller.role == Role::kOperator) &&
        context_.cluster_time() < body.at + on_call.safeguards().keep_ended)
      out["unreadable"] = {
          {"at", timestamp_text(body.at)}, {"error", body.error}, {"body", body.sample}};
  }
  if (const auto config = setup_.config(); config && may_test)
    out["unmatched"] = unmatched_resolutions_json(context_, **config, name);
  return json_response(out);
}

// A service has one test alert. It is resolved first, so that each test pages again.
RouteResponse ServiceDesk::send_test(const std::string& service, const Caller& caller) {
  const auto config = setup_.config();
  if (!config) return error_response(503, config.error().message);
  const Intake intake{{context_, (*config)->settings, std::string(kTestAlertActor), false},
                      **config,
                      kTestAlertToken,
                      service};
  const std::string first = (*config)->renames.first_service(service);
  AlertEvent event{
      .action = EventAction::kResolve,
      .key = first,
      .title = "Test alert for " + unescape(EntryNames(context_).service(service)),
      .description = caller.name + " is testing the pager. Acknowledge this alert to end it."};
  auto receipt = receive_event(intake, event);
  event.action = EventAction::kTrigger;
  if (receipt) receipt = receive_event(intake, event);
  if (!receipt) return error_response(503, receipt.error().message);
  if (receipt->action == IntakeAction::kIgnored)
    return error_response(422, "an alert rule ignores the test alert");
  const crdt::WallTime now = context_.cluster_time();
  context_.update(status_key_of(first), now,
                  [&](crdt::Edit& edit) { edit.write(kTestedPath, pack(now)); });
  return json_response(
      {{"alert", alert_id(key_state_key(kTestAlertActor, kTestAlertToken, first))}}, 201);
}

void ServiceDesk::note_delivery(const Caller& caller, const RouteResponse& response) {
  if (caller.role != Role::kAlerts) return;
  const std::string& token = caller.name;
  const Noted noted{context_.now().steady, response.status / 100 == 2};
  const auto [last, added] = noted_.try_emplace(token, noted);
  const auto pause =
      last->second.is_accepted == noted.is_accepted ? kDeliveryNotedEvery : kDeliveryNotesApartMin;
  if (!added && noted.at < last->second.at + pause) return;
  last->second = noted;
  const std::string service = service_of_token(context_, token);
  if (service.empty()) return;
  LatestDelivery delivery{context_.cluster_time(), token, ""};
  if (!noted.is_accepted)
    delivery.error = to_valid_utf8(string_at(parse_json(response.body).value_or(nullptr), "error")
                                       .substr(0, kNotedErrorBytesMax));
  users::SharedReader reader(users::view_of(context_));
  context_.update(status_key_of(oncall::first_name(reader, oncall::kServiceKeys, service)),
                  delivery.at,
                  [&](crdt::Edit& edit) { edit.write(kLatestDeliveryPath, pack(delivery)); });
}

}  // namespace slack::alerts
