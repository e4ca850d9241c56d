// Reminds leads of missing postmortems, once, and owners of their follow-ups, every week.
//
// Each workspace's owner reads the directory's resolved incidents every hour, and sends one DM to
// each user with what review_notices_of() has due. It then records that in "reminded/<user>":
//
//   week/<installation>    when the user was last reminded of follow-ups
//   postmortem/<incident>  when the user was reminded of this postmortem
//
// A reminder is repeated if Slack's response is lost, or if two sides of a partition send it.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/runtime/feature/worker.h"
#include "slack/workspace/chat/notify/shared.h"
#include "slack/workspace/feature/account.h"

namespace slack::chat {

class ReviewReminders final : public work::Ticker {
 public:
  static constexpr std::chrono::minutes kEvery{60};
  // Other peers' records have arrived by then.
  static constexpr std::chrono::minutes kFirstAfter{15};

  ReviewReminders(FeatureContext& context, Shared& shared) : context_(context), shared_(shared) {}

  // Waits while the directory is incomplete.
  [[nodiscard]] std::optional<crdt::Instant> tick() override;

 private:
  struct Digest {
    std::map<std::string, std::string> postmortems;  // Lines of markup, by the record's path.
    std::vector<std::string> follow_ups;             // Lines of markup.
    std::size_t follow_up_count = 0;
  };

  struct Round {
    std::optional<ChannelId> last{};  // The last incident read.
    bool complete = false;
    std::map<Account, Digest> digests{};
  };

  void read_some(Round& round);
  void read(Round& round, const ChannelId& id);
  // Whether the record at `path` says that the user has been reminded since that time.
  [[nodiscard]] bool was_reminded(const std::string& user, const std::string& path,
                                  crdt::WallTime since);
  void send(const Account& account, const Digest& digest);

  FeatureContext& context_;
  Shared& shared_;
  std::optional<crdt::Instant> next_step_;
  std::optional<Round> round_;
};

}  // namespace slack::chat
