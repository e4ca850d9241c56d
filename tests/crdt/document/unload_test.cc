// A partly unloaded document behaves like a fully loaded one, and reads only the rows it needs.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/path.h"
#include "crdt/types/entity.h"
#include "crdt/types/idempotency.h"
#include "tests/support/crdt/crdt_peer.h"

namespace tests {
namespace {

// A document together with its stored rows.
struct BackedDocument final : crdt::RowSource {
  std::string_view document_key() const override { return "k"; }

  std::vector<crdt::Leaf> read_group(std::string_view name) override {
    ++group_reads;
    return groups[std::string(name)];
  }

  std::vector<crdt::IdempotencyMarker> read_markers() override {
    ++marker_reads;
    std::vector<crdt::IdempotencyMarker> all;
    all.reserve(markers.size());
    for (const auto& [dot, marker] : markers) all.push_back(marker);
    return all;
  }

  crdt::Applied apply(const crdt::Delta& delta) {
    crdt::Touched touched;
    const crdt::Applied applied = document.apply(delta, &touched);
    for (const std::string& name : touched.groups) {
      const auto* group = document.find_group(name);
      groups[name] = group == nullptr ? std::vector<crdt::Leaf>() : group->second;
    }
    for (const crdt::Dot& dot : touched.markers) {
      const auto marker = document.markers().find(dot);
      markers.erase(dot);
      if (marker) markers.emplace(dot, *marker);
    }
    return applied;
  }

  void unload() {
    document.unload(*this);
    group_reads = marker_reads = 0;
  }

  crdt::Document document;
  std::map<std::string, std::vector<crdt::Leaf>> groups;
  std::map<crdt::Dot, crdt::IdempotencyMarker> markers;
  int group_reads = 0;
  int marker_reads = 0;
};

void add_numbered_task(crdt::Edit& edit, int number) {
  const std::string id = std::to_string(number);
  edit.write(crdt::existence_path("t", id), id + "a");
  edit.write(crdt::field_path("t", id, "text"), "check the disks");
  crdt::add_marker(edit);
}

class UnloadedDocument : public testing::Test {
 protected:
  static constexpr int kTasks = 100;

  UnloadedDocument() {
    backed.apply(peer.write("i/title", "Checkout is down"));
    for (int i = 1; i <= kTasks; ++i) {
      backed.apply(peer.edit([&](crdt::Edit& edit) { add_numbered_task(edit, i); }, i));
    }
    backed.unload();
  }

  crdt::Edit next_edit() {
    return {backed.document, peer.id, {request_id(kTasks + 1), "U1"}, {request_time(1)}};
  }

