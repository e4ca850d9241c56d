#include "slack/runtime/feature/field_write.h"

#include <gtest/gtest.h>

#include "slack/workspace/inbound/signature.h"
#include "tests/support/crdt/crdt_peer.h"

namespace tests {
namespace {

using crdt::Edit;
using crdt::LwwTimestamp;
using std::chrono::seconds;

constexpr seconds kNow{1'790'000'000};

LwwTimestamp timestamp_at(seconds time) { return {std::chrono::microseconds(time).count()}; }

// Whether a value with `timestamp` is kept against a request that was signed at `asked`, on a peer
// whose clock shows `now`.
bool is_kept(LwwTimestamp timestamp, seconds asked, seconds now) {
  CrdtPeer peer(0);
  peer.edit([&](Edit& edit) { edit.write_with_timestamp("x", "theirs", timestamp, edit.origin()); },
            1);
  const Edit edit(peer.document, crdt::ReplicaId{9}, {{2, 2}, "U2"}, timestamp_at(asked));
  return slack::asked_later(*edit.document().winner("x"), edit, {crdt::WallTime(now)});
}

TEST(FieldWrite, KeepsWhatWasAskedForInALaterSecond) {
  EXPECT_TRUE(is_kept(timestamp_at(kNow + seconds(1)), kNow, kNow + seconds(2)));
  EXPECT_FALSE(is_kept(timestamp_at(kNow), kNow, kNow));
}

// The clock is minutes slow: it takes a five-minute-old request for one of its future, and what
// was asked for since then lies further ahead still.
TEST(FieldWrite, ALateRetryBeatsNoLaterChangeOnAPeerWhoseClockIsSlow) {
  const seconds slow = kNow - slack::kSignatureAgeMax;
  EXPECT_TRUE(is_kept(timestamp_at(kNow + slack::kSignatureAgeMax), kNow, slow));
}

TEST(FieldWrite, AnImplausibleTimestampDoesNotLockTheField) {
  const seconds absurd = kNow + 2 * slack::kSignatureAgeMax + seconds(1);
  EXPECT_FALSE(is_kept(timestamp_at(absurd), kNow, kNow));
}

TEST(FieldWrite, APromptRequestReplacesAValueFromAFastClock) {
  const LwwTimestamp fast = timestamp_at(kNow + std::chrono::minutes(7));
  EXPECT_FALSE(is_kept(fast, kNow - seconds(2), kNow));
  EXPECT_TRUE(is_kept(fast, kNow - seconds(60), kNow)) << "a late retry cannot have seen it";
}

}  // namespace
}  // namespace tests
