#include "slack/workspace/persona/work/examiner.h"

#include <algorithm>

#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/persona/model/picture_document.h"
#include "slack/workspace/persona/model/settings.h"

namespace slack::persona {

bool Examiner::changed(const work::Change& change) {
  const std::string_view key = change.key;
  if (const auto account = Account::from_key(documents::kPersonas.prefix, key)) {
    const auto user = bench_.store.index(*account);
    const bool queued = user && user->request.queue == Queue::kRequest;
    bench_.agenda.wake(*account, queued ? kStatusLane : kOwnerLane);
  } else if (const auto holder = Account::from_key(documents::kSlackToken.prefix, key)) {
    if (*holder != holder->bot()) bench_.agenda.wake(*holder);
  } else if (documents::kResponder.has(key)) {
    const std::string_view user = key.substr(documents::kResponder.prefix.size());
    for (const Account& one : bench_.store.directory().accounts_of(user)) bench_.agenda.wake(one);
  } else if (documents::kPicture.has(key)) {
    bench_.context.update(std::string(key), bench_.context.slack_time(), delete_if_unclaimed);
  }
  return true;
}

std::optional<crdt::Instant> Examiner::tick() {
  for (const std::string& key : scan_.next(bench_.context)) changed({key});
  const auto deadline = bench_.agenda.run([this](const Account& account) { examine(account); });
  if (!scan_.done()) return bench_.now() + work::kSlicePause;
  refill_queues();
  report_sizes();
  return deadline;
}

Backlog Examiner::backlog() const {
  const Directory::Totals totals = bench_.store.directory().totals();
  Backlog backlog{totals.requests + totals.dead_letters, notifier_.errors(), {}};
  backlog.refused.merge(applier_.errors());
  return backlog;
}

void Examiner::examine(const Account& account) {
  FeatureContext& context = bench_.context;
  if (!bench_.agenda.owns(account.installation)) return bench_.agenda.wake(account);
  auto user = bench_.store.user(account);
  const auto tokens = bench_.tokens.read(account);
  // Peers that have the OAuth settings serve the users who have tokens.
  if (!user || !tokens || (tokens->stored && !context.settings().oauth())) {
    applier_.advance({account});  // Frees a lane that the user may have reserved.
    if (context.settings().oauth()) bench_.agenda.wake_after(account, work::kRepairWait);
    return;
  }
  PersonaTurn turn{account, *std::move(user)};
  const QueuedRequest& request = turn.user.request;
  turn.since = request.queue == Queue::kNone ? context.now().wall : request.since;
  if (turn.user.mode != Mode::kAbsent) turn.token = tokens->token;
  if (turn.token) turn.plan = plan_profile(turn.user, turn.token->granted, context.slack_time());

  // The echo of an upload looks like the user's own photo until Slack has answered the call.
  if (!applier_.calling(account)) photo_saver_.advance(turn);
  applier_.advance(turn);
  importer_.advance(turn);
  check_emoji(bench_, emoji_, turn);
  if (request.queue != Queue::kNone && !applier_.calling(account)) finish_request(turn);
  cleaner_.advance(turn, turn.user.mode == Mode::kAbsent || notifier_.advance(turn));
}

// The calls for a stuck user continue, but must not keep the dead letters waiting.
void Examiner::finish_request(const PersonaTurn& turn) {
  if (!turn.plan.done() && !applier_.stuck(turn.account)) return;
  if (!bench_.store.update(turn.account, [](User& user) { user.request = {}; })) return;
  if (!turn.plan.done())
    return bench_.context.log(turn.user.request.trace,
                              "retrying " + turn.account.name() + " outside the queue");
  const std::chrono::duration<double, std::milli> took = bench_.context.now().wall - turn.since;
  bench_.context.sample(Metric::kRequestLifecycle, std::max(took.count(), 0.0));
  bench_.context.log(turn.user.request.trace,
                     "finished the status change of " + turn.account.name());
}

void Examiner::refill_queues() {
  const std::size_t room = bench_.context.settings().of<PersonaSettings>().queue_size;
  for (const Account& account : bench_.store.directory().refill_candidates(room)) {
    if (!bench_.agenda.owns(account.installation)) continue;
    bench_.store.update(account, [](User& user) {
      if (user.request.queue == Queue::kDeadLetter) user.request.queue = Queue::kRequest;
    });
  }
}

void Examiner::report_sizes() {
  const Directory::Totals totals = bench_.store.directory().totals();
  const auto report = [&](Metric metric, std::size_t Directory::Totals::* size) {
    if (!reported_ || totals.*size != (*reported_).*size)
      bench_.context.sample(metric, static_cast<double>(totals.*size));
  };
  report(Metric::kQueueSize, &Directory::Totals::requests);
  report(Metric::kDeadLetterQueueSize, &Directory::Totals::dead_letters);
  report(Metric::kOnboardedUsers, &Directory::Totals::users);
  report(Metric::kDatastoreSize, &Directory::Totals::json_bytes);
  reported_ = totals;
}

}  // namespace slack::persona
