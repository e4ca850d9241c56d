#include "slack/features/tickets/creator.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "crdt/base/injected_bugs.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/runtime/feature/documents.h"

namespace slack::tickets {
namespace {

using incident::TicketAttempt;
using Outcome = work::AttemptResult;

constexpr std::chrono::seconds kAttemptReplicationWait{1};
constexpr std::chrono::seconds kLookAgainWithin{15};
constexpr std::chrono::hours kTrackerClockError{1};

// The feature gives up a request itself, because it must record why. Trackers ask their clients to
// create one issue at a time.
work::OutboxPolicy ticket_policy() {
  return {.waiting = kTicketsWaitingMax,
          .give_up_after = std::chrono::years(10),
          .retry_max = std::chrono::minutes(2),
          .in_flight_max = 1};
}

Outcome try_again_soon(std::string why) {
  return {.kind = Outcome::Kind::kRefused, .error = std::move(why), .retry_max = kLookAgainWithin};
}

Outcome store_has_refused() { return try_again_soon("A peer could not store the result"); }

}  // namespace

// One request for a ticket.
struct Creator::Job {
  TaskName name;
  incident::TicketRequest request;
  // The task's stored attempts, and since when this peer has known them. No clock of another peer
  // can shorten the wait for them.
  std::vector<TicketAttempt> attempts{};
  crdt::Instant known_since{};

  void observe(const std::vector<TicketAttempt>& stored, crdt::Instant now) {
    if (stored != attempts) known_since = now;
    attempts = stored;
  }
};

// One delivery of a job.
struct Creator::Run {
  std::shared_ptr<Job> job;
  Connection connection;
  work::Message::OnAnswer on_answer;
  TicketAttempt attempt;     // The one that this run would make.
  bool is_in_doubt = false;  // An earlier attempt may have created the ticket.
  bool is_settled = true;    // If it has, the listing shows that.
  bool is_announced = false;
  bool omits_due = false;
  Values values{};
};

class Creator::Message final : public work::Message {
 public:
  Message(Creator& creator, std::shared_ptr<Job> job) : creator_(creator), job_(std::move(job)) {}

  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    return creator_.start(job_, std::move(on_answer));
  }
  [[nodiscard]] std::string describe() const override {
    return "the ticket for a task of " + job_->name.incident.name();
  }

 private:
  Creator& creator_;
  std::shared_ptr<Job> job_;
};

Creator::Creator(FeatureContext& context)
    : context_(context),
      outbox_(context,
              {documents::kTickets.key(), "tickets", "tracker",
               [&context](work::OutboxEvent event) {
                 if (event == work::OutboxEvent::kAttemptFailed)
                   context.count("ticket_attempts_failed");
               }},
              ticket_policy()) {}

void Creator::add(const TaskName& name, const incident::TicketRequest& request) {
  if (outbox_.deliveries().full()) return;
  if (waiting() == 0) busy_since_ = context_.now().steady;
  const crdt::RequestId id = crdt::request_id_of({name.incident.name(), name.task, request.id});
  outbox_.add(
      {.message = std::make_unique<Message>(*this, std::make_shared<Job>(Job{name, request})),
       .receipt = outbox_.ledger().receipt_key(request.at, id),
       .channel = name.incident.name()});
}

std::optional<crdt::Instant> Creator::tick() {
  std::optional<crdt::Instant> deadline;
  for (Held& held : std::exchange(held_, {})) {
    if (context_.now().steady >= held.until || context_.all_peers_hold(held.row)) {
      create(held.run);
    } else {
      keep_earliest(deadline, held.until);
      held_.push_back(std::move(held));
    }
  }
  // An empty outbox would still write its status every hour.
  if (waiting() > 0) keep_earliest(deadline, outbox_.tick());
  return deadline;
}

