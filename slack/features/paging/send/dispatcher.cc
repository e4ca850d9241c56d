#include "slack/features/paging/send/dispatcher.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {
namespace {

constexpr std::size_t kBundledPagesMax = 20;  // Their token must fit into a Slack button.

// Only the pages of one lane share a message or slow each other down. A storm of one service then
// delays no page of another, and quiet pages delay no urgent one.
std::string lane_of(const Recipient& recipient, const Home& home, const Page& page) {
  return recipient.route() + (home.is_service() ? ' ' + home.service() : "") +
         (page.alerts.is_quiet ? " (quiet)" : "");
}

}  // namespace

class Dispatcher::PageMessage final : public work::Message {
 public:
  PageMessage(Dispatcher& dispatcher, QueuedPage queued)
      : dispatcher_(dispatcher),
        queued_(std::move(queued)),
        lane_(dispatcher.queued_.try_emplace(queued_.lane).first),
        entry_(lane_->second.insert(queued_.ref)) {}
  PageMessage(const PageMessage&) = delete;
  PageMessage& operator=(const PageMessage&) = delete;

  ~PageMessage() override {
    lane_->second.erase(entry_);
    if (lane_->second.empty()) dispatcher_.queued_.erase(lane_);
  }

  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    return dispatcher_.send(queued_, std::move(on_answer));
  }

  [[nodiscard]] std::string describe() const override {
    return "a page for " + queued_.recipient.user + " about " + queued_.ref.incident.name();
  }

 private:
  Dispatcher& dispatcher_;
  QueuedPage queued_;
  std::map<std::string, std::multiset<PageRef>>::iterator lane_;
  std::multiset<PageRef>::iterator entry_;
};

void Dispatcher::queue(const Home& incident, const Page& page, const Recipient& recipient,
                       std::uint32_t steps) {
  const std::string route = recipient.route();
  const bool repeats = attempt_owed(page, route, steps).repeats > 0;
  const crdt::WallTime due = message_due(page, recipient, steps - 1).value();
  // An early message can become needless, and its receipt must not settle the usual one.
  const bool is_early = due < page.notified_at(steps - 1, recipient.user) + recipient.contact.after;
  const crdt::RequestId id =
      crdt::request_id_of({repeats ? "repeated page message" : "page message", incident.name(),
                           page.id, route, std::to_string(steps) + (is_early ? pack(due) : "")});
  const std::string lane = lane_of(recipient, incident, page);
  outboxes_.add(*recipient.contact.provider, lane, due, id,
                std::make_unique<PageMessage>(
                    *this, QueuedPage{{incident, page.id}, recipient, to_string(id), due, lane}));
}

std::uint32_t Dispatcher::steps_to_add(const Bundle& bundle, const FoundPage& found,
                                       const Recipient& recipient) const {
  const bool waiting = found.waiting() || crdt::injected(crdt::Bug::kPageSentAfterAcknowledgement);
  if (!waiting || !found.page || bundle.content.has({found.incident, found.page->id})) return 0;
  return steps_owed(*found.page, recipient, context_.cluster_time(), bundle.delays_at);
}

bool Dispatcher::add_to(Bundle& bundle, FoundPage found, const Recipient& recipient) {
  const std::uint32_t steps = steps_to_add(bundle, found, recipient);
  if (steps == 0 || !(watch_.describe(found) || !found.waiting())) return false;
  bundle.content.attempts.push_back(attempt_owed(found.page.value(), recipient.route(), steps));
  bundle.content.pages.push_back(std::move(found));
  return true;
}

// Whoever answers the newest message about an incident expects that to answer the earlier ones.
void Dispatcher::add_unanswered(MessageContent& content, const std::string& user) {
  const FoundPage first = content.pages.front();
  const auto home = alerts::own_facts_of(context_, first.incident);
  if (!home || !first.page || !first.page->has_alerts) return;
  for (const Page& page : home->pages) {
    if (content.pages.size() + content.unanswered.size() >= kBundledPagesMax) return;
    if (!page.has_alerts || !page.waiting() || page.start.target != first.page->start.target ||
        page.alerts.is_quiet != first.page->alerts.is_quiet ||
        content.has({first.incident, page.id}) || !std::ranges::contains(page.people(), user)) {
      continue;
    }
    FoundPage found{first.incident, page};
    if (watch_.describe(found) && !found.alerts.empty())
      content.unanswered.push_back(std::move(found));
  }
}

