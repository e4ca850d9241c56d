#include "slack/features/paging/send/pushes.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "slack/features/paging/pages/steps.h"
#include "slack/features/paging/providers/http.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::paging {
namespace {

constexpr std::chrono::seconds kOwnerPollsEvery{10};
constexpr std::chrono::seconds kOthersPollEvery{60};

class Withdrawal final : public work::Message {
 public:
  Withdrawal(FeatureContext& context, Throttle& throttle, const Provider& provider, HttpCall call)
      : context_(context),
        throttle_(throttle),
        provider_(provider),
        call_(std::move(call)),
        attempts_left_(provider.withdrawal_attempts) {}

  // A provider that refuses the call, such as an ntfy server without it, is not asked again. The
  // push merely stays on the phone.
  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    using Kind = work::Attempt::Kind;
    if (attempts_left_ <= 0) return {Kind::kWithhold};
    if (const auto pause = throttle_.pause_of({&provider_}))
      return {.kind = Kind::kPostpone, .until = pause->ask_again_at};
    if (throttle_.is_busy(provider_)) return {Kind::kWait};
    throttle_.begin(provider_);
    request_provider(context_, call_,
                     [&throttle = throttle_, &provider = provider_, retries = --attempts_left_ > 0,
                      on_answer = std::move(on_answer)](const HttpResult& result) {
                       throttle.end({&provider}, result);
                       const bool busy = result.status == 429 || result.status >= 500;
                       work::AttemptResult answer;
                       if (result.status == 0 || (busy && retries))
                         answer = work::answer_of(result);
                       answer.retry_after = {};  // The throttle keeps it.
                       on_answer(answer);
                     });
    return {};
  }

  [[nodiscard]] std::string describe() const override { return "the withdrawal of a push"; }

 private:
  FeatureContext& context_;
  Throttle& throttle_;
  const Provider& provider_;
  HttpCall call_;
  int attempts_left_;
};

std::string tag_of_message(const SentMessage& message) {
  std::vector<std::string> pages;
  pages.reserve(message.pages.size());
  for (const NamedPage& one : message.pages) pages.push_back(one.page);
  return tag_of_pages(std::move(pages));
}

}  // namespace

std::vector<Pushes::Push> Pushes::pushes_of(const Home& incident, const Page& page) const {
  std::vector<Push> pushes;
  const auto add = [&](const std::string& route, crdt::WallTime at, const auto& read_message) {
    const Provider* provider = find_provider(provider_name_in(route));
    if (provider == nullptr || provider->withdrawal == nullptr ||
        at + provider->withdrawn_within <= context_.cluster_time()) {
      return;
    }
    SentMessage message = read_message();
    const bool is_known =
        std::ranges::any_of(pushes, [&](const Push& one) { return one.message.id == message.id; });
    if (!is_known && (!message.id.empty() || provider->poll != nullptr))
      pushes.push_back({provider, route, at, std::move(message)});
  };
  const auto about_this = [&](const std::string& id) {
    return [&incident, &page, id] { return SentMessage{id, false, {{incident.name(), page.id}}}; };
  };
  for (const PageReceipt& receipt : page.receipts)
    add(receipt.route, receipt.at, [&] { return unpack<SentMessage>(receipt.message); });
  for (const auto& [route, sent] : page.sent) {
    if (!sent.external_id.empty() && !sent.bundled)
      add(route, sent.at, about_this(sent.external_id));
  }
  for (const auto& [route, failed] : page.failed) {
    if (!failed.final) add(route, failed.at, about_this(""));
  }
  return pushes;
}

void Pushes::follow(const Home& incident, const Page& page, OnCallSetup& setup) {
  for (const Push& push : pushes_of(incident, page)) {
    if (page.waiting() && !page.hold) {
      const bool repeats = push.provider->poll != nullptr && !push.message.id.empty() &&
                           push.at + push.provider->polled_for > context_.cluster_time();
      if (repeats) polled_.try_emplace(push.message.id, Polled{push, next_poll()});
      continue;
    }
    if (push.message.pages.size() > 1 && any_page_waits(push)) continue;
    const std::vector<Recipient> recipients = recipients_of(page, setup);
    const auto recipient = std::ranges::find(recipients, push.route, &Recipient::route);
    if (recipient != recipients.end()) {
      withdraw(push, recipient->contact);
    } else if (push.provider->poll != nullptr) {
      withdraw(push, {push.provider});  // It must stop repeating, even if its contact has gone.
    }
  }
}

// A page that has not reached this peer may be waiting.
bool Pushes::any_page_waits(const Push& push) {
  return std::ranges::any_of(push.message.pages, [&](const NamedPage& named) {
    const auto found = store_.find(named.ref());
    return !found || !found->page || (found->page->waiting() && !found->page->hold);
  });
}

void Pushes::withdraw(const Push& push, const Contact& contact) {
  const Provider& provider = *push.provider;
  if (!can_send(context_, contact)) return;
  const std::string tag = tag_of_message(push.message);
  HttpCall call =
      provider.withdrawal(provider.settings_in(context_.settings()), contact, tag, push.message.id);
  // An open alert can be days old, and an outbox drops messages of that age.
  const crdt::WallTime hour = std::chrono::floor<std::chrono::hours>(context_.cluster_time());
  outboxes_.add(
      provider, push.route, provider.opens_alert ? std::max(push.at, hour) : push.at,
      crdt::request_id_of({"withdrawal", tag, push.message.id}),
      std::make_unique<Withdrawal>(context_, outboxes_.throttle(), provider, std::move(call)));
}

crdt::Instant Pushes::next_poll() const {
  const bool is_owner = context_.owner_rank(kPagingOwnerKey).index == 0;
  return context_.now().steady + (is_owner ? kOwnerPollsEvery : kOthersPollEvery);
}

// Polls go one at a time, which leaves room for messages.
std::optional<crdt::Instant> Pushes::tick() {
  const crdt::Instant now = context_.now().steady;
  while (!is_polling_ && !polled_.empty()) {
    const auto next =
        std::ranges::min_element(polled_, {}, [](const auto& one) { return one.second.due; });
    auto& [push, due] = next->second;
    const Provider& provider = *push.provider;
    if (due > now) return due;
    if (push.at + provider.polled_for < context_.cluster_time() || !can_send(context_, provider) ||
        !any_page_waits(push)) {
      polled_.erase(next);
    } else if (const auto pause = outboxes_.throttle().pause_of({&provider})) {
      due = pause->ask_again_at;
    } else if (outboxes_.throttle().is_busy(provider)) {
      return now + work::kPollEvery;
    } else {
      due = next_poll();
      poll(push);
    }
  }
  return std::nullopt;
}

void Pushes::poll(const Push& push) {
  const Provider& provider = *push.provider;
  is_polling_ = true;
  outboxes_.throttle().begin(provider);
  request_provider(context_,
                   provider.poll(provider.settings_in(context_.settings()), push.message.id),
                   [this, push](const HttpResult& result) {
                     is_polling_ = false;
                     outboxes_.throttle().end({push.provider}, result);
                     if (!push.provider->is_acknowledged(result)) return;
                     const std::string user = push.route.substr(0, push.route.find(' '));
                     for (const auto* pages : {&push.message.pages, &push.message.unanswered}) {
                       for (const NamedPage& one : *pages) store_.acknowledge(one.ref(), user);
                     }
                   });
}

}  // namespace slack::paging
