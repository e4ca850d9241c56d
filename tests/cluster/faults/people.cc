#include "tests/cluster/faults/people.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "node/cli/common/blocks_text.h"
#include "node/cli/common/slack_request.h"
#include "node/demo/language/people.h"
#include "tests/cluster/balancer.h"
#include "tests/support/seed.h"

namespace tests {
namespace {

using Kind = TypedCommand::Kind;
using std::chrono::milliseconds;

constexpr milliseconds kThinkMax{40};     // The longest pause between a user's commands.
constexpr std::size_t kRecentTasks = 24;  // Changes target only the newest tasks.

// Names have a fixed width, so that none is a prefix of another.
std::string numbered(const char* before, int number) {
  char name[32];
  std::snprintf(name, sizeof name, "%s%06d", before, number);
  return name;
}

std::string room_of(int job) { return numbered("room-", (job - 1) / People::kTasksPerRoom); }

node::HttpCall call_of(const TypedCommand& command, const std::string& trigger,
                       const std::string& secret) {
  node::cli::SlashCommand slash;
  slash.user_id = command.user;
  slash.user_name = "somebody";
  slash.channel_id = node::cli::channel_id_of(command.room);
  slash.channel_name = command.room;
  slash.text = command.text;
  slash.trigger_id = trigger;
  return node::cli::signed_call(slash, secret);
}

std::string text_of(const node::HttpAnswer& answer) {
  return node::cli::draw_body(answer.body, {false, {}});
}

}  // namespace

crdt::Result<std::string> list_of(std::uint16_t port, const std::string& secret,
                                  const std::string& room) {
  const TypedCommand list{.room = room, .user = "UREADER", .text = "list all"};
  node::HttpClient client("127.0.0.1", port, People::kAnswerWithin);
  const auto answer = client.call(call_of(list, node::cli::fresh_trigger_id(), secret));
  if (!answer) return answer.error();
  if (answer->status != 200) return crdt::Error("a " + std::to_string(answer->status));
  return text_of(*answer);
}

People::People(Listeners listeners, History& history, std::uint64_t seed)
    : listeners_(std::move(listeners)), history_(history) {
  crdt::Rng rng(seed_of(seed));
  for (int person = 0; person < kPeople; ++person) {
    threads_.emplace_back([this, own = rng.next()] { work(own); });
  }
}

void People::finish() {
  done_ = true;
  set_paused(false);
  for (std::thread& thread : threads_) {
    if (thread.joinable()) thread.join();
  }
}

void People::set_paused(bool paused) {
  paused_ = paused;
  paused_.notify_all();
}

void People::wait_for_commands(int commands) const {
  const int wanted = sent_count_ + commands;
  for (int now = sent_count_; now < wanted; now = sent_count_) sent_count_.wait(now);
}

std::vector<std::string> People::rooms() const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> rooms;
  for (int job = 1; job <= jobs_; job += kTasksPerRoom) rooms.push_back(room_of(job));
  return rooms;
}

void People::work(std::uint64_t seed) {
  crdt::Rng rng(seed_of(seed));
  while (!done_) {
    send_command(rng, draw_command(rng));
    ++sent_count_;
    sent_count_.notify_all();
    std::this_thread::sleep_for(
        milliseconds(rng.below(static_cast<std::uint64_t>(kThinkMax.count()))));
    paused_.wait(true);
  }
}

