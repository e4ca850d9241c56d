#include "slack/features/paging/crossings/merge_notices.h"

#include <map>

#include "crdt/base/deadline.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/change/concurrency.h"
#include "slack/domain/incident/change/playbooks.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/merge_report.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/features/paging/crossings/discovery.h"
#include "slack/features/paging/send/notices.h"

namespace slack::paging {
namespace {

// One peer applies the missed writes after this time. The others do so before they report.
constexpr std::chrono::milliseconds kMissedWriteWait{200};
// For the rest of the other side's changes to arrive.
constexpr std::chrono::seconds kMergeReportWait{3};

}  // namespace

MergeWatch::MergeWatch(FeatureContext& context, Outboxes& outboxes)
    : context_(context),
      outboxes_(outboxes),
      writes_(context, {.items_per_pass = 8, .rests = true}),
      reports_(context, {.items_per_pass = 8, .rests = true}) {}

void MergeWatch::changed(const ChannelId& id, std::uint64_t row) {
  writes_.wait_until(id, context_.now().steady + kMissedWriteWait);
  reports_.set_row(id, row);
  reports_.wait_until(id, context_.now().steady + kMergeReportWait);
}

std::optional<crdt::Instant> MergeWatch::tick() {
  auto deadline = writes_.run([this](const ChannelId& id) {
    if (context_.live_rank(id.incident_key()).index == 0) catch_up(id);
  });
  keep_earliest(deadline, reports_.run([this](const ChannelId& id) { report(id); }));
  return deadline;
}

void MergeWatch::catch_up(const ChannelId& id) {
  apply_missed_writes(context_, id, settings_of(context_));
  catch_up_with_playbooks(context_, id, settings_of(context_));
}

void MergeWatch::report(const ChannelId& id) {
  const auto& settings = settings_of(context_);
  catch_up(id);
  const auto document = context_.document(id.incident_key());
  if (!document) return;
  const Incident incident = read_incident(**document, id);
  std::map<std::string, PersonalNotice> notices;  // By person.
  for (const MergeItem& item : merge_report(context_, id, **document, settings)) {
    for (const std::string& user : item.people) {
      PersonalNotice& notice = notices[user];
      notice.text.append(notice.text.empty() ? "" : "\n") += item.text;
      // Settling one item must not send the others again, so the latest identifies the notice.
      if (item.time <= notice.occasion.at) continue;
      notice.occasion = {item.time, crdt::request_id_of({to_string(item.id), user})};
    }
  }
  if (notices.empty()) return;
  const auto access = context_.copy_of(id.notice_key());
  std::erase_if(notices, [&](const auto& one) {
    return !access || !PersonId(one.first).is_person() ||
           is_shut_out(**document, incident, *access, one.first);
  });
  const std::string title(incident.title.value());
  for (auto& [user, notice] : notices) {
    const Addressee to(context_, outboxes_, user);
    if (to.is_in_slack()) continue;  // That notice has buttons, and comes from the chat feature.
    notice.occasion = as_discovered(context_, id.incident_key(), notice.occasion);
    notice.kind = "merge";
    notice.title = crdt::concat("Your change to ", title.empty() ? "an incident" : in_quotes(title),
                                " needs a decision");
    notice.console_path = console_path_of(id);
    to.tell(notice);
  }
}

}  // namespace slack::paging
