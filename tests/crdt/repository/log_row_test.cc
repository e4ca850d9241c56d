#include "crdt/repository/log_row.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "crdt/base/byte_io.h"

namespace {

using crdt::Bytes;
using crdt::LogRow;

RC_GTEST_PROP(LogRow, RoundTrips,
              (std::uint64_t epoch, std::uint64_t seq, const std::vector<std::string>& documents,
               const std::vector<std::string>& records, std::uint64_t hash, bool own)) {
  const std::vector<std::uint64_t> previous_counters(own ? documents.size() : 0, hash);
  const LogRow row{{{epoch}, seq}, documents, records, {seq, epoch, hash}, previous_counters};
  const auto decoded = crdt::decode_log_row(encode(row));
  RC_ASSERT(decoded.has_value());
  RC_ASSERT(*decoded == row);
}

TEST(LogRow, RejectsEveryTruncation) {
  const Bytes whole = encode(LogRow{{{1}, 2}, {"a", "b"}, {"t1"}, {1, 2, 3}});
  for (std::size_t size = 0; size < whole.size(); ++size) {
    EXPECT_FALSE(crdt::decode_log_row(crdt::BytesView(whole).substr(0, size))) << size;
  }
  EXPECT_FALSE(crdt::decode_log_row(whole + "x"));
}

TEST(LogRow, RejectsTruncatedCounters) {
  const Bytes whole = encode(LogRow{{{1}, 0}, {"a", "b"}, {"t1"}, {1, 2, 3}, {300, 300}});
  const std::size_t without = encode(LogRow{{{1}, 0}, {"a", "b"}, {"t1"}, {1, 2, 3}}).size();
  for (std::size_t size = without + 1; size < whole.size(); ++size) {
    EXPECT_FALSE(crdt::decode_log_row(crdt::BytesView(whole).substr(0, size))) << size;
  }
}

TEST(LogRow, RejectsAHugeCountQuickly) {
  const Bytes bytes = encode(LogRow{});
  for (std::size_t left : {1, 2}) {  // Replaces the count of records, then of documents.
    const Bytes before = bytes.substr(0, bytes.size() - left);
    EXPECT_FALSE(crdt::decode_log_row(before + crdt::ByteWriter().varint(1ull << 63).take()));
  }
}

}  // namespace
