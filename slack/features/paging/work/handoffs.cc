#include "slack/features/paging/work/handoffs.h"

#include <algorithm>
#include <utility>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/review.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::paging {
namespace {

constexpr std::string_view kHandoffPath = "handoff";  // In the schedule's document.
// In the schedule's document, "left/<user>" holds the time at which a peer noticed the leaver.
constexpr std::string_view kLeaversPath = "left";
constexpr std::chrono::hours kHandoffNewsFor{1};
constexpr std::chrono::hours kLeaverNewsFor{20};        // Less than an outbox keeps a message.
constexpr std::chrono::hours kScheduleRecheckEvery{1};  // For deactivations and clock changes.

// The latest change of the person on call that a peer has noticed.
struct Handoff {
  std::uint64_t number = 0;  // The first is only the start of the record, and is not announced.
  crdt::WallTime at{};
  std::string from{};
  std::string to{};

  static auto fields(auto& self) { return std::tie(self.number, self.at, self.from, self.to); }
};

class HandoffMessage final : public work::Message {
 public:
  HandoffMessage(FeatureContext& context, std::string user, std::string markup,
                 crdt::WallTime expires)
      : context_(context), user_(std::move(user)), markup_(std::move(markup)), expires_(expires) {}

  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    if (expires_ < context_.cluster_time()) return {work::Attempt::Kind::kWithhold};
    const Provider* provider = find_provider(kDirectMessages);
    provider->send(
        context_,
        {.id = {}, .user = user_, .contact = {provider}, .markup = {markup_}, .is_handoff = true},
        [on_answer = std::move(on_answer)](const SendResult& result) {
          on_answer(answer_of(result.permanent ? SendResult() : result));
        });
    return {};
  }

  [[nodiscard]] std::string describe() const override { return "a handoff message for " + user_; }

 private:
  FeatureContext& context_;
  std::string user_;
  std::string markup_;
  crdt::WallTime expires_;
};

std::string handoff_text(const std::string& schedule, const std::string& user, const Duty& duty,
                         bool has_phone) {
  if (user != duty.person) {
    return "Your shift for *" + schedule + "* has ended. " +
           (duty.person.empty() ? "Nobody" : mention(duty.person)) + " is on call now.";
  }
  return "📟 You are on call for *" + schedule + '*' +
         (duty.until ? " until " + local_time(*duty.until) : "") + '.' +
         (has_phone ? ""
                    : " You cannot be paged while Slack is down. Add a contact on the console's "
                      "On-call page.");
}

std::string still_open_text(const std::vector<std::string>& alerts) {
  constexpr std::size_t kShownMax = 10;
  if (alerts.empty()) return "\nNo alert is firing.";
  std::string text = "\n" + count_of(alerts.size(), "alert") + " still firing:";
  for (std::size_t i = 0; i < std::min(alerts.size(), kShownMax); ++i) text += "\n• " + alerts[i];
  return alerts.size() > kShownMax ? text + "\nThe console's Alerts page has the rest." : text;
}

std::string leaver_text(const std::string& schedule, const std::string& leaver,
                        const std::vector<Shift>& turns) {
  const auto hole = std::ranges::find(turns, "", &Shift::person);
  return "⚠️ " + mention(leaver) + " is deactivated, and still has turns in *" + schedule +
         "*. " +
         (hole == turns.end() ? "Others in the schedule now get them."
                              : "Nobody is on call from " + local_time(hole->start) + " until " +
                                    local_time(hole->end) + '.') +
         " Add an override, or ask an operator to change the rotation.";
}

std::string schedule_config_prefix() { return std::string(kSharedKeyPrefix).append(kScheduleKeys); }

}  // namespace

Handoffs::Handoffs(AlertWatch& watch, Outboxes& outboxes)
    : context_(watch.context()),
      watch_(watch),
      outboxes_(outboxes),
      scan_(schedule_config_prefix()),
      queue_(context_, {.items_per_pass = 4, .rests = true}) {}

std::optional<crdt::Instant> Handoffs::tick() {
  for (const std::string& key : scan_.next(context_)) {
    changed(key.substr(schedule_config_prefix().size()));
  }
  return queue_.run([this](const std::string& name) { examine(name); });
}

void Handoffs::person_changed(const std::string& user) {
  const auto named = schedules_.find(user);
  if (named == schedules_.end()) return;
  for (const std::string& schedule : named->second) changed(schedule);
}

