#include "crdt/document/idempotency_marker.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <vector>

#include "crdt/codec/codec.h"
#include "crdt/document/state_hash.h"
#include "crdt/types/idempotency.h"
#include "tests/support/crdt/choices.h"
#include "tests/support/crdt/crdt_peer.h"

namespace tests {
namespace {

using crdt::Bytes;
using crdt::Delta;
using crdt::Document;
using crdt::Edit;
using crdt::IdempotencyMarker;
using crdt::Leaf;
using crdt::LwwTimestamp;
using crdt::RequestId;
using crdt::VersionVector;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

constexpr RequestId kRequest{0x0123456789abcdef, 0xfedcba9876543210};
constexpr const char* kPath = "h/0123456789abcdeffedcba9876543210";

Leaf marker_leaf() {
  return {kPath, {{7}, 1}, LwwTimestamp{5}, {kRequest, "U12345678"}, Bytes("\0event1", 7)};
}

// Leaves at or near a marker's path that do not fit the packed form.
std::vector<Leaf> unpackable_leaves() {
  std::vector<Leaf> all(8, marker_leaf());
  all[0].origin.author = Bytes(IdempotencyMarker::kPackedAuthorBytesMax + 1, 'U');
  all[1].value = Bytes(IdempotencyMarker::kNoteBytesMax + 1, 'n');
  all[2].origin.request.low ^= 1;
  all[3].path = "h/0123456789ABCDEFfedcba9876543210";
  all[4].path.pop_back();
  all[5].path += '0';
  all[6].path += "/below";
  all[7].path[0] = 'i';
  return all;
}

// Returns a document with these leaves, under distinct dots.
Document document_of(std::vector<Leaf> leaves) {
  VersionVector version;
  for (std::size_t i = 0; i < leaves.size(); ++i) leaves[i].dot = {{7}, i + 1};
  version.advance({7}, leaves.size());
  return Document(version, std::move(leaves));
}

// Expires markers as another request would, a thousand hours later.
std::size_t sweep(Document& document) {
  const LwwTimestamp later{1'000 * crdt::kMarkerLifetimeMicros};
  Edit edit(document, crdt::ReplicaId{9}, {RequestId{1, 1}, ""}, later);
  const std::size_t removed = crdt::expire_markers(edit, later);
  document.apply(edit.finish());
  return removed;
}

TEST(IdempotencyMarker, PathAndRequestIdRoundTrip) {
  EXPECT_EQ(crdt::marker_path(kRequest), kPath);
  EXPECT_EQ(crdt::marker_request(kPath), kRequest);
  for (const char* other :
       {"", "h/", "h/0123456789abcdeffedcba987654321", "t/0123456789abcdef",
        "h/0123456789abcdeffedcba98765432100", "h/+123456789abcdeffedcba98765432",
        "h/0123456789ABCDEFfedcba9876543210", "h/0x23456789abcdef 123456789abcdef"}) {
    EXPECT_EQ(crdt::marker_request(other), std::nullopt) << other;
  }
}

TEST(IdempotencyMarker, UnpacksToTheLeafThatWasPacked) {
  const Bytes notes[] = {"", "n", Bytes("\0\0\0\0\0\0\0\1", 8), Bytes(8, '\xff'), Bytes("n\0", 2)};
  for (const Bytes& note : notes) {
    for (const std::size_t author : {0U, 1U, 9U, 14U}) {
      Leaf leaf = marker_leaf();
      leaf.value = note;
      leaf.origin.author = std::string(author, 'U');
      leaf.timestamp = LwwTimestamp{-3};
      const auto marker = crdt::pack(leaf);
      ASSERT_TRUE(marker);
      EXPECT_EQ(crdt::unpack(*marker), leaf);
      EXPECT_EQ(crdt::pack(crdt::unpack(*marker)), marker);
    }
  }
}

// The search assumes evenly distributed ids, but must also work if a peer sends others.
RC_GTEST_PROP(IdempotencyMarkerLaw, IsFoundEvenIfRequestIdsAreClustered, ()) {
  const auto draw_id = [] {
    const auto high =
        *rc::gen::weightedOneOf<std::uint64_t>({{2, rc::gen::arbitrary<std::uint64_t>()},
                                                {1, rc::gen::inRange<std::uint64_t>(0, 5)},
                                                {1, rc::gen::just(~std::uint64_t{0})}});
    return RequestId{high, *rc::gen::inRange<std::uint64_t>(0, 3)};
  };
  std::vector<IdempotencyMarker> markers;
  crdt::VersionVector version;
  const auto count = *rc::gen::inRange<std::uint64_t>(0, 40);
  for (std::uint64_t i = 1; i <= count; ++i) {
    IdempotencyMarker marker = *crdt::pack(marker_leaf());
    marker.request = draw_id();
    marker.dot.counter = i;
    version.advance(marker.dot.replica, i);
    markers.push_back(marker);
  }
  const Document document(version, {}, markers);
  const RequestId wanted = markers.empty() || *rc::gen::arbitrary<bool>()
                               ? draw_id()
                               : (*rc::gen::elementOf(markers)).request;
  RC_ASSERT(document.markers().lower_bound(wanted) == document.markers().all().lower_bound(wanted));
  const auto same =
      std::count_if(markers.begin(), markers.end(),
                    [&](const IdempotencyMarker& marker) { return marker.request == wanted; });
  RC_ASSERT(static_cast<std::ptrdiff_t>(document.markers().of(wanted).size()) == same);
}

TEST(IdempotencyMarker, DifferentLeavesPackToDifferentMarkers) {
  Leaf leaf = marker_leaf(), longer = marker_leaf();
  leaf.value = "n";
  longer.value = Bytes("n\0", 2);
  EXPECT_NE(crdt::pack(leaf), crdt::pack(longer));
}

TEST(IdempotencyMarker, AnUnpackableLeafStaysALeaf) {
  for (const Leaf& unpackable : unpackable_leaves())
    EXPECT_FALSE(crdt::pack(unpackable)) << unpackable.path;
  const Document document = document_of(unpackable_leaves());
  EXPECT_THAT(document.markers().all(), IsEmpty());
  EXPECT_EQ(document.leaf_count(), unpackable_leaves().size());
  for (const Leaf& unpackable : unpackable_leaves())
    EXPECT_FALSE(document.at(unpackable.path).empty());
}

TEST(IdempotencyMarker, AnUnpackableMarkerIsFoundLikeAnyOther) {
  for (std::size_t i = 0; i < 3; ++i) {
    const Document document = document_of({unpackable_leaves()[i], marker_leaf()});
    EXPECT_THAT(document.markers().all(), SizeIs(1));
    EXPECT_THAT(crdt::markers_of(document, kRequest), SizeIs(2)) << i;
    const Document alone = document_of({unpackable_leaves()[i]});
    EXPECT_TRUE(crdt::is_handled(alone, kRequest)) << i;
    EXPECT_THAT(crdt::markers_of(alone, kRequest), SizeIs(1)) << i;
  }
}

TEST(IdempotencyMarker, ALeafUnderAnotherPathIsNotAMarker) {
  for (std::size_t i = 3; i < unpackable_leaves().size(); ++i) {
    const Document document = document_of({unpackable_leaves()[i]});
    EXPECT_FALSE(crdt::is_handled(document, kRequest)) << i;
    EXPECT_THAT(crdt::markers_of(document, kRequest), IsEmpty()) << i;
  }
}

TEST(IdempotencyMarker, AnUnpackableMarkerExpires) {
  for (const Leaf& unpackable : unpackable_leaves()) {
    Document document = document_of({unpackable});
    const bool below_h = unpackable.path.starts_with("h/");
    EXPECT_EQ(sweep(document), below_h ? 1U : 0U) << unpackable.path;
    EXPECT_EQ(document.leaf_count(), below_h ? 0U : 1U) << unpackable.path;
  }
}

TEST(IdempotencyMarker, TwoMarkersOfOneRequestNeverExpire) {
  for (std::size_t i = 0; i < 3; ++i) {
    Document document = document_of({unpackable_leaves()[i], marker_leaf()});
    EXPECT_EQ(sweep(document), 0U);
    EXPECT_EQ(document.leaf_count(), 2U);
  }
}

TEST(IdempotencyMarker, AWriteReplacesPackedAndUnpackedMarkers) {
  Document document = document_of({unpackable_leaves()[1], marker_leaf()});
  Edit edit(document, crdt::ReplicaId{9}, {kRequest, "U1"}, LwwTimestamp{6});
  edit.write_with_timestamp(crdt::marker_path(kRequest), "8 bytes.", edit.time(), edit.origin());
  ASSERT_EQ(document.apply(edit.finish()), crdt::Applied::kApplied);
  ASSERT_THAT(crdt::markers_of(document, kRequest), SizeIs(1));
  EXPECT_EQ(crdt::markers_of(document, kRequest).front().value, "8 bytes.");
}

TEST(IdempotencyMarker, AGroupListsPackedAndUnpackedMarkersByPathAndDot) {
  const Document document =
      document_of({marker_leaf(), unpackable_leaves()[1], marker_leaf(), unpackable_leaves()[6]});
  std::vector<std::uint64_t> counters;
  for (const Leaf& leaf : document.group(kPath)) counters.push_back(leaf.dot.counter);
  EXPECT_THAT(counters, ElementsAre(1, 2, 3, 4));
  const std::vector<Leaf> leaves = document.leaves();
  EXPECT_EQ(document.group(kPath), leaves);
}

TEST(IdempotencyMarker, RejectsAMalformedStoredMarker) {
  const IdempotencyMarker marker = *crdt::pack(marker_leaf());
  const Bytes encoded = crdt::encode(marker);
  EXPECT_EQ(crdt::decode_marker(encoded).value(), marker);
  for (std::size_t size = 0; size < encoded.size(); ++size) {
    EXPECT_FALSE(crdt::decode_marker(crdt::BytesView(encoded).substr(0, size))) << size;
  }
  EXPECT_FALSE(crdt::decode_marker(encoded + '\0'));
  IdempotencyMarker zero_replica = marker;
  zero_replica.dot.replica = {};
  EXPECT_FALSE(crdt::decode_marker(crdt::encode(zero_replica)));
}

TEST(IdempotencyMarker, ADocumentFindsEachMarkerByItsDot) {
  const Document document = document_of({marker_leaf(), unpackable_leaves()[1], marker_leaf()});
  ASSERT_EQ(document.markers().size(), 2U);
  for (const IdempotencyMarker& marker : document.markers().all())
    EXPECT_EQ(document.markers().find(marker.dot), marker);
  for (const auto& [name, group] : document.groups()) {
    for (const Leaf& leaf : group) EXPECT_EQ(document.markers().find(leaf.dot), std::nullopt);
  }
  EXPECT_EQ(document.markers().find({crdt::ReplicaId{77}, 1}), std::nullopt);
}

// --- Convergence ---

// Returns `document` after a round trip through its stored rows.
Document stored_and_read(const Document& document) {
  std::vector<Leaf> leaves;
  for (const auto& [name, stored] : document.groups()) {
    auto group = crdt::decode_leaves(crdt::encode_leaves(stored));
    EXPECT_TRUE(group);
    std::move(group->begin(), group->end(), std::back_inserter(leaves));
  }
  std::vector<IdempotencyMarker> markers;
  for (const IdempotencyMarker& stored : document.markers().all()) {
    const auto marker = crdt::decode_marker(crdt::encode(stored));
    EXPECT_TRUE(marker);
    markers.push_back(*marker);
  }
  return Document(document.version(), std::move(leaves), markers);
}

// An event that adds a marker (sometimes an unpackable one), writes a field and expires markers.
Delta any_event(CrdtPeer& peer, Choices& choices, std::uint64_t request) {
  return peer.edit(
      [&](Edit& edit) {
        const std::string path = crdt::marker_path(request_id(request));
        switch (choices.below(4)) {
          case 0:
            edit.write_with_timestamp(path, Bytes(9, 'n'), edit.time(), edit.origin());
            break;
          case 1:
            edit.write_with_timestamp(path, "", edit.time(),
                                      {request_id(request), std::string(20, 'U')});
            break;
          default:
            crdt::add_marker(edit, "n");
        }
        edit.write("x", std::to_string(request));
        crdt::expire_markers(edit, edit.time());
      },
      request);
}

TEST(IdempotencyMarker, DeltasFragmentsAndStoredRowsYieldEqualDocuments) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    SeededChoices choices(seed);
    CrdtPeer peers[] = {CrdtPeer(0), CrdtPeer(1)};
    Document by_deltas;
    for (std::uint64_t step = 0; step < 20; ++step) {
      CrdtPeer& peer = peers[choices.below(2)];
      if (choices.percent(30)) {
        peer.learn_from(peers[choices.below(2)]);
      } else {
        const Delta delta = any_event(peer, choices, step / 2 + choices.below(3));
        ASSERT_EQ(by_deltas.apply(delta), crdt::Applied::kApplied);
      }
    }
    for (int round = 0; round < 2; ++round) {
      for (CrdtPeer& peer : peers) peer.learn_from(peers[&peer == peers ? 1 : 0]);
    }
    CrdtPeer whole(2);
    whole.learn_from(peers[0]);
    for (const Document& other :
         {peers[1].document, by_deltas, whole.document, stored_and_read(whole.document)}) {
      ASSERT_EQ(other, peers[0].document) << seed;
      ASSERT_EQ(crdt::state_hash(other), crdt::state_hash(peers[0].document)) << seed;
    }
  }
}

}  // namespace
}  // namespace tests
