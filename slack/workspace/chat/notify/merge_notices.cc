#include <algorithm>

#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/merge_report.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/chat/notify/notices.h"

namespace slack::chat {
namespace {

// The other side's changes arrive in several documents, and should become one message.
constexpr std::chrono::seconds kMergeSettlesWithin{5};

ChatNotice merge_notice(const Turn& turn, MergeItem item, const std::string& to) {
  if (!to.empty()) {
    for (Offer& offer : item.offers) offer.press.channel = turn.address().channel;
    if (!turn.incident.direct)
      item.text.insert(0, crdt::concat("In ", channel_mention(turn.address().channel), ": "));
  }
  ChatNotice notice{.id = notice_id({to_string(item.id), to}), .to = to, .time = turn.now};
  notice.is_merge_report = true;
  notice.write = [item = std::move(item)](ReplyBuilder& out) {
    if (!out.line((item.kind == MergeItem::Kind::kMerged ? "" : "⚠️ ") + item.text))
      return false;
    out.offer(item.offers);
    return true;
  };
  return notice;
}

}  // namespace

void collect_merge_report(Turn& turn, std::vector<ChatNotice>& notices) {
  const Incident& incident = turn.incident;
  if (!incident.channel) return;
  std::vector<ChatNotice> found;
  for (const MergeItem& item :
       merge_report(turn.handle.context, turn.handle.id, turn.document, turn.settings)) {
    if (!incident.direct && !incident.deleted) found.push_back(merge_notice(turn, item, ""));
    if (item.kind == MergeItem::Kind::kConflict) continue;  // See collect_conflicts().
    for (const std::string& user : item.people) {
      if (PersonId(user).is_slack_user() && turn.document.winner(left_path(user)) == nullptr &&
          !is_shut_out(turn.document, incident, turn.notices, user)) {
        found.push_back(merge_notice(turn, item, user));
      }
    }
  }
  const auto is_new = [&](const ChatNotice& one) { return !turn.record.covered.contains(one.id); };
  auto& due = turn.handle.memory.merge_report_at;
  if (std::ranges::none_of(found, is_new)) {
    due.reset();
  } else if (!due) {
    due = turn.steady() + kMergeSettlesWithin;
  }
  if (due && !turn.reached(*due)) {
    turn.postponed = true;
    std::erase_if(found, is_new);
  }
  std::ranges::move(found, std::back_inserter(notices));
}

}  // namespace slack::chat
