// What the stored reason for catching up, RecoveryState::catching_up(), says about a store. The
// texts are part of the stored format.
#pragma once

#include <initializer_list>
#include <string_view>

namespace crdt {

// A reason that begins with one of these is that of a store which began empty.
inline constexpr std::string_view kNewDirectory = "it started with a new data directory";
inline constexpr std::string_view kDeletedStore =
    "its store was deleted, and it started with an empty one";
inline constexpr std::string_view kDamagedStore =
    "its store was damaged and is filled from its peers";
inline constexpr std::string_view kEmptyBackup = "it was restored from an empty backup";
// Appended to any other reason once the peer has stopped waiting.
inline constexpr std::string_view kReachedNobody = ", and it has reached no current peer";

enum class CatchUpStage {
  kDone,
  kEmpty,    // It began empty, so it serves nothing until another peer has filled it.
  kWaiting,  // It is an old copy, and waits for a current peer.
  kAlone,    // It is an old copy that has found no current peer, and serves without one.
};

[[nodiscard]] constexpr CatchUpStage catch_up_stage(std::string_view reason) {
  if (reason.empty()) return CatchUpStage::kDone;
  for (const std::string_view empty : {kNewDirectory, kDeletedStore, kDamagedStore, kEmptyBackup}) {
    if (reason.starts_with(empty)) return CatchUpStage::kEmpty;
  }
  return reason.ends_with(kReachedNobody) ? CatchUpStage::kAlone : CatchUpStage::kWaiting;
}

// Whether the peer must neither write nor serve requests.
[[nodiscard]] constexpr bool awaits_data(std::string_view reason) {
  const CatchUpStage stage = catch_up_stage(reason);
  return stage == CatchUpStage::kEmpty || stage == CatchUpStage::kWaiting;
}

// Whether the store has data, in which members, tokens and settings may be out of date.
[[nodiscard]] constexpr bool is_old_copy(std::string_view reason) {
  const CatchUpStage stage = catch_up_stage(reason);
  return stage == CatchUpStage::kWaiting || stage == CatchUpStage::kAlone;
}

}  // namespace crdt
