// Lets the heartbeats that a cut-off peer misses share one page.
//
// The most severe one raises its alert, which names the others. Those wait for as long as an alert
// that is at least as severe *stands for* them.
//
// The self-alert of a lone peer shares that page only with people whom both would wake.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/moment.h"

namespace slack::alerts {

[[nodiscard]] std::string heartbeat_record_key(const std::string& name);

class CutOffPage {
 public:
  explicit CutOffPage(FeatureContext& context) : context_(context) {}

  // For a missing heartbeat that has no alert yet. It is ignored unless this peer is cut off.
  void add(const std::string& name, Routing routing);
  // For a heartbeat whose alert has been raised, possibly by another peer of this side.
  void note_alert(const std::string& name) {
    if (has(name)) members_.at(name).waits = false;
  }
  void remove(const std::string& name) { members_.erase(name); }
  // Beats reach this side, so each missing heartbeat needs its own page.
  void beat_arrived() { gets_beats_ = true; }

  [[nodiscard]] bool has(const std::string& name) const { return members_.contains(name); }
  [[nodiscard]] bool holds_back(const std::string& name) const;
  // Returns the sentences that begin the description of a member's alert.
  [[nodiscard]] std::string text() const;

  // Whether a heartbeat's page has woken one of the first people whom the self-alert would page.
  [[nodiscard]] bool has_told(const Routing& routing, const AlertConfig& config);
  // Lets the self-alert with this record stand for heartbeats. Returns text() if any of them waits.
  [[nodiscard]] std::string join(const std::string& record_key);

  // Returns the heartbeats to examine again. Call it on every tick. `config` may return nullptr.
  [[nodiscard]] std::vector<std::string> review(const std::function<const AlertConfig*()>& config);
  [[nodiscard]] std::optional<crdt::Instant> review_at() const {
    return members_.empty() ? std::nullopt : std::optional(review_at_);
  }

 private:
  // The heartbeats that an alert stands for. Each value includes those before it.
  enum class Standing {
    kNone,        // It has reached nobody, and is not about to.
    kSamePolicy,  // Nobody has answered it.
    kNamed,       // It has been answered, or is not urgent. Adds those that it had named by then.
    kAll,         // It is escalating.
  };

  struct Member {
    Routing routing;
    bool waits = true;
    bool has_told = false;  // Its alert has reached someone.
    Standing standing = Standing::kNone;
    std::set<std::string> named;
    std::set<std::string> woken;

    [[nodiscard]] bool stands_for(const std::string& name, const Member& other) const;
  };

  [[nodiscard]] Standing standing_of(const std::string& key, Member& member, const Moment& moment);
  // Ends the wait of the most severe heartbeat that no alert stands for. False if there is none.
  bool release_next(const AlertConfig& config);

  FeatureContext& context_;
  std::map<std::string, Member> members_;  // By name.
  bool gets_beats_ = false;                // Since this peer was cut off.
  std::string lone_key_;                   // Of the self-alert's record, or "".
  Member lone_;
  std::set<std::string> woken_;  // By heartbeats, since this peer was cut off.
  std::string reviewed_text_;
  crdt::Instant review_at_;
  FutureTimes future_times_;
};

}  // namespace slack::alerts
