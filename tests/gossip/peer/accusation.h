// Matches the notices in which a peer accuses another of a protocol violation.
#pragma once

#include <gmock/gmock.h>

#include <string>

namespace test {

// A violation reads "NAME: it sent ...". Reports about a dead peer have the same form, but a cut
// link is enough to cause them.
[[nodiscard]] inline testing::Matcher<const std::string&> is_accusation() {
  return testing::AllOf(testing::HasSubstr(": it "), testing::Not(testing::HasSubstr(" dead")));
}

}  // namespace test
