// Maintenance windows, which hold the pages of matching alerts. See docs/design/paging.md.
//
// The document paging/maintenance has a Window at "w/<id>". The section `maintenance` declares
// further ones, which can recur. Ending one of those stores a shorter Window under the same id.
#pragma once

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/value_reader.h"
#include "slack/base/text/labels.h"
#include "slack/domain/oncall/entries/hours.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/context.h"

namespace slack::oncall {

inline constexpr std::string_view kDeclaredWindowKeys = "incident/maintenance/";
inline constexpr std::chrono::days kWindowLengthMax{7};
inline constexpr std::chrono::hours kReturnedAlertHold{8};  // The rest of a night.
// A condition on this label is about the alert's id, whatever labels its sender has given it.
inline constexpr const char* kAlertIdLabel = "muster_alert_id";

struct Window {
  std::string id;
  crdt::WallTime start{};
  crdt::WallTime end{};   // Not after the start if the window was canceled before it began.
  LabelPatterns match{};  // Empty for all alerts.
  std::string comment{};  // Plain text.
  std::string by{};
  std::vector<std::string> services{};  // If not empty, it covers only their alerts.

  [[nodiscard]] bool is_active(crdt::WallTime time) const { return start <= time && time < end; }
  // The alert's service counts as a further value of its label "service".
  [[nodiscard]] bool matches(const Labels& labels, const std::string& service,
                             const std::string& alert_id = {}) const;
};

// Reads the body of a request. The caller sets `id` and `by`.
[[nodiscard]] Window read_window(const ValueReader& body, crdt::WallTime now);

struct DeclaredWindow {
  Window window;  // Its id is the entry's name. With `hours`, it has no times.
  std::optional<Hours> hours{};
};

[[nodiscard]] DeclaredWindow read_declared_window(const ValueReader& root);
[[nodiscard]] std::vector<DeclaredWindow> declared_windows(users::SharedReader& reader);

// "all alerts", or "alerts with env=staging, host=db-1|db-2". Plain text.
[[nodiscard]] std::string scope_text(const Window& window);
// The same with the services' shown names.
[[nodiscard]] std::string shown_scope(users::SharedReader& reader, Window window);

class Maintenance {
 public:
  // There are no windows while the document is corrupt, so that pages go out.
  Maintenance(const PeerView& peer, const std::vector<DeclaredWindow>& declared,
              const Renames& renames);
  explicit Maintenance(users::SharedReader& reader)
      : Maintenance(reader.peer(), declared_windows(reader), read_renames(reader)) {}

  // By start. Includes those that have ended recently, and of each recurring one the next.
  [[nodiscard]] const std::vector<Window>& windows() const { return windows_; }
  // These return nullptr if there is none. The second prefers the window that ends last, and
  // skips those whose id is in `ended`.
  [[nodiscard]] const Window* find(std::string_view id) const;
  [[nodiscard]] const Window* covering(const Labels& labels, const std::string& service,
                                       const std::string& alert_id, crdt::WallTime time,
                                       const std::set<std::string>& ended = {}) const;
  // Whether a window that has not ended at `time` matches the alert.
  [[nodiscard]] bool covers_from(const Labels& labels, const std::string& service,
                                 const std::string& alert_id, crdt::WallTime time) const;
  // Returns the next start or end of any window.
  [[nodiscard]] std::optional<crdt::WallTime> next_change(crdt::WallTime after) const;

 private:
  std::vector<Window> windows_;
};

// REQUIRES that no window has this id. The error is for the user.
[[nodiscard]] crdt::Result<void> add_window(FeatureContext& context, const Window& window);
// Ends the window now. Returns false if that could not be stored.
[[nodiscard]] bool end_window(FeatureContext& context, Window window);
// Stores a Decision to end the service's running windows, for those that this peer lacks. That of a
// new window has the service as its subject, and the window as its part.
void note_end_of_maintenance(FeatureContext& context, const std::string& service,
                             const RequestOrigin& origin);

}  // namespace slack::oncall
