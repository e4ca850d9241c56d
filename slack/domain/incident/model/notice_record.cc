#include "slack/domain/incident/model/notice_record.h"

#include <algorithm>

#include "crdt/base/byte_io.h"
#include "crdt/document/path.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {

std::vector<NoticeId> Delivery::notice_ids() const {
  std::vector<NoticeId> ids;
  for (crdt::ByteReader in(notices); in.left() >= sizeof(NoticeId);) ids.push_back(in.number());
  return ids;
}

NoticeRecord read_notice_record(const crdt::Document& document) {
  NoticeRecord record;
  for (const std::string_view set : {"intent", "sent"}) {
    crdt::for_each_below(document, set, [&](const auto&, auto leaves, std::string_view id) {
      auto delivery = unpack<Delivery>(leaves.front().value);
      for (const NoticeId notice : delivery.notice_ids()) record.covered.insert(notice);
      if (set == "intent") record.intents.emplace(id, std::move(delivery));
    });
  }
  crdt::for_each_below(document, "summary", [&](const auto&, auto leaves, std::string_view rest) {
    const std::size_t slash = rest.find('/');
    record.summaries.push_back({std::string(rest.substr(slash + 1)),
                                std::string(rest.substr(0, slash)),
                                leaves.size() == 1 ? leaves.front().value : ""});
  });
  std::ranges::sort(record.summaries);
  record.looked_up = read_field(document, kLookedUpPath).time();
  record.workspace = read_field(document, kWorkspacePath).value();
  record.is_private = document.winner(kPrivatePath) != nullptr;
  const Field absent = read_field(document, kAbsentPath);
  record.absent_user = absent.value();
  record.absent_since = absent.time();
  record.refused = read_field(document, kRefusedPath).value();
  return record;
}

void begin_delivery(crdt::Edit& edit, const std::string& id, const Delivery& delivery) {
  edit.write("intent/" + id, pack(delivery));
}

void cancel_delivery(crdt::Edit& edit, const std::string& id) { edit.remove("intent/" + id); }

void complete_delivery(crdt::Edit& edit, const std::string& id, const Delivery& delivery,
                       const std::string& ts) {
  cancel_delivery(edit, id);
  if (!delivery.notices.empty()) {
    edit.write("sent/" + id, pack(delivery));
  } else if (!ts.empty()) {
    edit.write(summary_path({ts, delivery.to}), "");
  }
}

void prune_deliveries(crdt::Edit& edit, crdt::WallTime before, const std::set<NoticeId>& needed) {
  crdt::for_each_below(edit.document(), "sent", [&](const std::string& path, auto leaves, auto) {
    const auto delivery = unpack<Delivery>(leaves.front().value);
    const auto is_needed = [&](NoticeId id) { return needed.contains(id); };
    if (delivery.time < before && std::ranges::none_of(delivery.notice_ids(), is_needed)) {
      edit.remove(path);
    }
  });
}

std::string summary_path(const PostedSummary& summary) {
  return "summary/" + summary.channel + '/' + summary.ts;
}

}  // namespace slack::incident
