// A move must change where an alert is shown, or its repair would repeat the move without end.
#include <gtest/gtest.h>

#include "slack/domain/alert/model/record.h"

namespace slack::alerts {
namespace {

TEST(MovedListing, BecomesCurrentWhateverItsSeverityIs) {
  for (const char* severity : {"1", "3", ""}) {
    crdt::Document document;
    std::uint64_t edits = 0;
    const auto change = [&](const auto& write) {
      crdt::Edit edit(document, {1}, {{0, ++edits}, ""}, {1}, {});
      write(edit, read_record("key", document));
      EXPECT_EQ(document.apply(edit.finish()), crdt::Applied::kApplied);
    };
    const crdt::WallTime start(std::chrono::hours(1));
    Listing listing{
        .start = start, .group = "group", .incident = "T1/C1", .triggered = start, .severity = "1"};
    change([&](crdt::Edit& edit, const AlertRecord& record) {
      write_details(edit, {.severity = "1"});
      write_listing(edit, record, listing);
    });
    listing = {
        .start = start, .incident = "service/shop", .triggered = start, .severity = severity};
    change([&](crdt::Edit& edit, const AlertRecord& record) {
      write_moved_listing(edit, record, listing);
    });
    const AlertRecord moved = read_record("key", document);
    EXPECT_TRUE(moved.firing());
    EXPECT_EQ(moved.current().incident, "service/shop") << severity;
  }
}

}  // namespace
}  // namespace slack::alerts
