// Composes the notices about alerts. A *digest* has all the alerts for one recipient and purpose.
#pragma once

#include <compare>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/alert/model/report_pattern.h"
#include "slack/features/paging/send/notices.h"

namespace slack::paging {

struct DigestTopic {
  enum class Kind { kReminder, kStaleList, kUnattendedInRoom, kAnnouncement };

  Kind kind = Kind::kReminder;
  std::string to;

  auto operator<=>(const DigestTopic&) const = default;
};

struct DigestEntry {
  std::string name;  // Markup that anyone may read.
  Occasion occasion{};
  crdt::WallTime time{};  // The end of the acknowledgement in a reminder, or else the last report.
  PageRef page{};         // In a reminder, the page to acknowledge again, if there is one.
  alerts::SourceKind source = alerts::SourceKind::kUnstated;  // In a reminder.
  std::string absent_holder{};                                // In a reminder for someone else.
};

// The alerts of one incident or service.
struct DigestPart {
  std::vector<DigestEntry> entries;  // At least one. The newest comes first.
  std::size_t omitted = 0;           // Further alerts, which are only counted.
};

using Digest = std::map<Home, DigestPart>;

// These two leave out what has been told, and return nothing if that is everything.
[[nodiscard]] std::optional<NoticeContent> compose_reminder(const Digest& digest,
                                                            const WasTold& was_told,
                                                            crdt::WallTime now);
[[nodiscard]] std::optional<NoticeContent> compose_unattended(const Digest& digest,
                                                              const WasTold& was_told);

[[nodiscard]] NoticeContent compose_stale_list(const Digest& digest, crdt::WallTime now);

}  // namespace slack::paging
