#include "crdt/repository/components/key_memo.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <set>
#include <string>

namespace {

RC_GTEST_PROP(KeyMemo, HasOnlyKeysThatWereInsertedAndNotErased, ()) {
  const auto draw_key = [] { return std::to_string(*rc::gen::inRange(1, 300)); };
  crdt::KeyMemo memo;
  std::set<std::string> allowed;
  for (int steps = *rc::gen::inRange(0, 200); steps > 0; --steps) {
    const std::string key = draw_key();
    memo.insert(key);
    allowed.insert(key);
    RC_ASSERT(memo.contains(key));
    const std::string created = draw_key();
    memo.erase_prefixes_of(created);
    std::erase_if(allowed, [&](const std::string& one) { return created.starts_with(one); });
  }
  for (int number = 1; number < 300; ++number) {
    const std::string key = std::to_string(number);
    RC_ASSERT(!memo.contains(key) || allowed.contains(key));
  }
  RC_ASSERT(!memo.contains(""));
}

int count_remembered(int keys) {
  crdt::KeyMemo memo;
  int remembered = 0;
  for (int round = 0; round < 10; ++round) {
    for (int key = 0; key < keys; ++key) {
      if (!memo.contains(std::to_string(key))) memo.insert(std::to_string(key));
    }
  }
  for (int key = 0; key < keys; ++key) remembered += memo.contains(std::to_string(key)) ? 1 : 0;
  return remembered;
}

TEST(KeyMemo, KeepsEveryKeyUpToItsLimit) {
  EXPECT_EQ(count_remembered(200), 200);
  EXPECT_LE(count_remembered(20'000), crdt::KeyMemo::kKeysMax);
}

}  // namespace
