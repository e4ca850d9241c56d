#include "simulation/run/ticket_workload.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "simulation/core/node_clock.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/documents.h"

namespace simulation {
namespace {

constexpr Duration kTicketsSettleWithin = 30min;
constexpr Duration kTrackerExecutesWithin = 40s;
constexpr const char* kTrackerRefusal = "the project is locked";

// One crash leaves the other peers connected. After two, a peer can lack what a stopped one knows.
bool can_separate_peers(const Plan& plan) {
  std::size_t crashes = 0;
  for (const auto& fault : plan.faults) {
    if (is_about_slack(fault.kind) || fault.kind == FaultKind::kClockStep) continue;
    const bool is_crash = fault.kind == FaultKind::kCrash || fault.kind == FaultKind::kPowerLoss;
    if (!is_crash || (crashes += fault.nodes.size()) > 1) return true;
  }
  return false;
}

}  // namespace

void TicketWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.tickets == 0) return;
  context_.cluster.outbound().set_tracker(
      [this](NodeIndex sender, const auto& call, const auto& then) {
        receive(sender, call, then);
      });
  for (std::size_t i = 0; i < options.tickets; ++i) {
    chores_.push_back({"chore " + std::to_string(i) + " for later", i % 2 == 0});
    context_.scheduler.at(random_.between(0us, options.length * 7 / 8), [this, i, &options] {
      ask_for_ticket(i, context_.cluster.placement().route(random_.below(options.nodes)));
    });
  }
}

void TicketWorkload::ask_for_ticket(std::size_t chore, NodeIndex peer) {
  const auto on_declared = [=, this](const AdminClient::Response& declared) {
    const std::string id = slack::string_at(slack::child(declared.body, "incident"), "id");
    if (id.empty()) return;
    const std::string tasks = "/api/v1/incidents/" + id + "/tasks";
    const auto on_asked = [=, this](const AdminClient::Response& asked) {
      if (asked.status / 100 == 2) chores_[chore].incident = id;
    };
    context_.admin.ask(
        peer, {"POST", tasks, {{"text", chores_[chore].text}}},
        [=, this](const AdminClient::Response& added) {
          const std::string task = slack::string_at(slack::child(added.body, "task"), "number");
          if (task.empty()) return;
          context_.admin.ask(peer, {"POST", tasks + '/' + task + "/ticket", {{"confirm", true}}},
                             on_asked);
        });
  };
  context_.admin.ask(peer, {"POST", "/api/v1/incidents", {{"title", "Chores"}}}, on_declared);
}

TicketWorkload::Chore* TicketWorkload::chore_in(const slack::HttpCall& call) {
  const auto found =
      std::ranges::find_if(chores_, [&](const Chore& one) { return call.body.contains(one.text); });
  return found == chores_.end() ? nullptr : &*found;
}

void TicketWorkload::receive(NodeIndex sender, const slack::HttpCall& call,
                             const slack::OnHttpResult& on_result) {
  Scheduler& scheduler = context_.scheduler;
  Chore* chore = chore_in(call);
  // The sender keeps looking while the tracker delays a request that it can no longer take back.
  const Time looked_at = looked_at_[sender];
  // Requests that create a ticket fail four times as often.
  const std::uint64_t roll = scheduler.now() < context_.plan.options.length
                                 ? random_.below(chore == nullptr ? 80 : 20)
                                 : 100;
  const auto answer = [&](Duration delay, const slack::HttpResult& result) {
    scheduler.after(delay, [on_result, result] { on_result(result); });
  };
  const Duration delay = random_.between(5ms, chore == nullptr ? Duration(200ms) : Duration(3s));
  if (roll < 4) {
    scheduler.after(random_.between(0us, kTrackerExecutesWithin),
                    [this, sender, call, chore, looked_at] {
                      if (chore != nullptr) execute(sender, call, looked_at);
                    });
    answer(call.timeout, {.error = "no answer in time"});
  } else if (roll < 6) {
    if (chore != nullptr && roll == 4) execute(sender, call, looked_at);
    answer(delay, {502});
  } else if (roll == 6) {
    answer(delay, {429, 3s});
  } else if (roll == 7) {
    answer(delay, {.error = "connection refused", .unsent = true});
  } else if (roll == 8 && chore != nullptr) {
    chore->was_refused = true;
    answer(delay, {.status = 403, .body = kTrackerRefusal});
  } else {
    answer(delay, execute(sender, call, looked_at));
  }
}

