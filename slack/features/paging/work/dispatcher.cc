#include "slack/features/paging/work/dispatcher.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/providers/http.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {
namespace {

constexpr std::size_t kBundledPagesMax = 20;  // Their token must fit into a Slack button.

// Only the pages of one lane share a message or slow each other down. A storm of one service then
// delays no page of another, and quiet pages delay no urgent one.
std::string lane_of(const Recipient& recipient, const ChannelId& home, const Page& page) {
  return recipient.route() + (home.is_service() ? ' ' + home.channel : "") +
         (page.alerts.is_quiet ? " (quiet)" : "");
}

class Withdrawal final : public work::Message {
 public:
  Withdrawal(FeatureContext& context, HttpCall call, int attempts)
      : context_(context), call_(std::move(call)), attempts_left_(attempts) {}

  // A provider that refuses the call, such as an ntfy server without it, is not asked again. The
  // push merely stays on the phone.
  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    if (attempts_left_-- <= 0) return {work::Attempt::Kind::kWithhold};
    request_provider(
        context_, call_,
        [retries = attempts_left_ > 0, on_answer = std::move(on_answer)](const HttpResult& result) {
          const bool busy = result.status == 429 || result.status >= 500;
          on_answer(result.status == 0 || (busy && retries) ? work::answer_of(result)
                                                            : work::Answer());
        });
    return {};
  }

  [[nodiscard]] std::string describe() const override { return "the withdrawal of a push"; }

 private:
  FeatureContext& context_;
  HttpCall call_;
  int attempts_left_;
};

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

void Dispatcher::queue(const ChannelId& incident, const Page& page, const Recipient& recipient,
                       std::uint32_t steps) {
  const std::string route = recipient.route();
  const crdt::RequestId id =
      crdt::request_id_of({"page message", incident.name(), page.id, route, std::to_string(steps)});
  const crdt::WallTime due = page.steps.at(steps - 1).at + recipient.contact.after;
  const std::string lane = lane_of(recipient, incident, page);
  outboxes_.add(*recipient.contact.provider, lane, due, id,
                std::make_unique<PageMessage>(
                    *this, QueuedPage{{incident, page.id}, recipient, to_string(id), due, lane}));
}

void Dispatcher::queue_withdrawal(const Page& page, const Recipient& recipient,
                                  const PageOutcome& sent) {
  const Provider& provider = *recipient.contact.provider;
  if (provider.withdrawal == nullptr || sent.external_id.empty() || sent.bundled ||
      !can_send(context_, recipient.contact))
    return;
  HttpCall call = provider.withdrawal(provider.settings_in(context_.settings()), recipient.contact,
                                      page.id, sent.external_id);
  // An open alert can be days old, and an outbox drops messages of that age.
  const crdt::WallTime hour = std::chrono::floor<std::chrono::hours>(context_.cluster_time());
  outboxes_.add(
      provider, recipient.route(), provider.opens_alert ? std::max(sent.at, hour) : sent.at,
      crdt::request_id_of({"withdrawal", page.id, sent.external_id}),
      std::make_unique<Withdrawal>(context_, std::move(call), provider.withdrawal_attempts));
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
  bundle.steps.emplace_back(PageRef{found.incident, found.page.value().id}, steps);
  bundle.content.pages.push_back(std::move(found));
  return true;
}

// Whoever answers the newest message about an incident expects that to answer the earlier ones.
void Dispatcher::add_unanswered(MessageContent& content, const std::string& user) {
  const FoundPage first = content.pages.front();
  const auto document = context_.copy_of(first.incident.pages_key());
  if (!document || !first.page || !first.page->has_alerts) return;
  for (Page& page : read_pages(*document)) {
    if (content.pages.size() + content.unanswered.size() >= kBundledPagesMax) return;
    if (!page.has_alerts || !page.waiting() || page.start.target != first.page->start.target ||
        page.alerts.is_quiet != first.page->alerts.is_quiet ||
        content.has({first.incident, page.id}) || std::ranges::count(page.people(), user) == 0) {
      continue;
    }
    FoundPage found{first.incident, std::move(page)};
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
  OnCallSetup setup(context_);
  const bool listed = std::ranges::count(setup.contacts(recipient.user), recipient.contact) > 0;
  // The message stays due if the clock has been set back.
  Bundle bundle{std::max(context_.cluster_time(), queued.due), {}, {}};
  if (!(listed || setup.incomplete()) || steps_to_add(bundle, *found, recipient) == 0)
    return {Kind::kWithhold};
  const bool bundles = !recipient.contact.provider->opens_alert;
  if (bundles && !pace_.admits(queued.lane, now)) return {Kind::kWait};
  // The page is about to be held or stopped. A receipt would drop the message even if it is not.
  if (!add_to(bundle, *found, recipient))
    return {.kind = Kind::kPostpone, .until = now + work::kPollEvery};
  if (const auto wait = wait_for_cap(context_, recipient)) {
    record_failure(bundle, recipient, "the limit for 15 minutes has been reached", false);
    return {.kind = Kind::kPostpone, .until = now + *wait};
  }
  for (const PageRef& other : queued_.at(queued.lane)) {
    if (!bundles || bundle.steps.size() == kBundledPagesMax) break;
    if (const auto more = store_.find(other)) add_to(bundle, *more, recipient);
  }
  if (bundles) add_unanswered(bundle.content, recipient.user);
  const bool signs_in = is_personal(recipient.contact) &&
                        addresses_.belongs_to(recipient.user, recipient.contact.address);
  transmit(context_, queued.id, recipient, bundle.content, signs_in,
           [this, bundle, recipient, due = queued.due, lane = queued.lane,
            on_answer = std::move(on_answer)](const SendResult& result) {
             metrics_.count(*recipient.contact.provider, result, context_.cluster_time() - due);
             record(bundle, recipient, result);
             if (result.error.empty()) pace_.count(lane, context_.now().steady);
             work::Answer answer = answer_of(result);
             if (result.permanent) answer.error += " (for " + recipient.user + ')';
             on_answer(answer);
           });
  return {};
}

// What looks permanent can be particular to one peer, such as a mail server that does not relay for
// it. The others have had their turn when a peer is refused for the second time.
void Dispatcher::record(const Bundle& bundle, const Recipient& recipient,
                        const SendResult& result) {
  const std::string route = recipient.route();
  const bool refused_before = refused_.erase(route) > 0;
  if (!result.error.empty()) {
    context_.count(kPageAttemptsFailed.name);
    if (result.permanent && !refused_before) refused_.insert(route);
    return record_failure(bundle, recipient, result.error, result.permanent && refused_before);
  }
  context_.count(kPageMessagesSent.name);
  count_toward_cap(context_, recipient);
  const std::string external_id = recipient.contact.provider->revise == nullptr
                                      ? result.external_id
                                      : revisable_id(result.external_id, bundle.content);
  for (const auto& [ref, steps] : bundle.steps) {
    store_.record_sent(ref, route,
                       {.steps = steps,
                        .at = context_.cluster_time(),
                        .bundled = bundle.steps.size() > 1,
                        .external_id = external_id});
  }
}

void Dispatcher::record_failure(const Bundle& bundle, const Recipient& recipient,
                                const std::string& error, bool final) {
  const auto grace = final ? std::chrono::seconds(0) : recipient.contact.provider->failure_grace;
  for (const auto& [ref, steps] : bundle.steps) {
    store_.record_failure(ref, recipient.route(),
                          {.steps = steps, .at = context_.cluster_time() + grace, .final = final},
                          error);
  }
}

}  // namespace slack::paging
