// Regression tests for bugs in other replicated maps and sets. Each test follows the bug's report.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/types/add_wins_set.h"
#include "crdt/types/entity.h"
#include "tests/support/crdt/crdt_peer.h"

namespace tests {
namespace {

using crdt::Applied;
using crdt::Delta;
using crdt::Edit;
using Values = std::vector<std::string>;

// basho/riak_dt #82: a merge kept an element that both sides had, although each side had removed
// the other's copy.
TEST(HistoricBug, RiakDt82PresentOnBothSidesIsNotPresent) {
  const crdt::AddWinsSet set("s");
  CrdtPeer a(0), b(1), c(2);
  a.edit([&](Edit& edit) { set.add(edit, "x"); });
  b.edit([&](Edit& edit) { set.add(edit, "x"); });
  c.learn_from(a);
  // As in the report, a removes the element before it receives b's add.
  a.edit([&](Edit& edit) { set.remove(edit, "x"); });
  a.learn_from(b);
  b.edit([&](Edit& edit) { set.remove(edit, "x"); });
  EXPECT_TRUE(set.contains(a.document, "x"));
  EXPECT_TRUE(set.contains(c.document, "x"));
  CrdtPeer ac = a, ca = c;
  ac.learn_from(c);
  ca.learn_from(a);
  EXPECT_EQ(ac.document, ca.document);
  b.learn_from(ac);
  EXPECT_FALSE(set.contains(b.document, "x"));
  ca.learn_from(b);
  EXPECT_EQ(ca.document, b.document);
}

// basho/riak_dt #90: the fields of one event shared a dot, and the merge used the dot as a key, so
// it confused those fields.
TEST(HistoricBug, RiakDt90FieldsOfOneEventHaveDistinctDots) {
  CrdtPeer a(0), b(1);
  const Delta both = a.edit([](Edit& edit) {
    edit.write("f/one", "1");
    edit.write("f/two", "2");
  });
  EXPECT_NE(both.written[0].dot, both.written[1].dot);
  b.take(both);
  a.remove("f/one");
  b.write("f/two", "3");
  a.learn_from(b);
  b.learn_from(a);
  EXPECT_EQ(a.document, b.document);
  EXPECT_TRUE(a.values("f/one").empty());
  EXPECT_EQ(a.values("f/two"), Values{"3"});
}

// akka/akka-core #22648: node 2 adds to key b and removes the key. Merging the deltas gave a
// different map than merging the states.
TEST(HistoricBug, Akka22648DeltasOfAMapMergeAsItsStatesDo) {
  const crdt::AddWinsSet bindings("b");
  CrdtPeer one(0), two(1);
  const Delta add_1 = one.edit([&](Edit& edit) { bindings.add(edit, "B1"); });
  const Delta add_2 = two.edit([&](Edit& edit) { bindings.add(edit, "B2"); });
  const Delta remove_2 = two.edit([&](Edit& edit) {
    for (const crdt::Bytes& binding : bindings.elements(two.document)) {
      bindings.remove(edit, binding);
    }
  });

  CrdtPeer by_state_1 = one, by_state_2 = two, by_delta_1 = one, by_delta_2 = two;
  by_state_1.learn_from(two);
  by_state_2.learn_from(one);
  by_delta_1.take(add_2);
  by_delta_1.take(remove_2);
  by_delta_2.take(add_1);
  EXPECT_EQ(bindings.elements(by_state_1.document), Values{"B1"});
  EXPECT_EQ(by_state_1.document, by_state_2.document);
  EXPECT_EQ(by_state_1.document, by_delta_1.document);
  EXPECT_EQ(by_state_1.document, by_delta_2.document);

  // As in the report's fix, the remove cannot be applied without the preceding add.
  CrdtPeer skipped = one;
  EXPECT_EQ(skipped.take(remove_2), Applied::kGap);
  EXPECT_EQ(bindings.elements(skipped.document), Values{"B1"});
}

// akka/akka-core #22631, with the same fix: a remove was merged with its writer's whole vector, so
// it also removed other elements at the receiver.
TEST(HistoricBug, Akka22631ARemoveTakesOnlyWhatItNames) {
  const crdt::AddWinsSet set("s");
  CrdtPeer a(0), b(1);
  const Delta first = a.edit([&](Edit& edit) { set.add(edit, "keep"); });
  const Delta second = a.edit([&](Edit& edit) { set.add(edit, "drop"); });
  b.take(first);
  b.take(second);
  const Delta remove = b.edit([&](Edit& edit) { set.remove(edit, "drop"); });
  CrdtPeer c(2);
  c.take(first);
  EXPECT_EQ(c.take(remove), Applied::kGap);
  c.take(second);
  EXPECT_EQ(c.take(remove), Applied::kApplied);
  EXPECT_EQ(set.elements(c.document), Values{"keep"});
}

// vlcn-io/cr-sqlite #299: rows were versioned as a whole but merged cell by cell, and a delete
// dropped the cells' clocks. A delete, a re-insert and an edit of the old row did not commute.
TEST(HistoricBug, CrSqlite299DeleteAndReinsertCommuteCellByCell) {
  CrdtPeer a(0), b(1);
  const auto insert = [](const std::string& text) {
    return [text](Edit& edit) {
      edit.write(crdt::existence_path("t", "row"), "core");
      edit.write(crdt::field_path("t", "row", "text"), text);
      edit.write(crdt::field_path("t", "row", "status"), "open");
    };
  };
  const Delta inserted = a.edit(insert("first life"));
  b.take(inserted);
  const Delta removed = a.edit([](Edit& edit) { crdt::purge_entity(edit, "t", "row"); });
  const Delta reinserted = a.edit(insert("second life"));
  const Delta cell = b.write(crdt::field_path("t", "row", "text"), "edit of the first life", 9);

  CrdtPeer first(2), second(3), third(4);
  for (const Delta* delta : {&inserted, &removed, &reinserted, &cell}) first.take(*delta);
  for (const Delta* delta : {&inserted, &cell, &removed, &reinserted}) second.take(*delta);
  for (const Delta* delta : {&inserted, &removed, &cell, &reinserted}) third.take(*delta);
  EXPECT_EQ(first.document, second.document);
  EXPECT_EQ(first.document, third.document);
  // The edit saw neither the delete nor the re-insert, so it becomes a sibling of the new value.
  // Nothing else of the old row remains.
  EXPECT_EQ(first.document.at(crdt::field_path("t", "row", "text")).size(), 2u);
  EXPECT_EQ(first.document.at(crdt::field_path("t", "row", "status")).size(), 1u);
}

// From the same report: a concurrent delete and edit must give the same result in either order.
TEST(HistoricBug, CrSqlite299ConcurrentDeleteAndEditCommute) {
  CrdtPeer a(0), b(1), c(2), d(3);
  const Delta inserted = a.edit([](Edit& edit) {
    edit.write(crdt::existence_path("t", "row"), "core");
    edit.write(crdt::field_path("t", "row", "text"), "x");
  });
  b.take(inserted);
  const Delta removed = a.edit([](Edit& edit) { crdt::purge_entity(edit, "t", "row"); });
  const Delta cell = b.write(crdt::field_path("t", "row", "text"), "y");
  for (const Delta* delta : {&inserted, &removed, &cell}) c.take(*delta);
  for (const Delta* delta : {&inserted, &cell, &removed}) d.take(*delta);
  EXPECT_EQ(c.document, d.document);
  EXPECT_FALSE(crdt::entity_exists(c.document, "t", "row"));
}

// basho/riak_kv #746: one vector covered all values of a key, so a write that had missed one value
// replaced none. Two alternating writers accumulated siblings until nodes ran out of memory.
TEST(HistoricBug, RiakKv746WritersThatTakeTurnsPileUpNoSiblings) {
  CrdtPeer a(0), b(1), server(2);
  server.take(b.write("x", "b0"));
  for (int turn = 1; turn <= 101; ++turn) {
    const std::string of_a = "a" + std::to_string(turn), of_b = "b" + std::to_string(turn);
    server.take(a.write("x", of_a));
    a.learn_from(server);
    server.take(b.write("x", of_b));
    b.learn_from(server);
    ASSERT_THAT(server.values("x"), testing::UnorderedElementsAre(of_a, of_b));
  }
}

// basho/riak_dt #99, #113: a remove that overtook its add was buffered in the entry, and was
// dropped with that entry. The add then arrived and was never removed.
TEST(HistoricBug, RiakDt99ARemoveThatOvertookItsAddOutlivesTheEntry) {
  CrdtPeer a(0), b(1), c(2);
  const Delta added = a.write("x", "1");
  b.take(added);
  EXPECT_EQ(c.take(b.remove("x")), Applied::kGap);
  c.learn_from(b);
  c.write("x", "2");
  c.remove("x");
  c.take(added);
  c.learn_from(a);
  EXPECT_EQ(c.values("x"), Values{});
}

// basho/riak_dt #53, #92, #93: two replicas agreed that an entry was removed and purged it, while a
// third updated it. The update restored the removed data.
TEST(HistoricBug, RiakDt53AConcurrentUpdateDoesNotUndoARemove) {
  const crdt::AddWinsSet set("s");
  CrdtPeer a(0), b(1), c(2);
  c.take(a.edit([&](Edit& edit) { set.add(edit, "old"); }));
  a.edit([&](Edit& edit) { set.remove(edit, "old"); });
  b.learn_from(a);
  a.learn_from(b);
  c.edit([&](Edit& edit) { set.add(edit, "new"); });
  a.learn_from(c);
  c.learn_from(b);
  EXPECT_EQ(set.elements(a.document), Values{"new"});
  EXPECT_EQ(a.document, c.document);
}

// basho/riak_core #613: long vectors were pruned, so a replaced value looked concurrent and
// returned as a sibling with every handoff.
TEST(HistoricBug, RiakCore613AValueStaysReplacedHoweverManyWritersFollow) {
  CrdtPeer first(0), all(1);
  all.take(first.write("x", "first"));
  for (int author = 2; author <= 200; ++author) {
    CrdtPeer writer(author);
    writer.learn_from(all);
    all.take(writer.write("x", std::to_string(author)));
  }
  all.learn_from(first);
  first.learn_from(all);
  EXPECT_EQ(all.values("x"), Values{"200"});
  EXPECT_EQ(all.document.version().entries().size(), 200u);
  EXPECT_EQ(first.document, all.document);
}

// akka/akka-core #22606: a map's delta repeated the deltas of earlier changes.
TEST(HistoricBug, Akka22606ADeltaRepeatsNoEarlierOne) {
  CrdtPeer a(0);
  a.write("x", "1");
  a.write("y", "2");
  EXPECT_TRUE(a.remove("x").written.empty());
  const Delta last = a.write("z", "3");
  EXPECT_EQ(last.written.size(), 1u);
  EXPECT_TRUE(last.killed.empty());
}

// vlcn-io/cr-sqlite #405: a cell took its database's version, so a site with many unrelated writes
// beat changes that it had never seen.
TEST(HistoricBug, CrSqlite405WritingMuchElsewhereWinsNoField) {
  CrdtPeer busy(0), quiet(1);
  for (int i = 0; i < 100; ++i) busy.write("elsewhere", "v");
  const Delta blind = busy.write("x", "earlier");
  EXPECT_EQ(blind.written[0].timestamp, CrdtPeer(2).write("x", "earlier").written[0].timestamp);
  quiet.write("x", "later", 2);
  busy.learn_from(quiet);
  ASSERT_EQ(busy.values("x").size(), 2u);
  EXPECT_EQ(busy.document.winner("x")->value, "later");
}

// vlcn-io/cr-sqlite #422: for equal values with equal versions, sites disagreed on the winner.
TEST(HistoricBug, CrSqlite422ATieHasTheSameWinnerEverywhere) {
  CrdtPeer a(0), b(1);
  const Delta of_a = a.write("x", "same");
  a.take(b.write("x", "same"));
  b.take(of_a);
  EXPECT_EQ(a.document.winner("x")->dot, b.document.winner("x")->dot);
  EXPECT_EQ(a.document, b.document);
}

}  // namespace
}  // namespace tests
