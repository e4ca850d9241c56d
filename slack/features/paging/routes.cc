#include "slack/features/paging/routes.h"

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/front/alert_api.h"
#include "slack/features/paging/front/answers.h"
#include "slack/features/paging/front/calendar_feed.h"
#include "slack/features/paging/front/command_api.h"
#include "slack/features/paging/front/contact_api.h"
#include "slack/features/paging/front/directory_api.h"
#include "slack/features/paging/front/duty_api.h"
#include "slack/features/paging/front/maintenance_api.h"
#include "slack/features/paging/front/schedule_api.h"
#include "slack/features/paging/front/sign_in_links.h"
#include "slack/features/paging/front/swap_api.h"
#include "slack/features/paging/front/workload_api.h"
#include "slack/features/paging/parts.h"

namespace slack::paging {
namespace {

// Each handler has a copy of it.
class PagingRouteTables {
 public:
  using OnCallHandler = HandlerOf<const OnCallRequest&>;

  explicit PagingRouteTables(const std::unique_ptr<PagingParts>& parts) : parts_(parts) {}

  [[nodiscard]] RouteHandler with_setup(const OnCallHandler& serve) const {
    return [*this, serve](const RouteRequest& request, const Respond& respond) {
      OnCallSetup setup(parts_->context);
      serve({parts_->scope_of(request.caller, request.audit, setup), request}, respond);
    };
  }

  [[nodiscard]] RouteHandler member(const OnCallHandler& serve) const {
    return with_setup([serve](const OnCallRequest& call, const Respond& respond) {
      if (const auto admitted = admit_member(call); !admitted) return respond(admitted.error());
      serve(call, respond);
    });
  }

  [[nodiscard]] std::vector<Route> link_routes(Access access) const {
    const auto page = [*this](bool answers) {
      return with_setup([*this, answers](const OnCallRequest& call) {
        return serve_link(parts_->store, call, answers);
      });
    };
    const auto sign_in = [*this](bool signs_in) {
      return [*this, signs_in](const RouteRequest& request) {
        return serve_sign_in_link(parts_->context, request, signs_in);
      };
    };
    std::vector<Route> routes{{"GET", kAcknowledgePath, access, "Show a page; ?t=TOKEN",
                               page(false), any_parameters({"t", "peer"})},
                              {"POST", kAcknowledgePath, access, "Acknowledge a page; ?t=TOKEN",
                               page(true), any_parameters({"t", "peer", "do"})},
                              {"GET", kSignInPath, access, "Offer to sign in; ?t=TOKEN",
                               sign_in(false), any_parameters({"t"})},
                              {"POST", kSignInPath, access, "Sign in to the console; ?t=TOKEN",
                               sign_in(true), any_parameters({"t"})},
                              {"GET", kCalendarFeedPath, access, "Shifts as iCalendar; ?t=TOKEN",
                               with_setup(get_calendar_feed), any_parameters({"t", "schedule"})}};
    const auto bind = [*this](const Provider::Handler& serve) -> RouteHandler {
      return [*this, serve](const RouteRequest& request) {
        ProviderAnswers answers(parts_->store, parts_->escalator, parts_->dispatcher.outcomes(),
                                parts_->addresses);
        return serve(parts_->context.settings(), request, answers);
      };
    };
    for (const Provider& provider : providers()) {
      if (provider.routes == nullptr) continue;
      for (const Route& route : provider.routes(bind)) routes.emplace_back(route).access = access;
    }
    return routes;
  }

  [[nodiscard]] Route report(std::string_view path, std::string_view description,
                             std::string_view format) const {
    return {"GET",
            path,
            Access::kViewer,
            description,
            member(std::bind_front(get_on_call_report, format)),
            QueryNames({"month", "from", "to", "schedule", "team", "format"})};
  }

  [[nodiscard]] std::vector<Route> team_routes() const {
    return {
        {"POST", kSignInRequestPath, Access::kOpen, "Request a sign-in link: {address}",
         [*this](const RouteRequest& request) { return parts_->link_requests.serve(request); }},
        {"GET", "/api/v1/directory", Access::kViewer, "List people, teams and who is on call",
         member(get_directory)},
        {"POST", "/api/v1/schedules/{}/preview", Access::kResponder, "Show a schedule's shifts",
         member(preview_schedule), QueryNames(), crdt::kValueBytesMax},
        {"GET", "/api/v1/policies/{}/on-call", Access::kViewer,
         "Show whom its steps would page now", member(get_policy_on_call)},
        {"POST", "/api/v1/policies/{}/preview", Access::kResponder, "Show whom a policy would page",
         member(preview_policy), QueryNames(), crdt::kValueBytesMax},

        {"POST", "/api/v1/people/{}/invitation", Access::kFullSignIn, "Invite a person: {link}",
         member(serve_invitation)},
        {"GET", "/api/v1/schedules", Access::kViewer, "List the schedules", member(get_schedules)},
        {"GET", "/api/v1/schedules/{}", Access::kViewer, "Read the shifts; ?from=TIME&to=TIME",
         member(get_schedule), QueryNames({"from", "to", "next"})},
        {"GET", "/api/v1/schedules/{}/on-call", Access::kViewer, "Who is on call; ?at=TIME",
         member(get_on_call), QueryNames({"at"})},
        {"POST", "/api/v1/schedules/{}/overrides", Access::kResponder, "Add an override",
         member(post_override)},
        {"POST", "/api/v1/schedules/{}/overrides/preview", Access::kResponder,
         "Show the shifts that an override would leave", member(preview_override)},
        {"DELETE", "/api/v1/schedules/{}/overrides/{}", Access::kResponder, "End an override",
         member(delete_override)},
        {"POST", "/api/v1/schedules/{}/swaps", Access::kResponder, "Ask for cover",
         member(post_swap)},
        {"POST", "/api/v1/schedules/{}/swaps/{}/accept", Access::kResponder,
         "Accept a request for cover", member(accept_swap)},
        {"DELETE", "/api/v1/schedules/{}/swaps/{}", Access::kResponder,
         "Withdraw a request for cover", member(withdraw_swap)},
        report("/api/v1/on-call/report", "Each person's hours and pages; ?month=2026-03", "json"),
        report("/api/v1/on-call/hours", "The same report as CSV", "csv"),
        {"GET", "/api/v1/policies", Access::kViewer, "List the escalation policies",
         member(get_policies)},
        {"GET", "/api/v1/maintenance", Access::kViewer, "List the maintenance windows",
         member(get_maintenance)},
        {"POST", "/api/v1/maintenance", Access::kResponder, "Add a maintenance window",
         member(post_maintenance)},
        {"POST", "/api/v1/maintenance/preview", Access::kResponder,
         "Count the alerts that a window would hold", member(preview_maintenance)},
        {"DELETE", "/api/v1/maintenance/{}", Access::kResponder, "End a maintenance window",
         member(delete_maintenance)},
        {"GET", kOnCallWarningsPath, Access::kViewer, "What could keep a page from arriving",
         member(get_warnings)},
    };
  }

