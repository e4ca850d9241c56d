// Pins the bytes of a store's rows. If they change, the format version must change too.
#include <gtest/gtest.h>

#include "crdt/codec/codec.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/log_row.h"
#include "node/disk/store_marker.h"

namespace {

TEST(StoreFormat, RowBytesChangeOnlyWithTheFormatVersion) {
  const crdt::Origin origin{{1, 2}, "U012AB3CD"};
  const std::vector<crdt::Leaf> group = {{"t/1/status", {{7}, 5}, {900}, origin, "red"},
                                         {"t/1/text", {{7}, 6}, {900}, origin, "disk full"}};
  const crdt::IdempotencyMarker mark{
      {1, 2}, {{7}, 8}, {900}, crdt::ShortBytes<8>("n"), crdt::ShortBytes<14>("U1")};
  const crdt::LogRow row{{{7}, 0}, {"k"}, {"tkey"}, {1, 2, 3}, {4}};
  EXPECT_EQ(node::kStoreFormat, "muster store 6");  // Raise it if the bytes below change.
  EXPECT_EQ(
      crdt::to_hex(crdt::encode_leaves(group)),
      "0002000a742f312f737461747573000000000000000705000000000000038400000000000000010000000000"
      "000002095530313241423343440372656409047465787406096469736b2066756c6c");
  EXPECT_EQ(crdt::to_hex(encode(crdt::DocumentHeader{9, {{{7}, 8}}})),
            "000000000000000900000000000000070000000000000008");
  EXPECT_EQ(crdt::to_hex(encode(mark)),
            "000000000000000100000000000000020000000000000007080000000000000384016e025531");
  EXPECT_EQ(crdt::to_hex(encode(row)),
            "0000000000000007000102000000000000000301016b0104746b657904");
}

}  // namespace
