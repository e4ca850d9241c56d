#include "simulation/cluster/observations.h"

#include "simulation/plan/setup.h"

namespace simulation {

void Observations::add_notice(Time at, NodeIndex node, const node::Notice& notice) {
  const std::string line = name_of(node) + ": " + notice.text;
  if (notice.text.ends_with("is lost: no peer has an intact copy")) lost_record.insert(node);
  if (notice.text.find("under the same version vector") != std::string::npos) {
    divergence_notice = line;
  }
  if (notice.text.starts_with("this machine was restored from a memory snapshot")) {
    rollback_notice = line;
  }
  if (notice.level == node::Level::kDebug) return;
  if (notices.size() == kNoticesMax) notices.pop_front();
  notices.push_back(to_text(at) + " " + line);
}

}  // namespace simulation
