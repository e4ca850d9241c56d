// Finds the pages that reach nobody, and the contacts and providers that fail.
//
// It reads only replicated facts, so a peer's failure does not count if another peer has delivered
// the page. The pages of self-alerts can prolong trouble, but never begin it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/model/self_alerts.h"
#include "slack/features/paging/pages/alert_watch.h"
#include "slack/features/paging/pages/page_store.h"
#include "slack/features/paging/send/outboxes.h"

namespace slack::paging {

class LossWatch {
 public:
  LossWatch(FeatureContext& context, Outboxes& outboxes) : context_(context), outboxes_(outboxes) {}

  // For Escalator::on_pages and AlertPager::on_survey.
  void examined(const Home& home, const std::vector<Page>& pages, OnCallSetup& setup);
  void surveyed(const Home& home, const std::vector<AssessedAlert>& firing);

  [[nodiscard]] alerts::PagingHealth health();

 private:
  // What is being lost in one incident or service, or in all of them.
  struct Loss {
    crdt::Instant seen_at = crdt::Instant::max();
    crdt::WallTime first = crdt::WallTime::max();  // These two are starts of pages or firings.
    crdt::WallTime latest{};
    std::set<std::string> subjects{};  // The ids of alerts, or of pages without any.
    std::set<const Provider*> providers{};
    std::set<const Provider*> retried{};  // Those that have not just refused an address.

    void add(const Loss& other);
  };
  using Losses = std::map<Home, Loss>;

  struct FailedRoute {
    Recipient recipient;
    crdt::Instant seen_at;
    bool is_final = false;
  };

  void update(Losses& losses, const Home& home, Loss loss) const;
  void note_failures(const Page& page, OnCallSetup& setup);
  // Returns no provider unless the page's latest messages have all failed.
  [[nodiscard]] Loss loss_of(const Page& page, OnCallSetup& setup);
  // Returns the contacts at those providers whose pages have failed, and that people still have.
  [[nodiscard]] std::vector<Recipient> failed_contacts(
      const std::set<const Provider*>& failing) const;
  [[nodiscard]] std::set<const Provider*> take_earlier_failures();
  [[nodiscard]] bool is_blocked(const Loss& of_others);
  void add_failed_routes(alerts::Troubles& troubles, bool are_due);

  FeatureContext& context_;
  Outboxes& outboxes_;
  Losses undelivered_;
  Losses unrouted_;
  std::set<const Provider*> blocked_by_;  // The failing providers, while paging is blocked.
  std::map<std::string, FailedRoute> failed_routes_;
  std::map<const Provider*, crdt::WallTime> delivered_at_;  // Of the latest urgent page.
  std::optional<crdt::WallTime> alerted_since_;  // The start of the oldest urgent self-alert.
  bool has_read_own_pages_ = false;
  bool is_cut_off_ = false;
  crdt::Instant settled_at_ = crdt::Instant::min();  // After the return from being cut off.
};

}  // namespace slack::paging
