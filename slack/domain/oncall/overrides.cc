#include "slack/domain/oncall/overrides.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kOverridesPath = "o";
constexpr std::size_t kStoredOverridesMax = 500;    // Per schedule.
constexpr std::chrono::days kOverridesKeptFor{90};  // After their end.

}  // namespace

std::vector<Override> stored_overrides(const crdt::Document& document) {
  std::vector<Override> overrides;
  crdt::for_each_below(document, kOverridesPath, [&](const auto& path, auto, std::string_view id) {
    overrides.emplace_back(unpack<Override>(document.winner(path)->value)).id = id;
  });
  return overrides;
}

crdt::Result<void> add_override(FeatureContext& context, const std::string& schedule,
                                Override added) {
  const crdt::WallTime now = context.cluster_time();
  added.start =
      std::max(added.start, crdt::WallTime(std::chrono::floor<std::chrono::seconds>(now)));
  if (added.end <= added.start)
    return crdt::Error("the end must be after the start, and in the future");
  added.order = static_cast<std::uint64_t>(now.time_since_epoch().count());
  std::size_t kept = 0;
  OnCallSetup setup(context);
  const bool stored =
      context.update(schedule_key(setup.reader(), schedule), now, [&](crdt::Edit& edit) {
        const std::string path = crdt::child_path(kOverridesPath, added.id);
        if (edit.document().winner(path) != nullptr) return;
        const auto others = stored_overrides(edit.document());
        // A peer that is cut off has no majority to correct its clock, so it only makes room.
        const bool expires =
            !context.cluster().partitioned() || others.size() >= kStoredOverridesMax;
        for (const Override& other : others) {
          added.order = std::max(added.order, other.order + 1);
          if (expires && other.end + kOverridesKeptFor < now) {
            edit.remove(crdt::child_path(kOverridesPath, other.id));
          } else {
            ++kept;
          }
        }
        if (kept < kStoredOverridesMax) edit.write(path, pack(added));
      });
  if (kept >= kStoredOverridesMax) {
    return crdt::Error("a schedule can have " + std::to_string(kStoredOverridesMax) + " overrides");
  }
  if (!stored) return crdt::Error("this peer could not store the override; try again");
  return {};
}

// An override that has begun ends now, so that the past stays as it was.
bool remove_override(FeatureContext& context, const std::string& schedule, const std::string& id) {
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(context.cluster_time());
  OnCallSetup setup(context);
  return context.update(schedule_key(setup.reader(), schedule), now, [&](crdt::Edit& edit) {
    for (Override one : stored_overrides(edit.document())) {
      if (one.id != id || one.end <= now) continue;
      one.end = now;
      const std::string path = crdt::child_path(kOverridesPath, id);
      one.start < now ? edit.write(path, pack(one)) : edit.remove(path);
    }
  });
}

}  // namespace slack::oncall