void Handoffs::announce_leavers(OnCallSetup& setup, const std::string& name,
                                const Schedule& schedule, const crdt::Document& stored) {
  const crdt::WallTime now = setup.peer().now;
  const Provider& provider = *find_provider(kDirectMessages);
  const std::vector<std::string> people = schedule.people();
  for (const std::string& user : people) {
    schedules_[user].insert(name);
    const std::string path = crdt::child_path(kLeaversPath, user);
    const crdt::Leaf* noticed = stored.winner(path);
    const auto since = schedule.deactivated.find(user);
    // A peer whose clock is behind must not take a deactivation that others see for a return.
    const bool returned = since == schedule.deactivated.end();
    if (returned ? noticed == nullptr : since->second > now) continue;
    const auto turns =
        turns_left_by(user, schedule, setup.peer().utc_offset, now, now + kLookAhead);
    if (!returned && turns.empty()) continue;
    if (returned || noticed == nullptr) {
      if (context_.owns(kPagingOwnerKey)) {
        context_.update(schedule_key(name), now, [&](crdt::Edit& edit) {
          returned ? edit.remove(path) : edit.write(path, pack(now));
        });
      } else {
        queue_.wait_until(name, context_.now().steady + work::kOwnerWait);
      }
      continue;
    }
    const auto at = unpack<crdt::WallTime>(noticed->value);
    if (at + kLeaverNewsFor < now || !can_send(context_, provider)) continue;
    // An outbox sends each id once, and a person can leave twice.
    const std::string occasion = std::to_string(at.time_since_epoch().count());
    for (const std::string& other : people) {
      if (!PersonId(other).is_slack_user()) continue;
      if (schedule.deactivated.contains(other) && schedule.deactivated.at(other) <= now) continue;
      outboxes_.add(provider, other, at,
                    crdt::request_id_of({"leaver", name, user, occasion, other}),
                    std::make_unique<HandoffMessage>(
                        context_, other, leaver_text(name, user, turns), at + kLeaverNewsFor));
    }
  }
}

void Handoffs::examine(const std::string& name) {
  const crdt::Instant steady = context_.now().steady;
  OnCallSetup setup(context_);
  const auto schedule = setup.schedule(name);
  const auto document = context_.copy_of(schedule_key(name));
  if (!document || setup.incomplete()) return queue_.wait_until(name, steady + work::kRepairWait);
  const crdt::Leaf* stored = document->winner(kHandoffPath);
  const Handoff last = stored == nullptr ? Handoff() : unpack<Handoff>(stored->value);
  if (!schedule) return store_shift_persona(context_, last.to, name, "");
  publish_zone_rules(context_, schedule->zone);
  const crdt::WallTime now = setup.peer().now;
  const Duty duty = duty_at(*schedule, setup.peer().utc_offset, now);
  const crdt::WallTime recheck = now + kScheduleRecheckEvery;
  queue_.wait_until(name, steady + (std::min(duty.until.value_or(recheck), recheck) - now));
  announce_leavers(setup, name, *schedule, *document);

  if (last.number == 0 || last.to != duty.person) {
    // Peers whose clocks or data differ must not overrule each other, so only the owner writes.
    if (!context_.owns(kPagingOwnerKey)) return queue_.wait_until(name, steady + work::kOwnerWait);
    store_shift_persona(context_, last.to, name, "");
    context_.update(schedule_key(name), now, [&](crdt::Edit& edit) {
      edit.write(kHandoffPath, pack(Handoff{last.number + 1, now, last.to, duty.person}));
    });
    return;
  }
  // Both sides of a partition may have made a handoff, to different people.
  for (const std::string& user : schedule->people()) {
    if (user != last.to) store_shift_persona(context_, user, name, "");
  }
  store_shift_persona(context_, last.to, name, schedule->persona);
  const Provider& provider = *find_provider(kDirectMessages);
  if (last.number == 1 || last.at + kHandoffNewsFor < now || !can_send(context_, provider)) return;
  for (const std::string& user : {last.to, last.from}) {
    const std::size_t contacts = PersonId(user).is_slack_user() ? setup.contacts(user).size() : 0;
    if (contacts == 0) continue;
    std::string text = handoff_text(name, user, duty, contacts > 1);
    if (user == duty.person) text += still_open_text(watch_.firing_for(name));
    outboxes_.add(provider, user, last.at,
                  crdt::request_id_of({"handoff", name, std::to_string(last.number), user}),
                  std::make_unique<HandoffMessage>(context_, user, std::move(text),
                                                   last.at + kHandoffNewsFor));
  }
}

}  // namespace slack::paging
