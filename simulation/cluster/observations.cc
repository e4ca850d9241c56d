#include "simulation/cluster/observations.h"

#include "simulation/plan/setup.h"

namespace simulation {

void Observations::add_notice(Time at, NodeIndex node, const node::LogLine& notice) {
  const std::string line = name_of(node) + ": " + notice.text;
  if (notice.code == gossip::NoticeCode::kRecordLost) lost_record.insert(node);
  if (notice.code == gossip::NoticeCode::kDiverged ||
      notice.code == gossip::NoticeCode::kVmRollback) {
    alarms.push_back({node, notice});
  }
  if (notice.level == node::Level::kDebug) return;
  if (notices.size() == kNoticesMax) notices.pop_front();
  notices.push_back(to_text(at) + " " + line);
}

}  // namespace simulation