TypedCommand People::draw_command(crdt::Rng& rng) {
  const std::lock_guard lock(mutex_);
  const std::uint64_t percent = rng.below(100);
  if (tasks_.empty() || percent < 20) return draw_add();
  const std::size_t recent = std::min(kRecentTasks, tasks_.size());
  Task& task = tasks_[tasks_.size() - 1 - rng.below(recent)];
  TypedCommand command{.room = task.room, .user = numbered("UANN", ++markers_)};
  if (percent < 45) {
    command.text = "list all";
    return command;
  }
  command.job = task.job;
  int& changes = percent < 75 ? task.rewordings : task.assigns;
  if (++changes > kChangesPerTask) return draw_add();
  if (percent < 75) {
    command.kind = Kind::kReword;
    command.marker = numbered("v", markers_);
    command.text = task.label + ": " + task.job + " " + command.marker;
  } else {
    command.kind = Kind::kAssign;
    command.marker = numbered("UBOB", markers_);
    command.text = task.label + " <@" + command.marker + ">";
  }
  return command;
}

// REQUIRES: mutex_ is held.
TypedCommand People::draw_add() {
  TypedCommand command{.kind = Kind::kAdd, .user = numbered("UANN", ++markers_)};
  ++jobs_;
  command.room = room_of(jobs_);
  command.job = command.marker = numbered("job-", jobs_);
  command.text = "add " + command.job;
  return command;
}

void People::send_command(crdt::Rng& rng, TypedCommand command) {
  const auto listeners = static_cast<std::uint64_t>(listeners_.count);
  const bool duplicated = rng.below(100) < 5;  // Slack or a proxy delivers it twice.
  const bool resigned = rng.below(2) == 0;
  const Kind kind = command.kind;
  // A single peer may fail to answer a list, so that is not retried. A balancer must answer.
  const int tries = kind == Kind::kList && listeners > 1 ? 1 : kTriesMax;
  const std::string trigger = node::cli::fresh_trigger_id();
  node::HttpCall call = call_of(command, trigger, listeners_.signing_secret);
  std::uint64_t listener = rng.below(listeners);
  const History::Handle handle = history_.typed(command);
  bool acknowledged = false;
  bool was_forwarded_again = false;
  for (int i = 0; i < tries && !acknowledged; ++i) {
    if (i > 0 && listeners > 1) listener = (listener + 1 + rng.below(listeners - 1)) % listeners;
    if (i > 0 && resigned) call = call_of(command, trigger, listeners_.signing_secret);
    acknowledged = try_once(handle, 1 + static_cast<int>(listener), call, was_forwarded_again);
  }
  if (acknowledged && duplicated && kind != Kind::kList) {
    try_once(handle, 1 + static_cast<int>(rng.below(listeners)), call, was_forwarded_again);
  }
  // After a balancer's retry, the task can have the suffix of a peer that never answered.
  if (acknowledged && kind == Kind::kAdd && !was_forwarded_again)
    remember(history_.command(handle));
}

bool People::try_once(History::Handle handle, int listener, const node::HttpCall& call,
                      bool& was_forwarded_again) {
  node::HttpClient client("127.0.0.1", listeners_.port(listener), kAnswerWithin);
  const std::size_t attempt = history_.sent(handle, listener);
  const auto answer = client.call(call);
  if (!answer)
    return history_.record_response(handle, attempt, std::nullopt, answer.error().message);
  was_forwarded_again |= Balancer::has_retried(*answer);
  history_.record_peer(handle, attempt, listeners_.peer(listener, *answer));
  const std::string text = text_of(*answer);
  if (answer->status != 200) {
    return history_.record_response(handle, attempt, std::nullopt,
                                    std::to_string(answer->status) + " " + text);
  }
  return history_.record_response(handle, attempt, text, {});
}

void People::remember(const TypedCommand& added) {
  if (added.attempts.size() != 1) return;  // After a retry, the task may have two numbers.
  const Attempt& attempt = added.attempts.front();
  std::string label;
  for (const ShownTask& task : tasks_in(attempt.answer)) {
    if (task.shows(added.job)) label = task.label;
  }
  if (label.empty()) return;
  const char letter = static_cast<char>('a' + attempt.peer - 1);
  if (label.back() != letter) label += letter;
  const std::lock_guard lock(mutex_);
  tasks_.push_back({.room = added.room, .job = added.job, .label = label});
}

}  // namespace tests