  [[nodiscard]] std::vector<Route> duty_routes() const {
    return {
        {"GET", "/api/v1/people/{}/shifts", Access::kResponder, "List a person's next shifts",
         member(get_own_shifts)},
        {"GET", "/api/v1/people/{}/duties", Access::kViewer,
         "List a person's duties and absences; ?from=TIME&to=TIME", member(get_duties),
         QueryNames({"from", "to"})},
        {"POST", "/api/v1/people/{}/away", Access::kResponder, "Add an absence: {start, end}",
         member(post_absence), QueryNames({"dry_run"})},
        {"DELETE", "/api/v1/people/{}/away/{}", Access::kResponder, "End an absence",
         member(delete_absence)},
        {"PUT", "/api/v1/people/{}/zone", Access::kResponder, "Choose a time zone: {zone}",
         member(put_zone)},
    };
  }

  [[nodiscard]] std::vector<Route> page_routes() const {
    const auto test = [*this](const HandlerOf<TestPages&, const OnCallRequest&>& serve) {
      return member([*this, serve](const OnCallRequest& call, const Respond& respond) {
        serve(parts_->test_pages, call, respond);
      });
    };
    // A test's results list the contacts. Whoever knows an ntfy topic can request a link to it.
    return {
        {"GET", "/api/v1/people/{}/contacts", Access::kFullSignIn, "Read contacts",
         member(get_contacts)},
        {"PUT", "/api/v1/people/{}/contacts", Access::kFullSignIn, "Replace contacts",
         member(put_contacts)},
        {"GET", "/api/v1/people/{}/notices", Access::kResponder, "Read which notices are on",
         member(get_notice_choices)},
        {"PATCH", "/api/v1/people/{}/notices", Access::kResponder, "Turn notices on or off",
         member(patch_notice_choices)},
        {"POST", "/api/v1/people/{}/commands", Access::kResponder, "Answer all of a person's pages",
         member(post_own_command)},
        {"POST", "/api/v1/people/{}/test-page", Access::kFullSignIn, "Send a test page",
         test(&TestPages::serve_person)},
        {"POST", "/api/v1/rooms/{}/test-page", Access::kOperator, "Send a test page to a room",
         test(&TestPages::serve_room)},
        {"POST", "/api/v1/providers/{}/test-page", Access::kOperator,
         "Send a test page through a provider: {to}", test(&TestPages::serve_provider)},
        {"POST", "/api/v1/people/{}/calendar", Access::kFullSignIn, "Get a calendar address",
         member(post_calendar_address)},
        {"DELETE", "/api/v1/people/{}/calendar", Access::kResponder, "Revoke a calendar address",
         member(delete_calendar_address)},
        {"GET", "/api/v1/alerts", Access::kViewer, "List alerts; ?state=firing&incident=ID",
         with_setup(get_alerts),
         QueryNames({"state", "incident", "service", "mine", "limit", "after"})},
        {"GET", "/api/v1/alerts/{}", Access::kViewer, "Read an alert", with_setup(get_alert)},
        {"POST", "/api/v1/alerts/{}/commands", Access::kResponder, "Run a command on an alert",
         with_setup(post_alert_command)},
    };
  }

 private:
  const std::unique_ptr<PagingParts>& parts_;
};

}  // namespace

std::vector<Route> paging_routes(const std::unique_ptr<PagingParts>& parts) {
  const PagingRouteTables tables(parts);
  // With Socket Mode, only the admin listener may be reachable, so both listeners serve links.
  std::vector<Route> routes;
  for (const auto& some : {tables.link_routes(Access::kPublic), tables.link_routes(Access::kOpen),
                           tables.team_routes(), tables.duty_routes(), tables.page_routes()})
    routes.insert(routes.end(), some.begin(), some.end());
  return routes;
}

}  // namespace slack::paging
