// Makes the pages that people and playbooks have asked for agree with what assess() decides for
// them. AlertPager does the same for alerts.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <vector>

#include "slack/domain/alert/requests.h"
#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {

class RequestPager {
 public:
  struct Plan {
    // What is due. The caller makes them at once when it is this peer's turn, or drops them.
    std::vector<std::function<void()>> changes{};
    crdt::WallTime as_of = crdt::WallTime::max();  // The oldest step that they follow.
    std::set<crdt::WallTime> look_again_at{};      // Empty once no request can page.
  };

  explicit RequestPager(PageStore& store) : store_(store) {}

  // `closed_at` is set while the incident is resolved or withdrawn. The plan refers to `moment`.
  [[nodiscard]] Plan plan(alerts::Moment& moment, const Home& home,
                          std::optional<crdt::WallTime> closed_at);

 private:
  void plan_end(Plan& plan, const Home& home, const alerts::RequestPages& pages,
                const alerts::Assessment& now, crdt::WallTime closed_at);
  void plan_stops(Plan& plan, const Home& home, const alerts::RequestPages& pages,
                  const alerts::Assessment& now);
  void start(const Home& home, const PageStart& first, std::size_t number,
             const alerts::PageNeed& need);

  PageStore& store_;
};

}  // namespace slack::paging
