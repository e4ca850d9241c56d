// The inputs of one call of assess(), and its result so far. The rules in hold.h and
// escalation.h add to it.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>

#include "slack/domain/alert/decide/attention.h"

namespace slack::alerts {

struct AlertCase {
  const AlertRecord& record;
  const Routing& routing;
  const Surroundings& around;
  Assessment result{AlertState::kFiring};

  [[nodiscard]] bool is_severity_covered(const AlertVersion& version) const {
    return covers_severity(version, routing, around.config.settings);
  }
  [[nodiscard]] bool is_covered(const AlertVersion& version) const {
    return covers(record, routing, around.config.settings, version);
  }

  // If the time is still to come, the result changes then.
  bool has_passed(crdt::WallTime time) {
    if (time > around.now) changes_at(time);
    return time <= around.now;
  }
  void changes_at(crdt::WallTime time) {
    result.changes_at = std::min(result.changes_at.value_or(time), time);
  }

  // Whether a sender that repeats has stopped. Nothing is put aside unheard.
  bool has_sender_stopped() {
    const std::optional<crdt::WallTime> time = record.pattern().stops_at();
    return time && result.is_heard_of && record.source_kind() != SourceKind::kOnce &&
           has_passed(*time);
  }

  // Each policy gives the alert an attention, and the loudest prevails.
  void raise(Attention attention, std::optional<crdt::WallTime> until = {},
             std::optional<Silence> silence = {}) {
    if (attention <= result.attention) return;
    result.attention = attention;
    result.by = silence ? silence->by : "";
    result.until = until;
    result.silence = std::move(silence);
  }
  void silence(const Silence& silence) {
    const bool is_acknowledged = silence.reason == Silence::Reason::kAcknowledged;
    raise(is_acknowledged ? Attention::kAcknowledged : Attention::kMuted, silence.until, silence);
  }
};

}  // namespace slack::alerts
