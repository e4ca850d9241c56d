#include "slack/workspace/persona/front/status_events.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/persona/model/profile.h"
#include "slack/workspace/persona/model/settings.h"

namespace slack::persona {
namespace {

struct Admission {
  Queue queue = Queue::kNone;
  Overload overload = Overload::kNone;
};

Admission admit_request(const Directory& directory, const PersonaSettings& limits,
                        const std::string& installation, bool retry) {
  if (directory.size(installation, Queue::kRequest) < limits.queue_size) return {Queue::kRequest};
  if (directory.size(installation, Queue::kDeadLetter) >= limits.dead_letter_size)
    return {.overload = Overload::kNoRetry};
  return retry ? Admission{Queue::kDeadLetter} : Admission{.overload = Overload::kRetry};
}

}  // namespace

std::string changed_user(const EventCallback& callback) {
  return string_at(child(parse_json(callback.event_json).value_or(nullptr), "user"), "id");
}

Overload record_user_change(FeatureContext& context, PersonaStore& store, const Account& account,
                            const EventCallback& callback, const nlohmann::json& event) {
  const auto user = store.user(account);
  if (!user) return Overload::kRetry;
  const std::string id = crdt::to_hex(crdt::big_endian(callback.id.high));
  if (user->mode == Mode::kAbsent || user->history.has_sighting(id)) return Overload::kNone;
  const auto tokens = TokenStore(context).read(account);
  if (!tokens) return Overload::kRetry;
  if (!tokens->token) return Overload::kNone;

  const nlohmann::json& profile = child(child(event, "user"), "profile");
  const Sighting& latest = user->history.latest();
  // An incomplete profile cannot be the first. The owner is about to read the whole one.
  if (user->history.sightings.empty() && !profile.contains("display_name")) return Overload::kNone;
  Sighting sighting = read_sighting(profile, *user);
  sighting.time = change_time(callback, event, latest.time);
  // A late event from before the user's consent does not replace the read that follows it.
  sighting.granted =
      sighting.time > tokens->token->granted ? tokens->token->granted : latest.granted;

  const bool is_request =
      user->mode == Mode::kActive && sighting.time >= latest.time && sighting.emoji != latest.emoji;
  Admission admission{user->request.queue};  // A newer request takes the place of an older one.
  if (is_request && admission.queue == Queue::kNone) {
    admission = admit_request(store.directory(), context.settings().of<PersonaSettings>(),
                              account.installation, callback.retry);
  }
  if (admission.overload != Overload::kNone) {
    const bool dropped = admission.overload == Overload::kNoRetry;
    context.count(dropped ? "persona_requests_dropped" : "persona_requests_deferred");
    context.log(context.trace(), "refused the status change of " + account.name() +
                                     (dropped ? ": both queues are full" : ": the queue is full"));
    return admission.overload;
  }
  const bool stored = store.update(account, [&](User& changed) {
    changed.history.observe(id, sighting, context.cluster().partitioned());
    if (is_request) changed.request = {admission.queue, context.now().wall, context.trace()};
  });
  if (stored && is_request) {
    context.count("persona_requests");
    context.log(context.trace(),
                "queued the status change of " + account.name() + " from a user_change event");
  }
  return stored ? Overload::kNone : Overload::kRetry;
}

}  // namespace slack::persona
