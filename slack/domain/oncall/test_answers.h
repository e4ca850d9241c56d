// Tells the self-test that a person has acknowledged a test page, on whichever peer that arrives.
// Nothing is stored unless a self-test waits for that person.
#pragma once

#include <string>

#include "slack/runtime/feature/context.h"

namespace slack::oncall {

void expect_test_answer(FeatureContext& context, const std::string& user);
void record_test_answer(FeatureContext& context, const std::string& user);
[[nodiscard]] bool has_answered_test(FeatureContext& context, const std::string& user);
void forget_test_answer(FeatureContext& context, const std::string& user);

}  // namespace slack::oncall
