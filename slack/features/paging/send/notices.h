// Sends notices. A *notice* is a quiet message that is no page: it asks for no answer, and does not
// escalate.
//
// Every peer derives the same notices and queues them. The outboxes' receipts are all that is
// stored, and make each contact get a notice once, across peers and restarts.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/features/paging/pages/page_store.h"
#include "slack/features/paging/send/outboxes.h"

namespace slack::paging {

// Something to tell once. All peers must give it the same values. Its receipt expires by `at`.
struct Occasion {
  crdt::WallTime at{};
  crdt::RequestId id{};
};

struct NoticeContent {
  std::vector<std::string> markup;  // The title, and then the lines. Only Slack takes no lines.
  std::string console_path{};       // Where to read more, such as "/alerts".
  std::vector<PageRef> renews{};    // If there are any, the link acknowledges these pages again.
  std::vector<Occasion> covers{};   // What a bundle tells. See WasTold.
  bool is_urgent = false;           // Only for StrandedAlarm.
};

// Whether an earlier notice to the same contact has covered the occasion.
using WasTold = std::function<bool(const Occasion&)>;

struct Notice {
  enum class Via {
    kContacts,       // Those of a person or a room that take quiet pages.
    kDirectMessage,  // Only the one in Slack.
    kOutsideSlack,   // The others of kContacts that a person reads.
    kChannel,        // `to` is a channel in Slack.
    kAllContacts,    // Also those that are only for urgent pages.
  };

  std::string_view kind;  // A literal. Webhooks receive it.
  std::string to;
  Via via = Via::kContacts;
  Occasion occasion;       // Its id must differ between recipients.
  crdt::WallTime expires;  // It is dropped if it has not been sent by then.
  // Runs for each contact before queueing and before each attempt. Returns nothing if there is no
  // news.
  std::function<std::optional<NoticeContent>(const WasTold&)> compose;
  const Provider* only_by = nullptr;  // If set, it goes only to that provider's contacts.
};

// Queues the notice for each contact that has not had it. Returns whether `compose` had news for
// any contact.
bool queue_notice(FeatureContext& context, Outboxes& outboxes, const Notice& notice);

// Its texts are markup. A person can turn off the kinds in users::kNoticeKinds.
struct PersonalNotice {
  std::string_view kind;
  Occasion occasion;
  std::string title;  // Slack does not show it.
  std::string text;
  std::chrono::hours news_for{20};  // Less than an outbox keeps a message.
  std::string console_path = "/on-call/me";
  std::function<bool()> is_outdated{};
};

// Words and queues the notices for one person. They go to Slack if the person has an account, and
// otherwise to their quiet contacts.
class Addressee {
 public:
  Addressee(FeatureContext& context, Outboxes& outboxes, std::string user,
            bool may_use_slack = true);

  [[nodiscard]] bool is_in_slack() const { return is_in_slack_; }
  [[nodiscard]] std::string time(crdt::WallTime time) const;
  [[nodiscard]] std::string span(crdt::WallTime start, crdt::WallTime end) const {
    return " from " + time(start) + " until " + time(end);
  }
  // Writes a schedule's shown name, which is bold in Slack.
  [[nodiscard]] std::string bold(const std::string& schedule) const;
  // Does nothing if the person has turned that kind off.
  void tell(const PersonalNotice& notice) const;

 private:
  FeatureContext& context_;
  Outboxes& outboxes_;
  std::string user_;

  bool is_in_slack_;
};

}  // namespace slack::paging
