#include "slack/features/paging/feature.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/domain/changes/late_changes.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/contacts/secret_marks.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/domain/people/account_links.h"
#include "slack/domain/people/people.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/status/public_incident.h"
#include "slack/features/paging/crossings/crossing_notices.h"
#include "slack/features/paging/crossings/merge_watch.h"
#include "slack/features/paging/front/alert_api.h"
#include "slack/features/paging/front/answers.h"
#include "slack/features/paging/front/calendar_feed.h"
#include "slack/features/paging/front/command_api.h"
#include "slack/features/paging/front/contact_api.h"
#include "slack/features/paging/front/directory_api.h"
#include "slack/features/paging/front/duty_api.h"
#include "slack/features/paging/front/hours_report.h"
#include "slack/features/paging/front/maintenance_api.h"
#include "slack/features/paging/front/pager_commands.h"
#include "slack/features/paging/front/schedule_api.h"
#include "slack/features/paging/front/sign_in_links.h"
#include "slack/features/paging/front/swap_api.h"
#include "slack/features/paging/hooks.h"
#include "slack/features/paging/notices/alert_notices.h"
#include "slack/features/paging/notices/appointments.h"
#include "slack/features/paging/notices/duty_watch.h"
#include "slack/features/paging/notices/handoffs.h"
#include "slack/features/paging/notices/reminder_notices.h"
#include "slack/features/paging/results/end_notices.h"
#include "slack/features/paging/results/loss_watch.h"
#include "slack/features/paging/send/provider_setup.h"
#include "slack/features/paging/send/tickets.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/hooks/release.h"

namespace slack::paging {
namespace {

const std::string kIncidentConfigPrefix = documents::kShared.key("incident/");

struct PagingParts {
  explicit PagingParts(FeatureContext& context)
      : store(context),
        accounts(context),
        addresses(context),
        turns(context),
        watch(context),
        alert_pager(store, watch, turns),
        dispatcher(store, watch, addresses),
        losses(context, dispatcher.outboxes()),
        escalator(store, dispatcher, turns),
        handoffs(watch, dispatcher.outboxes()),
        duties(context, dispatcher.outboxes()),
        alert_notices(watch, dispatcher.outboxes(), turns),
        end_notices(context, dispatcher.outboxes()),
        appointments(context, dispatcher.outboxes()),
        reminders(context, dispatcher.outboxes()),
        crossings(watch, dispatcher.outboxes()),
        merges(context, dispatcher.outboxes()),
        provider_setup(context, dispatcher.outboxes()),
        test_pages(dispatcher.outboxes(), dispatcher.outcomes()),
        link_requests(context, addresses) {
    alert_pager.on_survey = [this](const Home& home, const std::vector<AssessedAlert>& firing) {
      alert_notices.surveyed(home, firing);
      end_notices.surveyed(home, firing);
      losses.surveyed(home, firing);
    };
    escalator.on_pages = std::bind_front(&LossWatch::examined, &losses);
  }

  PageStore store;
  users::AccountLinks accounts;
  AddressBook addresses;
  Turns turns;
  AlertWatch watch;
  AlertPager alert_pager;
  Dispatcher dispatcher;
  LossWatch losses;
  Escalator escalator;
  Handoffs handoffs;
  DutyWatch duties;
  AlertNotices alert_notices;
  EndNotices end_notices;
  Appointments appointments;
  ReminderNotices reminders;
  CrossingNotices crossings;
  MergeWatch merges;
  ProviderSetup provider_setup;
  TestPages test_pages;
  LinkRequests link_requests;
};

class PagingFeature final : public Feature {
 public:
  PagingFeature(std::shared_ptr<alerts::PageDirectory> directory,
                std::shared_ptr<alerts::PagingHealthSource> health)
      : directory_(std::move(directory)), health_(std::move(health)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "paging",
            .version = kThisRelease.paging,
            .key_prefixes = {documents::kIncident.prefix, documents::kServicePages.prefix,
                             kIncidentConfigPrefix, documents::kKeyedAlert.prefix,
                             documents::kGroupedAlert.prefix, documents::kSchedule.prefix,
                             documents::kResponder.prefix, documents::kPageReceipts,
                             documents::kDuties.prefix, documents::kMaintenance.prefix,
                             documents::kTeamNews.prefix, documents::kSecretMarks.prefix,
                             documents::kPerson.prefix, documents::kAccount.prefix,
                             documents::kActivityRecords, documents::kPublicIncident.prefix},
            .initial_rows = 10'000,  // As for boards.
            .counters = {kPageMessagesSent, kPageAttemptsFailed},
            .hooks = paging_hooks()};
  }

