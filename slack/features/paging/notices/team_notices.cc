#include "slack/features/paging/notices/team_notices.h"

#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/team_news.h"
#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {

bool TeamNotices::changed(const work::Change&) {
  has_news_ = true;
  return true;
}

std::optional<crdt::Instant> TeamNotices::tick() {
  if (!std::exchange(has_news_, false)) return std::nullopt;
  OnCallSetup setup(context_);
  const std::set<std::string> earlier = std::exchange(queued_, {});
  for (const TeamNews& news : read_news(setup.reader())) {
    const std::string& id = *queued_.insert(to_string(crdt::request_id_of({pack(news)}))).first;
    if (earlier.contains(id)) continue;
    const std::string name = setup.people().name_of(news.by);
    const NoticeContent content{
        {"A change affects your team's pages",
         (name.empty() ? mention(news.by) : escape(name)) + ' ' + escape(news.text)},
        "/on-call"};
    for (const std::string& user : people_to_tell(setup, news)) {
      queue_notice(context_, outboxes_,
                   {.kind = "change",
                    .to = user,
                    .occasion = {news.at, crdt::request_id_of({id, user})},
                    .expires = news.at + kTeamNewsFor,
                    .compose = [content](const WasTold&) { return content; }});
    }
  }
  return std::nullopt;
}

}  // namespace slack::paging