work::Attempt Creator::start(const std::shared_ptr<Job>& job, work::Message::OnAnswer on_answer) {
  using Kind = work::Attempt::Kind;
  const auto task = read_stored_task(context_, job->name);
  if (!task) return {Kind::kStuck, "The incident's document is corrupt on a peer"};
  if (!task->ticket.waits_for(job->request.id)) return {Kind::kWithhold};
  const auto connection = Connection::of(context_.settings().of<incident::TrackerSettings>());
  if (!connection) {
    const bool is_stored =
        record_failure(context_, job->name, {job->request.id, "No tracker is set.", true});
    return {is_stored ? Kind::kWithhold : Kind::kWait};
  }
  const crdt::Instant now = context_.now().steady;
  job->observe(task->attempts, now);
  auto run = std::make_shared<Run>(Run{job,
                                       *connection,
                                       std::move(on_answer),
                                       {marker_of(job->name, *task), connection->identity(),
                                        job->request.at, to_string(context_.unique_id())}});
  for (const TicketAttempt& earlier : task->attempts) {
    run->attempt.since = std::min(run->attempt.since, earlier.since);
    run->is_in_doubt |= !earlier.open_id.empty();  // Its project may only have been renamed.
  }
  run->is_settled = !run->is_in_doubt ||
                    now >= job->known_since + kAttemptSettles + connection->tracker->find_lag;
  run->values = marker_values(*connection, run->attempt.marker);
  find_site(context_, run->connection, [this, run](const TrackerAnswer& answer) {
    answer.kind == TrackerAnswer::Kind::kOk ? look(run, 1) : fail(run, answer);
  });
  return {};
}

void Creator::look(const RunPtr& run, int page) {
  run->values["page"] = std::to_string(page);
  // The time only ends the paging, so that a wrong clock cannot hide one of the newest tickets.
  run->values["since"] =
      page == 1 ? "2000-01-01T00:00:00Z" : timestamp_text(run->attempt.since - kTrackerClockError);
  ask(run, run->connection.tracker->find,
      [this, run, page](const TrackerAnswer& answer) { on_listed(run, page, answer); });
}

void Creator::on_listed(const RunPtr& run, int page, const TrackerAnswer& answer) {
  const Tracker& tracker = *run->connection.tracker;
  if (answer.kind != TrackerAnswer::Kind::kOk) return fail(run, answer);
  if (!answer.value.is_array())
    return refuse(run, tracker.title + " did not list its tickets. Check the url");
  if (crdt::injected(crdt::Bug::kTicketIsNotLookedFor)) return find_project(run);
  if (const auto link = find_marked(run->connection, answer.value, run->attempt.marker))
    return finish(run, *link);
  // Without a known attempt, the ticket can only be a new one from across a partition.
  const bool has_more = run->is_in_doubt && !answer.value.empty() && tracker.find.uses("page");
  if (has_more && page < kFindPagesMax) return look(run, page + 1);
  if (!run->is_settled) {
    return run->on_answer(
        try_again_soon(tracker.title + " has not confirmed an earlier attempt to create a ticket"));
  }
  if (!has_more) return find_project(run);
  if (!may_go_on(run)) return;
  close_attempt(run);
  refuse(run, tracker.title + " has too many new tickets to tell whether this one exists. Search " +
                  "there for " + run->attempt.marker + ", and ask again if it is missing");
}

void Creator::find_project(const RunPtr& run) {
  const Tracker& tracker = *run->connection.tracker;
  if (!tracker.create.uses("project_id") && !tracker.create.uses("issue_type_id"))
    return announce(run);
  ask(run, tracker.project, [this, run](const TrackerAnswer& answer) {
    if (answer.kind != TrackerAnswer::Kind::kOk) return fail(run, answer);
    const auto values = project_in(run->connection, answer.value);
    if (!values) return refuse(run, values.error().message);
    run->values.insert(values->begin(), values->end());
    announce(run);
  });
}

