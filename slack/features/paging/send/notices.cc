#include "slack/features/paging/send/notices.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/grammar/verbs.h"
#include "slack/domain/incident/model/entry_names.h"
#include "slack/domain/incident/notices/notices.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/local_time.h"
#include "slack/domain/people/notice_choices.h"
#include "slack/features/paging/send/allowance.h"
#include "slack/features/paging/send/transmit.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {
namespace {

std::vector<Contact> contacts_for_notice(OnCallSetup& setup, const Notice& notice) {
  const Provider* direct = find_provider(kDirectMessages);
  if (notice.via == Notice::Via::kChannel) return {Contact{direct}};
  std::vector<Contact> contacts = setup.contacts(notice.to);
  std::erase_if(contacts, [&](const Contact& contact) {
    if (notice.only_by != nullptr && contact.provider != notice.only_by) return true;
    if (notice.via == Notice::Via::kDirectMessage) return contact.provider != direct;
    if (notice.via == Notice::Via::kOutsideSlack &&
        (contact.provider == direct || contact.provider->is_read_by_program))
      return true;
    return (contact.is_urgent_only() && notice.via != Notice::Via::kAllContacts) ||
           !contact.provider->takes_notices;
  });
  return contacts;
}

// The receipts of one contact's notices.
class NoticeReceipts {
 public:
  NoticeReceipts(FeatureContext& context, Recipient recipient)
      : recipient_(std::move(recipient)),
        ledger_(context, recipient_.contact.provider->outbox_key()) {}

  [[nodiscard]] crdt::RequestId message_id(const Occasion& occasion) const {
    return recipient_.contact.address.empty() ? occasion.id : own_id(occasion);
  }

  [[nodiscard]] bool has(const Occasion& occasion) const {
    return ledger_.has_receipt(ledger_.receipt_key(occasion.at, own_id(occasion)));
  }

  void add(const Occasion& message, const std::vector<Occasion>& covered) {
    for (const Occasion& one : covered)
      ledger_.add_receipt(ledger_.receipt_key(one.at, own_id(one)));
    ledger_.add_receipt(ledger_.receipt_key(message.at, message_id(message)));
  }

 private:
  [[nodiscard]] crdt::RequestId own_id(const Occasion& occasion) const {
    return crdt::request_id_of(
        {to_string(occasion.id), recipient_.user, recipient_.contact.address});
  }

  Recipient recipient_;
  work::Ledger ledger_;
};

// A refusal is not retried. One by Slack is about a single user or channel, and is only logged.
work::AttemptResult answer_to_notice(const Recipient& recipient, const SendResult& result) {
  if (!result.permanent) return answer_of(result);
  if (recipient.contact.provider->name == kDirectMessages) return {};
  return {work::AttemptResult::Kind::kRefused, result.error + " (for " + recipient.user + ')'};
}

class NoticeMessage final : public work::Message {
 public:
  NoticeMessage(FeatureContext& context, Outboxes& outboxes, Notice notice, const Contact& contact)
      : context_(context),
        throttle_(outboxes.throttle()),
        cause_(outboxes.cause()),
        notice_(std::move(notice)),
        recipient_{notice_.to, contact},
        receipts_(context, recipient_) {}

  [[nodiscard]] crdt::RequestId id() const { return receipts_.message_id(notice_.occasion); }
  [[nodiscard]] std::string lane() const { return recipient_.route() + " (notices)"; }

  [[nodiscard]] std::optional<NoticeContent> news() const {
    if (context_.cluster_time() > notice_.expires) return std::nullopt;
    return notice_.compose([this](const Occasion& occasion) { return receipts_.has(occasion); });
  }

  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    using Kind = work::Attempt::Kind;
    const crdt::Instant now = context_.now().steady;
    const Contact& contact = recipient_.contact;
    OnCallSetup setup(context_);
    const bool is_listed = std::ranges::contains(contacts_for_notice(setup, notice_), contact);
    // A peer that cannot send must leave no receipt, which would keep the others from sending.
    if (setup.incomplete() || !can_send(context_, contact))
      return {.kind = Kind::kPostpone, .until = now + work::kRepairWait};
    const auto content = news();
    if (!is_listed || !content) return {Kind::kWithhold};
    // Notices must not use up the texts that pages need.
    if (const auto wait = wait_for_cap(context_, recipient_, Cap::kTests))
      return {.kind = Kind::kPostpone, .until = now + *wait};
    if (const auto pause = throttle_.pause_of(contact))
      return {.kind = Kind::kPostpone, .until = pause->ask_again_at};
    if (throttle_.is_busy(*contact.provider)) return {Kind::kWait};
    start(*content, std::move(on_answer));
    return {};
  }

