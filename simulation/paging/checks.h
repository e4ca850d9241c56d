// The promises of paging, checked against what the provider receives.
//
// 1. A message that is due is accepted within send_bound() while some peer that has the page runs
//    and can reach the provider. Nothing is due while the page is held, while that peer's windows
//    cover all of its alerts, or after they have ended.
// 2. No peer sends a message after it has stored an acknowledgement of its page.
// 3. Without faults, no message is accepted twice.
// 4. No peer sends a message while the windows that it has stored cover all alerts of the page. The
//    time is that of the message, or the page's start if a faster clock has dated that later. A
//    window does not count if it was ended early and the page says so.
// 5. A held page gives up each alert that no window covers any more. A peer that lacks the window
//    waits for its planned end.
// 6. A window holds an alert once, for each page that peers started for it independently. A page
//    that two peers held for different windows counts for neither. Nor does a page count that
//    follows one with a later start, because a fast clock may have released the alert too soon.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simulation/paging/clocks.h"
#include "simulation/paging/view.h"

namespace simulation {

// The longest pause before a peer repeats a message, and a timeout on each of the other peers.
[[nodiscard]] inline Duration send_bound(std::size_t peers) { return 40s + 9s * peers; }

struct PageName {
  std::string incident;
  std::string page;

  auto operator<=>(const PageName&) const = default;
};

struct PageMessage {
  NodeIndex sender = 0;
  std::string person;
  std::string label;
  crdt::WallTime time;  // By the sender's clock, in whole seconds.
  std::vector<PageName> pages{};
};

// One peer that runs, at one moment.
struct PeerSample {
  NodeIndex peer = 0;
  const PagingView& view;
  ClockRange clock;
  Time works_since{};   // Since then it has run without a pause or a disk fault.
  Time sends_since{};   // Like works_since, and it could also reach the provider.
  Time clock_set_at{};  // When a fault last set the clock of any peer.
};

class PagingChecks {
 public:
  PagingChecks(std::size_t peers, const Scheduler& scheduler, Coverage& coverage, Verdict& verdict)
      : peers_(peers), scheduler_(scheduler), coverage_(coverage), verdict_(verdict) {}

  // No window covers this group and it never ends, so rule 1 holds whatever its pages say.
  void always_due(const std::string& source) { always_due_.insert(source); }
  // Someone has sent an acknowledgement, which may or may not arrive.
  void answered(const std::string& page) { answered_.insert(page); }
  // Someone has asked to end the window, which may or may not happen.
  void ended_early(const std::string& window) { ended_early_.insert(window); }
  // A fault is active or recent.
  void troubled() { troubled_at_ = scheduler_.now(); }

  // `view` is of the sender's store.
  void attempted(const PageMessage& message, const PagingView& view, bool accepted);
  // Call it every second.
  void sample(const PeerSample& sample);

  // Whether the firing alert is on a page that was answered, or is not held and has reached all.
  [[nodiscard]] bool is_paged(const PagingView& view, const std::string& source,
                              const std::string& alert) const;

 private:
  // The pages that one alert has been on.
  struct AlertPages {
    std::set<std::string> first;                          // Those that no release has started.
    std::map<std::string, std::set<std::uint32_t>> held;  // Their generations, by window.
  };

  [[nodiscard]] bool is_answered(const PagingView& view, const StoredPage& stored) const;
  [[nodiscard]] bool is_complete(const std::string& page) const;
  [[nodiscard]] bool needs_work(const PeerSample& sample, const StoredPage& stored) const;
  void check_bound(const PeerSample& sample, const StoredPage& stored, Time since);
  void check_release(const PeerSample& sample, const StoredPage& stored, Time since);
  void check_holds(const PagingView& view);
  // Counts a case that many samples test.
  void count_once(Check check, const std::string& subject, bool excused = false);
  void fail(Check check, const std::string& detail);

  std::size_t peers_;
  const Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::set<std::string> always_due_;
  std::set<std::string> answered_;
  std::set<std::string> ended_early_;
  // By page, person and label: when the provider first accepted the message.
  std::map<std::tuple<std::string, std::string, std::string>, Time> accepted_at_;
  // By peer, page and whether it is held: since when it has needed work.
  std::map<NodeIndex, std::map<std::pair<std::string, bool>, Time>> due_since_;
  std::map<std::string, AlertPages> alerts_;
  std::map<std::string, std::set<std::string>> held_by_;  // The windows, by page.
  std::set<std::string> released_pages_;
  std::set<std::pair<Check, std::string>> counted_;
  Time troubled_at_{};
};

}  // namespace simulation