void Creator::announce(const RunPtr& run) {
  if (!may_go_on(run)) return;
  if (!record_attempt(context_, run->job->name, run->attempt))
    return run->on_answer(store_has_refused());
  const crdt::Instant now = context_.now().steady;
  run->is_announced = true;
  run->job->observe({run->attempt}, now);
  held_.push_back({run, context_.log_head(), now + kAttemptReplicationWait});
}

void Creator::create(const RunPtr& run) {
  if (!may_go_on(run)) return;
  const auto content = read_content(context_, run->job->name);
  if (!content) return run->on_answer(store_has_refused());
  for (auto& [name, value] : values_of(*content, run->attempt.marker))
    run->values[name] = std::move(value);
  if (run->omits_due) run->values["due"] = run->values["due_time"] = "";
  ask(run, run->connection.tracker->create,
      [this, run](const TrackerAnswer& answer) { on_created(run, answer); });
}

void Creator::on_created(const RunPtr& run, const TrackerAnswer& answer) {
  using Kind = TrackerAnswer::Kind;
  if (answer.kind == Kind::kOk) {
    if (const auto link = link_in(run->connection, answer.value)) return finish(run, *link);
    // Another attempt could create a ticket that cannot be recognized either.
    return refuse(run, "The answer from " + run->connection.tracker->title +
                           " names no ticket. Look there before you ask again");
  }
  if (answer.kind == Kind::kNoDueDate && !std::exchange(run->omits_due, true)) return announce(run);
  if (answer.kind != Kind::kUnavailable && answer.kind != Kind::kUnreachable) close_attempt(run);
  fail(run, answer);
}

bool Creator::may_go_on(const RunPtr& run) {
  const Job& job = *run->job;
  const auto task = read_stored_task(context_, job.name);
  if (!task || !task->ticket.waits_for(job.request.id) || task->attempts != job.attempts) {
    if (run->is_announced) close_attempt(run);
    run->on_answer(try_again_soon("The task has changed on another peer"));
    return false;
  }
  const incident::ChannelId now_in = incident::after_merges(context_, job.name.incident);
  const bool may_leave = incident::privacy_of(context_, now_in) == incident::Privacy::kPublic ||
                         (job.request.is_confirmed && is_content_confirmed(context_, job.name));
  if (may_leave && !task->is_removed) return true;
  if (run->is_announced) close_attempt(run);
  refuse(run, task->is_removed ? "The task has been removed"
                               : "The incident is private, and nobody has confirmed that the "
                                 "task may leave it as it is now");
  return false;
}

// Records that the run has created nothing. That must not replace another peer's attempt.
void Creator::close_attempt(const RunPtr& run) {
  const auto task = read_stored_task(context_, run->job->name);
  if (!task || task->attempts != run->job->attempts) return;
  TicketAttempt closed = run->attempt;
  closed.open_id.clear();
  record_attempt(context_, run->job->name, closed);
}

void Creator::finish(const RunPtr& run, const incident::TicketLink& link) {
  if (!record_link(context_, run->job->name, link)) return run->on_answer(store_has_refused());
  context_.count("tickets_created");
  run->on_answer({});
}

void Creator::refuse(const RunPtr& run, const std::string& reason) {
  if (!record_failure(context_, run->job->name, {run->job->request.id, reason + '.', true}))
    return run->on_answer(store_has_refused());
  context_.count("tickets_refused");
  run->on_answer({});
}

void Creator::fail(const RunPtr& run, const TrackerAnswer& answer) {
  if (answer.is_refusal()) return refuse(run, answer.error);
  Outcome outcome{Outcome::Kind::kUnreachable, answer.public_error(), answer.wait};
  if (answer.kind == TrackerAnswer::Kind::kUnavailable) outcome.kind = Outcome::Kind::kUnavailable;
  if (answer.wait.count() > 0) outcome.kind = Outcome::Kind::kThrottled;
  run->on_answer(outcome);
}

void Creator::ask(const RunPtr& run, const RequestTemplate& request, OnTrackerAnswer on_answer) {
  ask_tracker(context_, run->connection, request, run->values, std::move(on_answer));
}

}  // namespace slack::tickets