  [[nodiscard]] std::string describe() const override {
    return "a notice (" + std::string(notice_.kind) + ") for " + notice_.to;
  }

 private:
  // Another peer's receipt can destroy this message before the result arrives.
  void start(const NoticeContent& content, OnAnswer on_answer) {
    throttle_.begin(*recipient_.contact.provider);
    auto on_result = [&context = context_, &throttle = throttle_, recipient = recipient_,
                      occasion = notice_.occasion, covers = content.covers, what = describe(),
                      on_answer = std::move(on_answer)](const SendResult& result) {
      throttle.end(recipient.contact, result);
      if (result.error.empty()) count_toward_cap(context, recipient, Cap::kTests);
      if (result.permanent) context.warn(what + " was refused: " + result.error);
      if (result.error.empty() || result.permanent)
        NoticeReceipts(context, recipient).add(occasion, covers);
      on_answer(answer_to_notice(recipient, result));
    };
    transmit_notice(context_, to_string(id()), recipient_, notice_.kind, content,
                    std::move(on_result));
  }

  FeatureContext& context_;
  Throttle& throttle_;
  Outboxes::Cause cause_;
  Notice notice_;
  Recipient recipient_;
  NoticeReceipts receipts_;
};

}  // namespace

bool queue_notice(FeatureContext& context, Outboxes& outboxes, const Notice& notice) {
  OnCallSetup setup(context);
  bool has_news = false;
  for (const Contact& contact : contacts_for_notice(setup, notice)) {
    auto message = std::make_unique<NoticeMessage>(context, outboxes, notice, contact);
    if (!can_send(context, contact) || !message->news()) continue;
    has_news = true;
    const std::string lane = message->lane();
    const crdt::RequestId id = message->id();
    outboxes.add(*contact.provider, lane, notice.occasion.at, id, std::move(message));
  }
  return has_news;
}

Addressee::Addressee(FeatureContext& context, Outboxes& outboxes, std::string user,
                     bool may_use_slack)
    : context_(context),
      outboxes_(outboxes),
      user_(std::move(user)),
      is_in_slack_(may_use_slack && carries_to(context, Carrier::kSlack, user_)) {}

std::string Addressee::time(crdt::WallTime time) const {
  return is_in_slack_ ? local_time(time)
                      : users::zoned_text(context_, users::zone_of(context_, user_), time);
}

std::string Addressee::bold(const std::string& schedule) const {
  const std::string name = EntryNames(context_).schedule(schedule);
  return is_in_slack_ ? '*' + name + '*' : name;
}

void Addressee::tell(const PersonalNotice& notice) const {
  const crdt::WallTime expires = notice.occasion.at + notice.news_for;
  if (expires < context_.cluster_time() || !users::wants_notice(context_, user_, notice.kind))
    return;
  NoticeContent content{{notice.text}};
  if (!is_in_slack_) {
    content = {{notice.title}, notice.console_path};
    for (const std::string_view line : grammar::split(notice.text, '\n'))
      content.markup.emplace_back(line);
    content.markup.emplace_back("Choose your notices in the console, under On-call.");
  }
  const auto compose = [content, is_outdated = notice.is_outdated](const WasTold&) {
    return is_outdated && is_outdated() ? std::nullopt : std::optional(content);
  };
  queue_notice(
      context_, outboxes_,
      {notice.kind, user_, is_in_slack_ ? Notice::Via::kDirectMessage : Notice::Via::kOutsideSlack,
       notice.occasion, expires, compose});
}

}  // namespace slack::paging
