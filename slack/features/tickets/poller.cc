#include "slack/features/tickets/poller.h"

#include <algorithm>

#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/features/tickets/creator.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::tickets {
namespace {

constexpr std::string_view kPollStatusPath = "polls";
constexpr std::chrono::seconds kTurnAfter{20};       // Per peer that is ahead.
constexpr std::chrono::seconds kTurnCheckEvery{10};  // The ranks can change meanwhile.
constexpr std::uint64_t kFailedRoundsReported = 3;

bool is_of_tracker(std::string_view trackers, const std::string& identity) {
  return trackers.empty() || trackers.contains(identity);
}

}  // namespace

void Poller::wake() {
  if (idle_since_) return;
  idle_since_ = context_.now().steady;
  check_at_ = *idle_since_ + kRoundEvery;
}

bool Poller::changed(const work::Change&) {
  const auto connection = Connection::of(context_.settings().of<incident::TrackerSettings>());
  if (!connection) return true;
  const std::uint64_t rounds = stored_status(*connection).rounds;
  if (std::exchange(rounds_seen_, rounds) != rounds && idle_since_)
    idle_since_ = context_.now().steady;
  return true;
}

std::optional<crdt::Instant> Poller::tick() {
  const crdt::Instant now = context_.now().steady;
  if (round_ || !idle_since_) return std::nullopt;
  if (now < check_at_) return check_at_;
  const auto connection = Connection::of(context_.settings().of<incident::TrackerSettings>());
  PollStatus status = connection ? stored_status(*connection) : PollStatus();
  std::deque<std::string> rows = connection ? next_rows(status) : std::deque<std::string>();
  if (!connection || rows.empty()) return idle_since_ = std::nullopt;

  const OwnerRank rank = context_.live_rank("tickets");
  const crdt::Instant turn = *idle_since_ + kRoundEvery + kTurnAfter * static_cast<int>(rank.index);
  const auto pause =
      work::Ledger(context_, documents::kTickets.key()).status().paused_until - context_.now().wall;
  if (pause.count() > 0 && pause <= kThrottledWaitMax) idle_since_ = now;
  if (now < turn || idle_since_ == now) return check_at_ = now + kTurnCheckEvery;
  Round& round = round_.emplace(Round{*connection, std::move(status), std::move(rows)});
  find_site(context_, round.connection, [this, &round](const TrackerAnswer& answer) {
    answer.kind == TrackerAnswer::Kind::kOk ? poll_task(round) : stop_round(round, answer);
  });
  return round_ ? std::nullopt : std::optional(check_at_);
}

PollStatus Poller::stored_status(const Connection& connection) const {
  const auto stored =
      context_.inspect(documents::kTickets.key(), [](const crdt::Document& document) {
        const crdt::Leaf* leaf = document.winner(kPollStatusPath);
        return leaf == nullptr ? PollStatus() : unpack<PollStatus>(leaf->value);
      });
  PollStatus status = stored && stored->tracker == connection.identity() ? *stored : PollStatus();
  status.tracker = connection.identity();
  std::erase_if(status.missing, [&](const auto& entry) { return !index_.is_watched(entry.first); });
  return status;
}

// Continues after the cursor, and then from the first row.
std::deque<std::string> Poller::next_rows(const PollStatus& status) const {
  std::deque<std::string> rows;
  const auto take = [&](const std::string& row, std::string_view) {
    if (rows.size() == kTasksPerRound || (!rows.empty() && row == rows.front())) return false;
    rows.push_back(row);
    return true;
  };
  index_.scan_watched(status.cursor, take);
  if (!status.cursor.empty()) index_.scan_watched("", take);
  return rows;
}

void Poller::poll_task(Round& round) {
  round.states.clear();
  for (; !round.rows.empty(); round.rows.pop_front()) {
    round.status.cursor = round.rows.front();
    const TaskName name = TicketIndex::task_of(round.rows.front());
    const auto task = read_stored_task(context_, name);
    if (!task || !task->is_watched) continue;
    round.links = task->ticket.links;
    round.marker = marker_of(name, *task);
    return poll_link(round);
  }
  end_round(round, "");
}

void Poller::poll_link(Round& round) {
  ask_tracker(context_, round.connection, round.connection.tracker->read,
              {{"ticket", round.links.at(round.states.size()).id}},
              [this, &round](const TrackerAnswer& answer) { on_read(round, answer); });
}

