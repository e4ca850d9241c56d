#include "gossip/protocol/features.h"

#include <gtest/gtest.h>

#include "gossip/protocol/wire.h"
#include "tests/support/seed.h"

namespace gossip {
namespace {

// Returns how many of the two messages that carry features decode unchanged.
int feature_round_trips(const FeatureVersions& features) {
  const Hello hello{.epoch = {1}, .features = features};
  const Swim swim{
      .incarnation = 1,
      .updates = {MembershipUpdate{.member = {2}, .incarnation = 3, .features = features}},
      .feature_view = 4};
  int count = 0;
  for (const Message& message : {Message(hello), Message(swim)}) {
    crdt::ReceivedNames names;
    const auto read = read_frame(encode(message), names);
    if (read && read->messages == std::vector{message}) ++count;
  }
  return count;
}

TEST(FeatureWire, RoundTripsRandomLists) {
  crdt::Rng rng(tests::seed_of(1));
  for (std::size_t size = 0; size <= kFeaturesMax; ++size) {
    FeatureVersions features;
    while (features.size() < size) {
      std::string name(rng.below(kFeatureNameBytesMax + 1), ' ');
      for (char& byte : name) byte = static_cast<char>(rng.below(256));
      features[name] = static_cast<std::uint16_t>(rng.next());
    }
    EXPECT_EQ(feature_round_trips(features), 2) << size;
  }
}

TEST(FeatureWire, RefusesListsBeyondTheLimits) {
  EXPECT_EQ(feature_round_trips({{std::string(kFeatureNameBytesMax + 1, 'x'), 1}}), 0);
  FeatureVersions many;
  for (std::size_t i = 0; i <= kFeaturesMax; ++i) many[std::to_string(i)] = 1;
  EXPECT_EQ(feature_round_trips(many), 0);
}

}  // namespace
}  // namespace gossip
