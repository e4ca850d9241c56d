// Which alerts the resolution of an incident closes.
#include "slack/domain/alert/incident_facts.h"

#include <gtest/gtest.h>

#include <chrono>

#include "slack/domain/alert/model/record.h"

namespace slack::alerts {
namespace {

// Both sides of a partition listed one firing in a storm's summary. The first side resolved it.
TEST(IncidentClosures, CoverAFiringThatTheResolverSawUnderAnotherPeersMark) {
  const crdt::WallTime start{std::chrono::hours(1)};
  const Listing seen{.start = start,
                     .fingerprint = 1,
                     .group = "storm",
                     .incident = "summary",
                     .actor = {},
                     .triggered = start,
                     .severity = "2",
                     .mark = "m-0a-01"};
  Listing later = seen;
  later.triggered += std::chrono::seconds(1);
  later.mark = "m-0b-01";
  IncidentFacts summary;
  summary.closure = IncidentClosure{start + std::chrono::seconds(5), "U1"};
  summary.seen_flags = {{seen.mark, true}, {later.mark, false}};
  AlertRecord record;
  record.listings = {later};
  EXPECT_FALSE(summary.has_closed(record));
  record.listings = {seen, later};
  ASSERT_EQ(record.current().mark, later.mark);
  EXPECT_TRUE(summary.has_closed(record));
  record.listings.back().severity = "1";
  EXPECT_FALSE(summary.has_closed(record));
}

}  // namespace
}  // namespace slack::alerts
