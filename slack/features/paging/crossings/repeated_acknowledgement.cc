#include "slack/features/paging/crossings/repeated_acknowledgement.h"

#include <algorithm>

#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

// An answer's time can differ this much from that of its decision.
constexpr std::chrono::milliseconds kAnswerDatedWithin{100};

bool has_moved_on(const alerts::AlertRecord& record, const std::string& policy,
                  const Decision& repeat, crdt::WallTime first) {
  const auto follows = [&](const alerts::PageEntry& entry) {
    return entry.policy == policy && entry.follows >= first;
  };
  const auto is_other = [&](const alerts::RecordedAnswer& one) {
    return one.policy.value_or(policy) == policy && one.given.at >= first &&
           (!one.acknowledges() || one.given.by != repeat.by ||
            one.given.at > repeat.at + kAnswerDatedWithin);
  };
  return std::ranges::any_of(record.pages, follows) ||
         std::ranges::any_of(record.answers, is_other);
}

}  // namespace

void date_back(AlertWatch& watch, const Home& home, const Page& page, const Decision& repeat,
               crdt::WallTime first) {
  FeatureContext& context = watch.context();
  const crdt::WallTime time = std::max(first, page.start.at + alerts::kTick);
  const auto is_repeat = [&](const Answer& one) {
    return one.kind == Answer::Kind::kAcknowledge && one.by == repeat.by &&
           one.at > time + kAnswerDatedWithin && one.at <= repeat.at + kAnswerDatedWithin;
  };
  if (page.other_answer && page.other_answer->at >= first) return;
  std::multimap<std::string, alerts::RecordedAnswer> copies;  // By the key of their record.
  for (const WatchedAlert* alert : watch.alerts_in(home).shown) {
    const auto record = alerts::view_record(context, alert->record.key);
    if (!record || !share_subject(repeat, {.parts = {alerts::alert_id(record->key)}})) continue;
    const auto entry = std::ranges::find(record->pages, page.id, &alerts::PageEntry::page);
    if (entry == record->pages.end()) continue;
    if (has_moved_on(*record, entry->policy, repeat, first)) return;
    for (const alerts::RecordedAnswer& one : record->answers) {
      if (is_repeat(one.given) && one.policy.value_or(entry->policy) == entry->policy)
        copies.emplace(record->key, one)->second.given.at = time;
    }
  }
  // The page comes first, or collect() would copy the later time again.
  if (is_repeat(page.latest_answer().value_or(Answer()))) {
    context.update(home.pages_key(), context.cluster_time(), [&](crdt::Edit& edit) {
      edit.write(page_path(page.id, "ack", repeat.by), pack(time));
    });
  }
  for (const auto& copy : copies) {
    context.update(copy.first, context.cluster_time(),
                   [&](crdt::Edit& edit) { write_answer(edit, copy.second); });
  }
}

}  // namespace slack::paging
