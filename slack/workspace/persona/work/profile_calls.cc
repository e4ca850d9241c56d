#include "slack/workspace/persona/work/profile_calls.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/injected_bugs.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/persona/model/profile.h"

namespace slack::persona {
namespace {

constexpr int kRefusalsUntilFinal = 5;       // About half a minute.
constexpr std::size_t kErrorBytesMax = 100;  // Slack's codes are shorter.

void record_write_result(User& user, const std::string& key, const ApiOutcome& outcome) {
  const auto found = user.history.writes.find(key);
  const bool may_have_happened = outcome.verdict == ApiVerdict::kUnknown &&
                                 !crdt::injected(crdt::Bug::kTimedOutWriteForgotten);
  if (found == user.history.writes.end() || may_have_happened) return;
  if (outcome.verdict != ApiVerdict::kDone) {
    user.history.writes.erase(found);
    return;
  }
  ProfileWrite& write = found->second;
  write.confirmed = true;
  const nlohmann::json profile = child(outcome.json(), "profile");
  if (write.half == kName) {
    if (profile.contains("display_name")) write.value = read_sighting(profile, user).values[kName];
  } else if (const Avatar avatar = read_avatar(profile);
             !avatar.id.empty() && !write.content.empty()) {
    write.value = avatar.id;
    write.fingerprint.clear();
  }
}

}  // namespace

std::string_view method_for(const ProfileWrite& write) {
  if (write.half == kName) return kSetProfile;
  return write.content.empty() ? kDeletePhoto : kSetPhoto;
}

void ProfileCalls::read(const PersonaTurn& turn, bool sweep, Attempts& attempts, const Done& done) {
  const auto record = [this, sweep, granted = turn.token->granted, sent = bench_.now(),
                       known = turn.user.history.latest().time](User& user,
                                                                const ApiOutcome& outcome) {
    if (outcome.verdict != ApiVerdict::kDone) return;
    Sighting sighting = read_sighting(child(outcome.json(), "profile"), user);
    // The time errs on the early side, so that the read cannot hide a newer event. It is rounded
    // down because the fraction of an event_ts can be a counter.
    const crdt::WallTime date = outcome.date.value_or(known);
    const crdt::WallTime earliest =
        std::chrono::floor<std::chrono::seconds>(date - (bench_.now() - sent));
    sighting.time =
        std::max({known + std::chrono::microseconds(1), earliest, std::min(granted, date)});
    sighting.granted = granted;
    sighting.read_until = outcome.date ? *outcome.date + std::chrono::seconds(1) : sighting.time;
    if (sweep) {
      std::erase_if(user.refusals, [](const auto& entry) {
        return entry.second.restores || may_clear(entry.second.error);
      });
      if (sighting.shows_same(user.history.latest())) return;
      bench_.context.count("persona_sweep_repairs");
    }
    user.history.observe(bench_.store.new_id(), sighting, bench_.context.cluster().partitioned());
  };
  send(turn, {kGetProfile, json_text({{"user", turn.account.user}}), kReadTopic, "", record},
       attempts, done);
}

bool ProfileCalls::write(const PersonaTurn& turn, ProfileWrite write, Attempts& attempts,
                         const Done& done) {
  Call call{method_for(write), "{}", kHalfTopics[write.half], write.content, {}, write.restores};
  if (call.method == kSetProfile) {
    call.arguments = json_text({{"profile", {{"display_name", write.content}}}});
  } else if (call.method == kSetPhoto) {
    auto picture = bench_.store.picture(write.content);
    if (!picture) return false;
    call.arguments = std::move(picture->bytes);
    write.fingerprint = picture->fingerprint;
  }
  std::string key = bench_.store.new_id();
  if (!bench_.store.update(turn.account,
                           [&](User& user) { key = user.history.record(key, write); }))
    return false;
  call.record = [key](User& user, const ApiOutcome& outcome) {
    record_write_result(user, key, outcome);
  };
  bench_.context.log(turn.user.request.trace,
                     "calling " + std::string(call.method) + " for " + turn.account.name());
  send(turn, std::move(call), attempts, done);
  return true;
}

void ProfileCalls::send(const PersonaTurn& turn, Call call, Attempts& attempts, const Done& done) {
  const Account account = turn.account;
  const CallTarget target{account.installation, call.method, {}, turn.token->access};
  const Refusal refusal{call.content, turn.plan.state.emoji_since, turn.token->granted,
                        call.restores};
  const TraceId trace = turn.user.request.trace;
  std::string arguments = std::exchange(call.arguments, {});
  const auto completed = [=, this, &attempts](const ApiOutcome& outcome) {
    const bool succeeded = outcome.verdict == ApiVerdict::kDone;
    attempts.running = false;
    bool final = false;
    if (!succeeded && outcome.verdict != ApiVerdict::kRateLimited) {
      bench_.context.log(
          trace, std::string(call.method) + " for " + account.name() + " failed: " + outcome.error);
      attempts.error = outcome.error;
      const bool exhausted = attempts.fail(bench_.now()) >= kRefusalsUntilFinal;
      const bool revoked = bench_.tokens.erase_if_revoked(account, target.token, outcome);
      // An expired token is about to be rotated or deleted.
      const bool passing = outcome.transient() || outcome.error == "token_expired";
      final = !revoked && !passing && (exhausted || !may_clear(outcome.error));
    }
    if (succeeded || final) attempts = {};
    if (final) bench_.context.count("persona_refusals");
    bench_.store.update(account, [&](User& user) {
      call.record(user, outcome);
      if (final)
        (user.refusals[call.topic] = refusal).error = outcome.error.substr(0, kErrorBytesMax);
      const auto old = user.refusals.find(call.topic);
      // Restoring the user's own name does not show that the refused one would now be accepted.
      if (succeeded && old != user.refusals.end() && old->second.content == call.content)
        user.told.erase(call.topic);
      if (succeeded) user.refusals.erase(call.topic);
    });
    done(succeeded);
  };
  attempts.running = bench_.context.slack().call(target, std::move(arguments), completed);
}

}  // namespace slack::persona