slack::HttpResult TicketWorkload::execute(NodeIndex sender, const slack::HttpCall& call,
                                          Time looked_at) {
  const Time now = context_.scheduler.now();
  const std::size_t issue = tracker_.issues.size();
  slack::HttpResult result = tracker_.serve(call, kRunBegins + now);
  const bool is_search = call.url.contains("page=") || call.url.ends_with("/jql");
  if (is_search) looked_at_[sender] = now;
  Chore* chore = chore_in(call);
  if (chore == nullptr || tracker_.issues.size() == issue) return result;
  const Duration lag = tracker_.settings().kind == "jira" ? Duration(tracker_.index_lag) : 0us;
  chore->creations.push_back({issue, sender, looked_at, now + lag});
  if (chore->gets_closed) {
    context_.scheduler.after(random_.between(0us, 90s), [this, issue] {
      tracker_.issues[issue].state = slack::fake::TrackerIssue::State::kDone;
    });
  }
  return result;
}

void TicketWorkload::check_duplicates(const Chore& chore) {
  for (std::size_t second = 1; second < chore.creations.size(); ++second) {
    for (std::size_t first = 0; first < second; ++first) {
      const Creation& a = chore.creations[first];
      const Creation& b = chore.creations[second];
      if (a.sender != b.sender && b.looked_at <= a.listed_at && can_separate_peers(context_.plan))
        continue;
      context_.verdict.fail({Check::kTicketIsCreatedOnce,
                             crdt::concat(name_of(b.sender), " created ", tracker_.name_of(b.issue),
                                          " for \"", chore.text, "\", which had ",
                                          tracker_.name_of(a.issue), " from ", name_of(a.sender)),
                             context_.scheduler.now()});
    }
  }
}

std::optional<Failure> TicketWorkload::shortfall(const Chore& chore, NodeIndex peer) {
  const AdminClient::Response answer =
      read_from(context_, peer, "/api/v1/incidents/" + chore.incident + "/tasks");
  const nlohmann::json& tasks = slack::child(answer.body, "tasks");
  const nlohmann::json task = tasks.empty() ? nlohmann::json() : tasks.front();
  const std::string ticket = slack::child(task, "ticket").dump();
  const bool is_linked = std::ranges::any_of(chore.creations, [&](const Creation& one) {
    return ticket.contains('"' + tracker_.url_of(one.issue) + '"');
  });
  const bool shows_refusal = chore.was_refused && ticket.contains(kTrackerRefusal);
  const std::string detail = crdt::concat(name_of(peer), " shows the task ", task.dump());
  if (!is_linked && !shows_refusal)
    return Failure{Check::kTicketIsCreatedOrRefused, detail, context_.scheduler.now()};
  if (slack::true_at(task, "finished") != (is_linked && chore.gets_closed))
    return Failure{Check::kClosedTicketFinishesTask, detail, context_.scheduler.now()};
  return std::nullopt;
}

void TicketWorkload::audit(const HealedCluster& healed) {
  const Time deadline = context_.scheduler.now() + kTicketsSettleWithin;
  for (const Chore& chore : chores_) {
    if (chore.incident.empty() ||
        !context_.coverage.runs_unless(
            healed.affected.contains(slack::documents::kIncident.key(chore.incident)),
            Check::kTicketIsCreatedOrRefused))
      continue;
    for (const NodeIndex peer : healed.peers) {
      std::optional<Failure> failure;
      while ((failure = shortfall(chore, peer)) && context_.scheduler.now() < deadline &&
             !context_.verdict.failure())
        healed.pass(20s);
      if (failure) return context_.verdict.fail(*failure);
    }
    context_.coverage.ran(Check::kClosedTicketFinishesTask);
    context_.coverage.ran(Check::kTicketIsCreatedOnce);
    check_duplicates(chore);
  }
  // Without an open ticket, the peers must fall silent.
  for (slack::fake::TrackerIssue& issue : tracker_.issues)
    issue.state = slack::fake::TrackerIssue::State::kDone;
  for (Chore& chore : chores_) chore.gets_closed = true;
  for (std::size_t seen = 0; tracker_.requests != seen && !context_.verdict.failure();) {
    if (context_.scheduler.now() > deadline + kTicketsSettleWithin)
      return context_.verdict.fail(
          {Check::kClosedTicketFinishesTask,
           "every ticket is closed, and the peers keep calling the tracker",
           context_.scheduler.now()});
    seen = tracker_.requests;
    healed.pass(150s);
  }
}

}  // namespace simulation