  void start(FeatureContext& context) override {
    parts_ = std::make_unique<PagingParts>(context);
    *health_ = [&parts = *parts_] { return parts.losses.health(); };
    directory_->homes = [&parts = *parts_] {
      std::set<Home> homes;
      for (const auto& some : {parts.escalator.incidents(), parts.watch.active_incidents()})
        homes.insert(some.begin(), some.end());
      return homes;
    };
    directory_->run = [this, &context](const Caller& caller, const PagerCommand& command,
                                       const crdt::RequestId& id) {
      OnCallSetup setup(context);
      const Audit audit = [&](const AuditEvent& event) { context.audit(caller.user, event); };
      return run_pager_command(scope_of(caller, audit, setup), command, id);
    };
    directory_->send_test = std::bind_front(&PagingFeature::send_test_page, this);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    // With Socket Mode, only the admin listener may be reachable, so both listeners serve links.
    std::vector<Route> routes;
    for (const auto& some : {link_routes(Access::kPublic), link_routes(Access::kOpen),
                             team_routes(), duty_routes(), page_routes()})
      routes.insert(routes.end(), some.begin(), some.end());
    return routes;
  }

  bool changed(FeatureContext&, std::string_view key, std::uint64_t row) override {
    parts_->crossings.changed(key, row);
    parts_->duties.changed(key);
    if (documents::kIncident.has(key) || documents::kServicePages.has(key)) {
      const auto id = Home::from_key(key);
      if (id) parts_->alert_pager.incident_changed(*id);
      if (id) parts_->escalator.changed(*id, row);
      if (id && !id->is_service()) parts_->merges.changed(id->as_incident(), row);
      if (id && !id->is_service()) parts_->reminders.changed(id->as_incident());
    } else if (alerts::is_record_key(key)) {
      parts_->alert_pager.record_changed(std::string(key));
    } else if (key.starts_with(documents::kActivityRecords)) {
      parts_->appointments.stored(key, row);
    } else if (key == documents::kSecretMarks.prefix) {
      parts_->provider_setup.marks_changed();
    } else if (key == documents::kTeamNews.prefix) {
      has_news_ = true;
    } else if (key.starts_with(documents::kPageReceipts)) {
      parts_->dispatcher.outboxes().receipt_stored(key);
    } else if (documents::kPerson.has(key)) {
      recheck_after(key);
      parts_->accounts.account_changed(std::string(documents::kPerson.name_in(key)));
    } else if (!documents::kPublicIncident.has(key) && !documents::kDuties.has(key)) {
      setup_changed(key);
    }
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_pending_row() const override {
    std::optional<std::uint64_t> oldest;
    for (const auto& row : {parts_->escalator.oldest_row(), parts_->appointments.oldest_row(),
                            parts_->crossings.oldest_row(), parts_->merges.oldest_row(),
                            parts_->dispatcher.outboxes().oldest_row()}) {
      if (row) oldest = std::min(oldest.value_or(*row), *row);
    }
    return oldest;
  }

  std::optional<crdt::Instant> tick(FeatureContext& context) override {
    const crdt::Instant now = context.now().steady;
    parts_->accounts.update();
    for (const std::string& key : std::exchange(changed_settings_, {}))
      changes::carry_across_renames(context, key);
    if (const auto starts_at = parts_->turns.starts_at())
      return std::min(*starts_at, now + work::kPollEvery / 5);
    if (std::exchange(needs_key_, false)) ensure_ticket_key(context);
    for (const std::string& entry : std::exchange(changed_people_, {})) {
      for (const std::string& user : ids_of_entry(entry)) remove_replaced_contacts(context, user);
    }
    Outboxes& outboxes = parts_->dispatcher.outboxes();
    std::optional<crdt::Instant> deadline = parts_->provider_setup.tick();
    keep_earliest(deadline, parts_->alert_pager.tick());
    keep_earliest(deadline, parts_->escalator.tick());
    keep_earliest(deadline, parts_->handoffs.tick());
    keep_earliest(deadline, parts_->duties.tick());
    keep_earliest(deadline, parts_->alert_notices.tick());
    keep_earliest(deadline, parts_->end_notices.tick());
    keep_earliest(deadline, outboxes.derive_from(parts_->appointments));
    keep_earliest(deadline, parts_->reminders.tick());
    keep_earliest(deadline, outboxes.derive_from(parts_->merges));
    keep_earliest(deadline, outboxes.derive_from(parts_->crossings));
    if (std::exchange(has_news_, false)) queue_team_news(context, outboxes, queued_news_);
    keep_earliest(deadline, parts_->link_requests.tick());
    keep_earliest(deadline, outboxes.tick());
    return deadline;
  }

  [[nodiscard]] Backlog backlog() const override {
    const FiringAlerts totals = parts_->alert_pager.totals();
    Backlog backlog{
        .gauges = {{"alerts_firing", "Alerts that are firing.", totals.count},
                   {"alerts_unattended",
                    "Urgent alerts that nobody has answered, or whose policy reaches nobody.",
                    totals.unattended}}};
    parts_->dispatcher.outcomes().metrics().add_to(backlog);
    return backlog;
  }

 private:
  using OnCallHandler = HandlerOf<const OnCallRequest&>;

  OnCallScope scope_of(const Caller& caller, const Audit& audit, OnCallSetup& setup) {
    return {parts_->store.context(), caller,     audit, setup, parts_->watch, parts_->alert_pager,
            parts_->alert_notices,   *directory_};
  }

  void send_test_page(const std::string& user, const alerts::OnTested& done) {
    const std::vector<Contact> contacts = OnCallSetup(parts_->store.context()).contacts(user);
    parts_->test_pages.send(parts_->store.context(), user, contacts, [=](const auto& results) {
      std::vector<alerts::TestedContact> tested(results.size());
      for (std::size_t i = 0; i < results.size(); ++i)
        tested[i] = {contacts[i].provider->name, results[i].error};
      done(tested);
    });
  }

  RouteHandler with_setup(const OnCallHandler& serve) {
    return [this, serve](const RouteRequest& request, const Respond& respond) {
      OnCallSetup setup(parts_->store.context());
      serve({scope_of(request.caller, request.audit, setup), request}, respond);
    };
  }

  RouteHandler member(const OnCallHandler& serve) {
    return with_setup([serve](const OnCallRequest& call, const Respond& respond) {
      if (const auto admitted = admit_member(call); !admitted) return respond(admitted.error());
      serve(call, respond);
    });
  }

  std::vector<Route> link_routes(Access access) {
    const auto page = [this](bool answers) {
      return [this, answers](const RouteRequest& request) {
        return serve_link(parts_->store, parts_->watch, request, answers);
      };
    };
    const auto sign_in = [this](bool signs_in) {
      return [this, signs_in](const RouteRequest& request) {
        return serve_sign_in_link(parts_->store.context(), request, signs_in);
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
    const auto bind = [this](const Provider::Handler& serve) -> RouteHandler {
      return [this, serve](const RouteRequest& request) {
        ProviderAnswers answers(parts_->store, parts_->escalator, parts_->dispatcher.outcomes(),
                                parts_->addresses);
        return serve(parts_->store.context().settings(), request, answers);
      };
    };
    for (const Provider& provider : providers()) {
      if (provider.routes == nullptr) continue;
      for (const Route& route : provider.routes(bind)) routes.emplace_back(route).access = access;
    }
    return routes;
  }

  std::vector<Route> team_routes() {
    return {
        {"POST", kSignInRequestPath, Access::kOpen, "Request a sign-in link: {address}",
         [this](const RouteRequest& request) { return parts_->link_requests.serve(request); }},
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
        {"GET", "/api/v1/on-call/hours", Access::kViewer,
         "Hours on call as CSV; ?from=TIME&to=TIME", member(get_on_call_hours),
         QueryNames({"from", "to", "schedule"})},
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

  std::vector<Route> duty_routes() {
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

  std::vector<Route> page_routes() {
    const auto test = [this](const HandlerOf<TestPages&, const OnCallRequest&>& serve) {
      return member([this, serve](const OnCallRequest& call, const Respond& respond) {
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

  [[nodiscard]] std::set<std::string> ids_of_entry(const std::string& name) const {
    return users::PeopleList(parts_->store.context()).ids_of(name);
  }

  void recheck_after(std::string_view key) {
    const alerts::AlertConfig* config = parts_->watch.config();
    if (config == nullptr || key == documents::kMaintenance.prefix ||
        !is_apart_from_routes(key, *config))
      parts_->alert_pager.rechecks().all_changed();
    parts_->alert_pager.rechecks().changed(key);
    parts_->escalator.rechecks().changed(key);
  }

  void setup_changed(std::string_view key) {
    recheck_after(key);
    if (key.starts_with(kIncidentConfigPrefix)) changed_settings_.emplace(key);
    if (key == kSettingsDocument || key.ends_with(kReviewsKey))
      parts_->reminders.settings_changed();
    const bool is_schedule =
        key.starts_with(oncall::kScheduleEntries) || documents::kSchedule.has(key);
    const std::string name(key.substr(key.rfind('/') + 1));
    if (is_schedule) parts_->handoffs.changed(name);
    if (documents::kResponder.has(key)) parts_->handoffs.person_changed(name);
    if (key.starts_with(users::kPeopleEntries) || documents::kAccount.has(key)) {
      for (const std::string& user : ids_of_entry(name)) parts_->handoffs.person_changed(user);
    }
    if (key.starts_with(users::kPeopleEntries)) {
      changed_people_.insert(name);
      parts_->accounts.entry_changed(name);
    }
    needs_key_ |= is_schedule || !changed_people_.empty() || documents::kResponder.has(key) ||
                  key.starts_with(oncall::kRoomEntries);
  }

  std::shared_ptr<alerts::PageDirectory> directory_;
  std::shared_ptr<alerts::PagingHealthSource> health_;
  std::unique_ptr<PagingParts> parts_;
  std::set<std::string> changed_people_;
  std::set<std::string> changed_settings_;
  std::set<std::string> queued_news_;
  bool has_news_ = true;
  bool needs_key_ = false;
};

}  // namespace

std::unique_ptr<Feature> make_feature(std::shared_ptr<alerts::PageDirectory> directory,
                                      std::shared_ptr<alerts::PagingHealthSource> health) {
  return std::make_unique<PagingFeature>(std::move(directory), std::move(health));
}

}  // namespace slack::paging
