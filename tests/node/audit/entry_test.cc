// The stored form of audit entries, their text, and paging.
#include "node/audit/entry.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <tuple>

#include "crdt/repository/repository.h"
#include "node/audit/query.h"
#include "node/audit/text.h"
#include "node/core/display_text.h"
#include "node/engine/memory_store.h"
#include "slack/base/text/utf8.h"
#include "tests/support/property.h"

namespace {

crdt::WallTime audit_test_time(std::int64_t micros) {
  return crdt::WallTime(std::chrono::microseconds(micros));
}

RC_GTEST_PROP(AuditEntry, SurvivesItsRecord,
              (std::uint32_t micros, std::uint64_t row, const std::string& bytes)) {
  const std::string text = slack::to_valid_utf8(bytes);
  const crdt::WallTime time = audit_test_time(micros);
  const node::AuditEntry entry{node::audit_id(time, {7}, row),
                               time,
                               text,
                               text,
                               text,
                               text,
                               text,
                               "a.b",
                               text,
                               {{text, text}}};
  const crdt::Record record = node::audit_record(entry);
  RC_ASSERT(node::read_audit_record(record.key, record.value) == entry);
  RC_ASSERT(std::ranges::none_of(node::audit_log_line(entry), node::is_control));
}

RC_GTEST_PROP(AuditEntry, NewerIdsSortFirst,
              (std::uint32_t micros, std::uint64_t row, std::uint32_t other,
               std::uint64_t other_row)) {
  const bool sorts_first = node::audit_id(audit_test_time(micros), {7}, row) <
                           node::audit_id(audit_test_time(other), {7}, other_row);
  RC_ASSERT(sorts_first == (std::tie(micros, row) > std::tie(other, other_row)));
}

TEST(AuditEntry, TextCannotForgeAFieldOrControlATerminal) {
  EXPECT_EQ(node::audit_word("jos\u00e9"), "jos\u00e9");
  EXPECT_EQ(node::audit_word("ann actor=bob"), R"("ann actor=bob")");
  EXPECT_EQ(node::audit_word("\"\\\n\x1b\xc2\x9b"), "\"\\\"\\\\\\u000a\\u001b\\u009b\"");
  std::string reversed;
  slack::append_code_point(reversed, 0x202e);
  EXPECT_EQ(node::audit_word(reversed), "\"\\u202e\"");
}

TEST(AuditPages, ARareMatchIsFoundOverBoundedPagesAndMalformedRecordsAreSkipped) {
  node::MemoryStore store;
  crdt::Repository repository;
  repository.use(store.begin());
  ASSERT_TRUE(repository.open());
  repository.begin_epoch({1});
  crdt::Change change{{}, {{"a", "{}"}, {'a' + node::audit_id({}, {2}, 1), "not JSON"}}};
  for (std::uint64_t row = 0; row <= node::kAuditScanMax; ++row) {
    change.records.push_back(node::audit_record({.id = node::audit_id({}, {1}, row),
                                                 .actor = row == 0 ? "ann" : "bob",
                                                 .action = "config.set"}));
  }
  ASSERT_TRUE(repository.apply(change));
  const node::AuditPage first = node::read_audit_page(repository, {.actor = "ann"}).value();
  EXPECT_TRUE(first.entries.empty());
  const node::AuditPage second =
      node::read_audit_page(repository, {.actor = "ann", .after = first.next}).value();
  EXPECT_EQ(second.entries.size(), 1U);
  EXPECT_EQ(second.next, "");
  store.abort();
}

}  // namespace
