#include "slack/features/tickets/routes.h"

#include "slack/base/text/calendar.h"
#include "slack/features/tickets/client.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::tickets {
namespace {

RouteResponse test_result(bool is_ok, const std::string& sentence) {
  return json_response({{"ok", is_ok}, {"message", sentence + '.'}});
}

void test_listing(FeatureContext& context, const Connection& connection, const Respond& respond) {
  Values values = marker_values(connection, "mustertest");
  values["since"] = timestamp_text(context.cluster_time());
  values["page"] = "1";
  const auto on_result = [connection, respond](const TrackerAnswer& answer) {
    const Tracker& tracker = *connection.tracker;
    if (answer.kind != TrackerAnswer::Kind::kOk) return respond(test_result(false, answer.error));
    if (!answer.value.is_array())
      return respond(test_result(false, tracker.title + " did not list its tickets"));
    respond(test_result(true, tracker.title + " accepts the token, and shows it the tickets of " +
                                  connection.settings.project + ". The test has created none"));
  };
  ask_tracker(context, connection, connection.tracker->find, values, on_result);
}

}  // namespace

RouteResponse describe_tracker(const std::optional<Connection>& connection) {
  nlohmann::json out{{"tracker", nullptr}, {"kinds", nlohmann::json::array()}};
  if (connection) {
    const incident::TrackerSettings& settings = connection->settings;
    out["tracker"] = {{"kind", settings.kind},
                      {"title", settings.title},
                      {"url", settings.url},
                      {"project", settings.project},
                      {"user", settings.user}};
  }
  for (const auto& [name, tracker] : trackers()) {
    out["kinds"].push_back({{"name", name},
                            {"title", tracker.title},
                            {"url", tracker.url},
                            {"project_hint", tracker.project_hint},
                            {"token_hint", tracker.token_hint},
                            {"needs_user", tracker.needs_user},
                            {"has_run", tracker.has_run}});
  }
  return json_response(out);
}

RouteResponse list_findings(const Findings& findings) {
  nlohmann::json list = nlohmann::json::array();
  for (const Finding& finding : findings) list.push_back(warning_of(finding));
  return json_response({{"warnings", std::move(list)}});
}

void test_tracker(FeatureContext& context, const std::optional<Connection>& connection,
                  const Respond& respond) {
  if (!connection) return respond(test_result(false, "No tracker is set"));
  if (connection->tracker->project.path.empty()) return test_listing(context, *connection, respond);
  const auto on_result = [&context, tested = *connection, respond](const TrackerAnswer& answer) {
    if (answer.kind != TrackerAnswer::Kind::kOk) return respond(test_result(false, answer.error));
    const auto project = project_in(tested, answer.value);
    if (!project) return respond(test_result(false, project.error().message));
    test_listing(context, tested, respond);
  };
  ask_tracker(context, *connection, connection->tracker->project, {}, on_result);
}

}  // namespace slack::tickets