work::Attempt Dispatcher::send(const QueuedPage& queued, work::Message::OnAnswer on_answer) {
  using Kind = work::Attempt::Kind;
  const Recipient& recipient = queued.recipient;
  const crdt::Instant now = context_.now().steady;
  const auto found = store_.find(queued.ref);
  // A peer that cannot send must leave no receipt, which would keep the others from sending.
  if (!found || !can_send(context_, recipient.contact)) {
    return {.kind = Kind::kPostpone, .until = now + work::kRepairWait};
  }
  // The answer or the resolution may be about to arrive.
  if (context_.isolation().is_returning)
    return {.kind = Kind::kPostpone, .until = now + work::kPollEvery};
  OnCallSetup setup(context_);
  const bool listed = std::ranges::contains(setup.contacts(recipient.user), recipient.contact);
  // The message stays due if the clock has been set back.
  Bundle bundle{std::max(context_.cluster_time(), queued.due), {}};
  if (steps_to_add(bundle, *found, recipient) == 0) return {Kind::kWithhold};
  // A contact that was removed by mistake gets the message when it is back.
  if (!listed && !setup.incomplete())
    return {.kind = Kind::kPostpone, .until = now + work::kPollEvery};
  const bool bundles = !recipient.contact.provider->opens_alert;
  if (bundles && !pace_.admits(queued.lane, now)) return {Kind::kWait};
  // The page is about to be held or stopped. A receipt would drop the message even if it is not.
  if (!add_to(bundle, *found, recipient))
    return {.kind = Kind::kPostpone, .until = now + work::kPollEvery};
  const Provider& provider = *recipient.contact.provider;
  const auto postpone = [&](crdt::Instant until, const std::string& reason, bool is_outage) {
    outcomes_.record_delay({recipient, bundle.content, queued.due, {}}, reason, is_outage);
    return work::Attempt{.kind = Kind::kPostpone, .until = until};
  };
  if (const auto wait = wait_for_cap(context_, recipient))
    return postpone(now + *wait, "the limit for 15 minutes has been reached", false);
  if (const auto pause = outboxes_.throttle().pause_of(recipient.contact))
    return postpone(pause->ask_again_at, pause->reason, true);
  if (outboxes_.throttle().is_busy(provider)) return {Kind::kWait};
  for (const PageRef& other : queued_.at(queued.lane)) {
    if (!bundles || bundle.content.pages.size() == kBundledPagesMax) break;
    if (const auto more = store_.find(other)) add_to(bundle, *more, recipient);
  }
  if (bundles) add_unanswered(bundle.content, recipient.user);
  start(queued, {recipient, std::move(bundle.content), queued.due, context_.cluster_time()},
        std::move(on_answer));
  return {};
}

void Dispatcher::start(const QueuedPage& queued, Sending sending,
                       work::Message::OnAnswer on_answer) {
  const auto shared = std::make_shared<const Sending>(std::move(sending));
  const Recipient& recipient = shared->recipient;
  const bool signs_in = is_personal(recipient.contact) &&
                        addresses_.belongs_to(recipient.user, recipient.contact.address);
  outboxes_.throttle().begin(*recipient.contact.provider);
  transmit(context_, queued.id, recipient, shared->content, signs_in,
           [this, shared, lane = queued.lane,
            on_answer = std::move(on_answer)](const SendResult& result) {
             outboxes_.throttle().end(shared->recipient.contact, result);
             const bool is_final = outcomes_.record(*shared, result);
             if (result.error.empty()) {
               count_toward_cap(context_, shared->recipient);
               pace_.count(lane, context_.now().steady);
             }
             work::AttemptResult answer = answer_of(result);
             if (result.permanent) answer.error += " (for " + shared->recipient.user + ')';
             if (is_final) answer.kind = work::AttemptResult::Kind::kRefused;
             on_answer(answer);
           });
}

}  // namespace slack::paging
