#include "slack/runtime/feature/sign_in.h"

#include <gtest/gtest.h>

namespace {

TEST(SignIns, KeepsTheNewestUntilTheyExpire) {
  using slack::SignInKind;
  crdt::Document document;
  crdt::WallTime now(std::chrono::seconds(1'790'000'000));
  const auto add = [&](std::size_t number) {
    now += std::chrono::seconds(1);
    crdt::Edit edit(document, {1}, {}, {now.time_since_epoch().count()});
    add_sign_in(edit, SignInKind::kSession, std::to_string(number),
                {{slack::Role::kResponder, "ann"}, now, now + slack::kSessionLifetime});
    std::ignore = document.apply(edit.finish());
  };
  for (std::size_t number = 0; number <= slack::kSignInsMax; ++number) add(number);
  EXPECT_EQ(slack::list_sessions(document, now).size(), slack::kSignInsMax);
  EXPECT_FALSE(find_sign_in(document, SignInKind::kSession, "0", now));
  EXPECT_TRUE(find_sign_in(document, SignInKind::kSession, "1", now));
  add(2);  // A renewal.
  EXPECT_EQ(slack::list_sessions(document, now).size(), slack::kSignInsMax);
  now += slack::kSessionLifetime;
  EXPECT_TRUE(slack::list_sessions(document, now).empty());
  add(0);
  EXPECT_EQ(document.leaf_count(), 1);
}

}  // namespace
