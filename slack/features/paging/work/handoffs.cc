#include "slack/features/paging/work/handoffs.h"

#include <algorithm>
#include <utility>

#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/review.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::paging {
namespace {

constexpr std::string_view kHandoffPath = "handoff";  // In the schedule's document.
constexpr std::chrono::hours kHandoffNewsFor{1};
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
  HandoffMessage(FeatureContext& context, std::string user, std::string markup, crdt::WallTime time)
      : context_(context), user_(std::move(user)), markup_(std::move(markup)), time_(time) {}

  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    if (time_ + kHandoffNewsFor < context_.cluster_time()) return {work::Attempt::Kind::kWithhold};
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
  crdt::WallTime time_;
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

std::string schedule_config_prefix() { return std::string(kSharedKeyPrefix).append(kScheduleKeys); }

}  // namespace

Handoffs::Handoffs(FeatureContext& context, Outboxes& outboxes)
    : context_(context),
      outboxes_(outboxes),
      scan_(schedule_config_prefix()),
      queue_(context, {.items_per_pass = 4, .rests = true}) {}

std::optional<crdt::Instant> Handoffs::tick() {
  for (const std::string& key : scan_.next(context_)) {
    changed(key.substr(schedule_config_prefix().size()));
  }
  return queue_.run([this](const std::string& name) { examine(name); });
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
    const std::size_t contacts = user.empty() ? 0 : setup.contacts(user).size();
    if (contacts == 0) continue;
    outboxes_.add(provider, user, last.at,
                  crdt::request_id_of({"handoff", name, std::to_string(last.number), user}),
                  std::make_unique<HandoffMessage>(
                      context_, user, handoff_text(name, user, duty, contacts > 1), last.at));
  }
}

}  // namespace slack::paging