  CrdtPeer peer{0};
  BackedDocument backed;
};

TEST_F(UnloadedDocument, TakesLessThanATenthOfTheMemory) {
  EXPECT_LT(backed.document.memory_bytes(), peer.document.memory_bytes() / 10);
  EXPECT_FALSE(backed.document.fully_loaded());
  EXPECT_EQ(backed.document, peer.document);
  EXPECT_TRUE(backed.document.fully_loaded());
}

TEST_F(UnloadedDocument, ReadsNothingToAddATask) {
  crdt::Edit edit = next_edit();
  EXPECT_FALSE(crdt::is_handled(backed.document, edit.origin().request));
  EXPECT_EQ(crdt::last_handled(backed.document), crdt::last_handled(peer.document));
  EXPECT_EQ(backed.document.winner("i/title")->value, "Checkout is down");
  add_numbered_task(edit, kTasks + 1);
  EXPECT_EQ(crdt::expire_markers(edit, edit.time()), 0U);
  EXPECT_EQ(backed.apply(edit.finish()), crdt::Applied::kApplied);
  EXPECT_EQ(backed.group_reads + backed.marker_reads, 0);
}

TEST_F(UnloadedDocument, ReadsOneRowToFindATaskByNumber) {
  const auto found = backed.document.entities_numbered(42, 42);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(*found.front(), *peer.document.find_group("t/42"));
  EXPECT_EQ(backed.group_reads, 1);
  EXPECT_EQ(backed.marker_reads, 0);
}

TEST_F(UnloadedDocument, ReadsOneRowToApplyAnotherPeersChangeToATask) {
  backed.apply(peer.write("t/7/text", "replace the disks"));
  EXPECT_EQ(backed.group_reads, 1);
  EXPECT_EQ(backed.marker_reads, 0);
  EXPECT_EQ(backed.document, peer.document);
}

TEST_F(UnloadedDocument, RecognizesARetry) {
  EXPECT_TRUE(crdt::is_handled(backed.document, request_id(3)));
}

TEST_F(UnloadedDocument, ThrowsIfAGroupIsMissing) {
  backed.groups.erase("t/7");
  EXPECT_THROW(std::ignore = backed.document.at("t/7/text"), crdt::UnreadableRow);
}

TEST_F(UnloadedDocument, ThrowsInsteadOfSendingAFragmentThatLacksALeaf) {
  backed.groups["t/7"].pop_back();
  EXPECT_THROW(std::ignore = backed.document.fragment({}), crdt::UnreadableRow);
}

TEST_F(UnloadedDocument, ThrowsIfAMarkerIsMissing) {
  backed.markers.erase(backed.markers.begin());
  EXPECT_THROW(std::ignore = backed.document.markers().all(), crdt::UnreadableRow);
}

void edit_at_random(crdt::Edit& edit) {
  const std::string id = *rc::gen::element<std::string>("a", "a-1", "b", "c");
  const std::string value = std::to_string(*rc::gen::inRange(0, 4));
  switch (*rc::gen::inRange(0, 6)) {
    case 0:
      edit.write(crdt::existence_path("t", id), value);
      break;
    case 1:
      edit.write(crdt::field_path("t", id, "text"), value);
      break;
    case 2:
      edit.remove(crdt::existence_path("t", id));
      break;
    case 3:
      crdt::purge_entity(edit, "t", id);
      break;
    case 4:
      crdt::expire_markers(edit, {edit.time().micros + crdt::kMarkerLifetimeMicros});
      break;
    default:
      edit.write("i/" + id, value);
  }
  edit.write_with_timestamp(crdt::marker_path(edit.origin().request), "", edit.time(),
                            edit.origin());
}

std::vector<crdt::Document::NamedGroup> numbered_groups(const crdt::Document& document,
                                                        std::uint32_t number) {
  std::vector<crdt::Document::NamedGroup> groups;
  for (const auto* group : document.entities_numbered(number, number)) groups.push_back(*group);
  return groups;
}

RC_GTEST_PROP(Unload, NeverChangesWhatADocumentDoes, ()) {
  CrdtPeer whole(0), other(1);
  BackedDocument backed;
  for (int step = *rc::gen::inRange(0, 60); step > 0; --step) {
    if (*rc::gen::arbitrary<bool>()) backed.unload();
    const std::uint64_t request = *rc::gen::inRange(1, 40);
    const int kind = *rc::gen::inRange(0, 4);
    if (kind == 0) {
      crdt::Edit edit(backed.document, whole.id, {request_id(request), "U1"},
                      {request_time(request)});
      edit_at_random(edit);
      const crdt::Delta delta = edit.finish();
      RC_ASSERT(backed.apply(delta) == whole.take(delta));
    } else if (kind == 1) {
      const crdt::Delta delta = other.edit(edit_at_random, request);
      RC_ASSERT(backed.apply(delta) == whole.take(delta));
    } else if (kind == 2) {
      backed.apply(whole.document.merge(other.document.fragment({})).value());
    } else {
      other.learn_from(whole);
    }
    const std::uint32_t number = *rc::gen::inRange(0, 4);
    RC_ASSERT(numbered_groups(backed.document, number) == numbered_groups(whole.document, number));
    RC_ASSERT(backed.document.leaf_sum() == whole.document.leaf_sum());
    RC_ASSERT(backed.document.estimated_size() == whole.document.estimated_size());
    RC_ASSERT(crdt::last_handled(backed.document) == crdt::last_handled(whole.document));
  }
  backed.unload();
  RC_ASSERT(backed.document == whole.document);
  // The index is the same as one built from scratch.
  const crdt::Document rebuilt(whole.document.version(), whole.document.leaves());
  for (std::uint32_t number = 0; number < 4; ++number) {
    RC_ASSERT(numbered_groups(rebuilt, number) == numbered_groups(whole.document, number));
  }
  RC_ASSERT(rebuilt.markers().oldest() == whole.document.markers().oldest());
}

}  // namespace
}  // namespace tests