void Poller::on_read(Round& round, const TrackerAnswer& answer) {
  using Kind = TrackerAnswer::Kind;
  // The id of a ticket from another tracker can be refused as malformed.
  const bool is_foreign = round.links.at(round.states.size()).tracker != round.status.tracker;
  const bool is_absent =
      answer.kind == Kind::kMissing || (is_foreign && answer.kind == Kind::kRefused);
  if (answer.kind != Kind::kOk && !is_absent) return stop_round(round, answer);
  round.has_reached = true;
  round.states.push_back(follow_link(round, answer.value));
  round.states.size() < round.links.size() ? poll_link(round) : conclude_task(round);
}

// A project that has been renamed looks like another one. Its tickets still have their markers.
TicketState Poller::follow_link(Round& round, const nlohmann::json& ticket) {
  incident::TicketLink& link = round.links.at(round.states.size());
  auto present = link_in(round.connection, ticket);
  const bool is_same = link.tracker == round.status.tracker ||
                       (present && (present->url == link.url || has_marker(ticket, round.marker)));
  if (!is_same) return TicketState::kElsewhere;
  if (present && (present->url != link.url || present->tracker != link.tracker)) {
    present->id = link.id;  // A ticket that has moved has its new id only in its new project.
    replace_link(context_, TicketIndex::task_of(round.rows.front()), link, *present);
    link = *std::move(present);
  }
  return state_of(round.connection, ticket);
}

void Poller::stop_round(Round& round, const TrackerAnswer& answer) {
  round.has_reached |= answer.kind != TrackerAnswer::Kind::kUnreachable &&
                       answer.kind != TrackerAnswer::Kind::kUnsent;
  if (answer.wait.count() > 0) {
    work::Ledger ledger(context_, documents::kTickets.key());
    work::DestinationStatus shared = ledger.status();
    shared.paused_until = context_.now().wall + answer.wait;
    shared.error = answer.public_error();
    ledger.write(std::move(shared));
  }
  end_round(round, answer.public_error());
}

// Closing or deleting one of two tickets does not finish the task, because it may be the duplicate.
void Poller::conclude_task(Round& round) {
  const std::string row = std::move(round.rows.front());
  round.rows.pop_front();
  round.status.missing.erase(row);
  const auto best = std::ranges::min_element(round.states);
  if (*best == TicketState::kOpen || *best == TicketState::kElsewhere) return poll_task(round);
  const incident::TicketLink& link =
      round.links.at(static_cast<std::size_t>(best - round.states.begin()));
  if (*best != TicketState::kMissing) {
    record_closure(context_, TicketIndex::task_of(row), link,
                   *best == TicketState::kDone ? incident::kDone : incident::kCanceled);
  } else if (round.status.missing.size() < kMissingListedMax) {
    round.status.missing[row] = link.name;  // Linear's addresses contain the title.
  }
  poll_task(round);
}

void Poller::end_round(Round& round, const std::string& error) {
  PollStatus& status = round.status;
  if (!error.empty() && status.error.empty()) context_.warn("could not read a ticket: " + error);
  status.error = error;
  status.failed_rounds = error.empty() ? 0 : status.failed_rounds + 1;
  if (round.has_reached) ++status.rounds;
  context_.update(documents::kTickets.key(), context_.slack_time(),
                  [&](crdt::Edit& edit) { edit.write(kPollStatusPath, pack(status)); });
  rounds_seen_ = status.rounds;
  round_.reset();
  idle_since_.reset();
  wake();
}

Findings Poller::findings(const Connection& connection) const {
  const PollStatus status = stored_status(connection);
  std::size_t own = 0;
  std::size_t foreign = 0;
  index_.scan_watched("", [&](const std::string&, std::string_view trackers) {
    ++(is_of_tracker(trackers, status.tracker) ? own : foreign);
    return true;
  });
  Findings findings;
  if (own > 0 && status.failed_rounds >= kFailedRoundsReported) {
    findings.push_back({"failing-tracker",
                        "Closed tickets do not finish their tasks. " + status.error,
                        "Test the tracker in the console, and correct it with `muster settings "
                        "set tracker`"});
  }
  std::vector<std::string> missing;
  for (const auto& [row, name] : status.missing) missing.push_back(name);
  if (!missing.empty()) {
    findings.push_back({"missing-tickets",
                        "These tickets are deleted, moved or hidden from the token, so their "
                        "tasks stay open: " +
                            comma_list(missing),
                        "Check the token's access, or finish the tasks in Muster"});
  }
  if (foreign > 0) {
    findings.push_back({"former-tracker",
                        "Open tasks whose tickets are in a former tracker or project, and are not "
                        "watched: " +
                            std::to_string(foreign),
                        "Finish these tasks in Muster when their tickets are closed", false});
  }
  return findings;
}

}  // namespace slack::tickets
