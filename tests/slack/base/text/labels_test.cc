// Labels lose detail when a page stores them. A window must then hold no page by mistake.
#include "slack/base/text/labels.h"

#include <gtest/gtest.h>

#include "tests/support/property.h"

namespace slack {
namespace {

// Few names and pieces, so that labels agree and patterns match often.
Labels draw_labels() {
  const auto draw = [] {
    Labels labels;
    for (const char* name : {"ENV", "Env", "env", "env", "host"}) {
      if (*rc::gen::inRange(0, 3) == 0) continue;
      insert_label(labels, name,
                   *rc::gen::element<std::string>("a", "A", "ab", "b", "a\x01",
                                                  std::string(200, 'a') + 'b'));
    }
    // This sorts before "env", and can take the room for it.
    labels.emplace(std::string(*rc::gen::inRange<std::size_t>(1770, 2000), 'F'), "a");
    return labels;
  };
  return *rc::gen::resize(rc::kNominalSize, rc::gen::exec(draw));
}

TEST(LabelLaw, CommonAndEncodedLabelsNeverWidenAMatch) {
  int matches = 0;
  const auto law = [&] {
    const Labels a = draw_labels();
    const Labels b = draw_labels();
    const Labels common = common_labels(a, b);
    const Labels stored = decode_labels(encode_labels(a));
    const Labels stored_common = decode_labels(encode_labels(common_labels(stored, b)));
    for (const char* name : {"env", "Env", "eNV", "host"}) {
      for (const char* pattern : {"a", "ab", "b", "*", "a*", "*a", "*b", "a*a", "*b*"}) {
        const LabelPatterns patterns{{name, {pattern}}};
        if (matches_labels(patterns, stored)) RC_ASSERT(matches_labels(patterns, a));
        if (!matches_labels(patterns, common) && !matches_labels(patterns, stored_common)) continue;
        RC_ASSERT(matches_labels(patterns, a) && matches_labels(patterns, b));
        ++matches;
      }
    }
  };
  EXPECT_EQ(tests::counterexample(1000, law), "");
  EXPECT_GT(matches, 1000);
}

TEST(LabelLaw, WhatAlertsShareStillMatches) {
  const Labels a{
      {"env", "prod"}, {"env", "eu"}, {"host", "db-1"}, {"Severity", "x"}, {"severity", "low"}};
  Labels b = a;
  set_label(b, "host", "db-2");
  const Labels stored = decode_labels(encode_labels(common_labels(a, b)));
  EXPECT_TRUE(
      matches_labels({{"env", {"prod"}}, {"host", {"db-*"}}, {"severity", {"low"}}}, stored));
  EXPECT_TRUE(matches_labels({{"env", {"eu"}}, {"severity", {"x"}}}, stored));
  EXPECT_FALSE(matches_labels({{"host", {"db-", "db-1"}}}, stored));
  EXPECT_EQ(decode_labels(encode_labels(a)), a);
}

}  // namespace
}  // namespace slack
