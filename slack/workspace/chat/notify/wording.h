// Words an incident's notices for Slack. The rules that choose the recipients and the times are in
// slack/domain/incident/notices.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/incident/notices/notices.h"
#include "slack/domain/incident/render/reply.h"
#include "slack/workspace/chat/scope.h"

namespace slack::chat {

struct NoticeWords {
  std::vector<std::string> lines{};  // Markup.
  std::vector<Offer> offers{};
  bool is_offer_primary = false;

  // Returns false if the message is full.
  bool write(ReplyBuilder& out) const;
};

// Whoever holds a role or a task may be unable to read the channel. Unless `can_read` is set, the
// words about those name only the channel.
[[nodiscard]] NoticeWords words_of(const IncidentView& view, const DueNotice& notice,
                                   bool can_read);

}  // namespace slack::chat
