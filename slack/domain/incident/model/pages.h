// An incident's pages. A *page* runs one escalation policy until someone acknowledges it.
//
// Each is stored below i/page/<id>/, so it is merged and purged with the incident:
//
//   start           a PageStart
//   step/<n>        a PageStep, once that step has begun
//   sent/<route>    a PageOutcome: the latest message that a provider has accepted
//   failed/<route>  a PageOutcome: the latest failure
//   ack/<actor>     the time of an acknowledgement
//   alert/<firing>  the labels of each alert that the page is about
//   over/<firing>   present once that alert has ended, or has moved to another page
//   held            a PageHold, after which the page sends nothing more
//   after/<window>  present if that window had ended when it released the page's alerts
//   exhausted       present after the last step
//   stopped         present once the incident has been closed
//
// A *route* is one contact of one person. Nothing is removed from a page, so an acknowledgement
// from either side of a partition holds.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "slack/base/text/labels.h"

namespace slack::incident {

inline constexpr std::string_view kPagesPath = "i/page";
// The author of the steps and messages of pages.
inline constexpr std::string_view kPagerActor = "@muster";

struct PageStart {
  std::string target;  // A user, or the name of a policy or a schedule.
  std::string text;    // Markup. May be empty.
  std::string by;
  crdt::WallTime at;
  // Above that of every page for this target that the starting peer had.
  std::uint32_t generation = 0;

  static auto fields(auto& self) {
    return std::tie(self.target, self.text, self.by, self.at, self.generation);
  }
};

struct PageStep {
  crdt::WallTime at;
  std::uint32_t wait_seconds = 0;
  std::string people{};  // See join_names().

  static auto fields(auto& self) { return std::tie(self.at, self.wait_seconds, self.people); }

  [[nodiscard]] crdt::WallTime ends_at() const { return at + std::chrono::seconds(wait_seconds); }
};

struct PageOutcome {
  std::uint32_t steps = 0;  // It accounts for this many of the page's steps.
  crdt::WallTime at{};      // For a failure, when the step should stop waiting for the route.
  bool final = false;       // Of a failure: it is not retried.
  bool bundled = false;     // The message was also about other pages.
  std::string external_id{};

  static auto fields(auto& self) {
    return std::tie(self.steps, self.at, self.final, self.bundled, self.external_id);
  }
};

// A maintenance window has covered all of the page's alerts.
struct PageHold {
  crdt::WallTime at;
  crdt::WallTime until;
  std::string window;

  static auto fields(auto& self) { return std::tie(self.at, self.until, self.window); }
};

struct Acknowledgement {
  crdt::WallTime at;
  std::string by;

  auto operator<=>(const Acknowledgement&) const = default;
};

struct Page {
  std::string id;
  PageStart start;
  std::vector<PageStep> steps;
  std::map<std::string, PageOutcome> sent;  // By route.
  std::map<std::string, PageOutcome> failed;
  std::vector<Acknowledgement> acknowledgements;  // The earliest first.
  std::map<std::string, Labels> firing_alerts{};  // Those that are not over, by firing.
  std::size_t alerts_over = 0;
  std::optional<PageHold> hold{};
  bool exhausted = false;
  bool stopped = false;  // The incident was closed, or all of the page's alerts have ended.
  std::set<std::string> ended_windows{};  // They do not hold it, even if this peer has no end yet.

  // Whether any alert has joined it, including those that are over.
  [[nodiscard]] bool has_alerts() const { return alerts_over > 0 || !firing_alerts.empty(); }
  // Whether it has neither been acknowledged nor stopped.
  [[nodiscard]] bool waiting() const { return acknowledgements.empty() && !stopped; }
  // Whether further steps follow.
  [[nodiscard]] bool escalating() const { return waiting() && !exhausted && !hold; }
  // Whether maintenance holds it.
  [[nodiscard]] bool held() const { return waiting() && hold; }
  // A page that has been held from its start has asked nobody.
  [[nodiscard]] bool awaits_answer() const { return waiting() && !(hold && steps.empty()); }
  // Everyone whom its steps have named.
  [[nodiscard]] std::vector<std::string> people() const;
};

// Returns "i/page/<id>/<part>", followed by the escaped name if there is one.
[[nodiscard]] std::string page_path(std::string_view id, std::string_view part,
                                    std::string_view name = {});

[[nodiscard]] inline bool has_pages(const crdt::Document& document) {
  return document.find_group(kPagesPath) != nullptr;
}

// Returns the pages in the order of their start. Pages that two sides of a partition began for one
// target share the acknowledgements that came after both starts.
[[nodiscard]] std::vector<Page> read_pages(const crdt::Document& document);

}  // namespace slack::incident
