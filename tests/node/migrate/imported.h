// Imports the account of a fake API.
#pragma once

#include "slack/base/json/json_file.h"
#include "tests/node/migrate/fake_api.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::migrate {

inline constexpr const char* kOldKey = "0123456789abcdef0123456789abcdef";

inline Plan one_rota(Kind kind) {
  return {kind,
          "UTC",
          {{.anchor = Civil(2026, 1, 5, 9, 0),
            .people = {{"U0"}, {"U1"}},
            .shift_minutes = kind == Kind::kWeb ? 7 * 24 * 60 : 0}}};
}

// Also checks that a cluster accepts the file.
struct Imported {
  explicit Imported(FakeApi& api) : result(api.migrate("2026-09-21", 7).value()) {
    file = slack::parse_edited_file(result.file).value();
    EXPECT_TRUE(result.is_proven) << result.report;
    EXPECT_THAT(result.file + result.report, testing::Not(testing::HasSubstr(kOldKey)));
    EXPECT_EQ(api.migrate("2026-09-21", 7).value().file, result.file);
    paging::Pager().apply(file);
  }

  node::migrate::Migration result;
  json file;
};

}  // namespace tests::migrate
