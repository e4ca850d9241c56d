// `muster config` as operators type it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cluster/cluster.h"

namespace {

using testing::HasSubstr;
using testing::StartsWith;

TEST(ConfigCommands, SetListAndDeleteKeepValuesAsWritten) {
  tests::LocalCluster cluster = tests::start_listed();
  const auto config = [&](int peer, std::vector<std::string> words, int expected = 0) {
    words.insert(words.begin(), "config");
    words.insert(words.end(), {"--config", cluster[peer].config()});
    return tests::run_muster(std::move(words), expected);
  };
  EXPECT_THAT(config(1, {"set", "a/ts", "1712345678.000100"}), StartsWith("1712345678.000100\n"));
  config(1, {"set", "a/text", "two\nlines\x1b[0m"});
  config(1, {"set", "b", "\xEF\xBB\xBF{\"n\": [1e3, 1.10]}", "--wait", "all", "--timeout", "60s"});
  EXPECT_THAT(config(2, {"get", "a/ts", "--json"}), HasSubstr(R"("value":1712345678.000100,)"));
  EXPECT_EQ(config(2, {"list"}),
            "a/text\ttwo\\nlines\\x1b[0m\na/ts\t1712345678.000100\nb\t{\"n\":[1e3,1.10]}\n");
  EXPECT_THAT(config(2, {"list", "b", "--json"}),
              StartsWith(R"({"keys":[{"key":"b","set_by":"operator","value":{"n":[1e3,1.10]},)"));

  EXPECT_THAT(config(2, {"delete", "b", "--if-version", "0"}, 1), HasSubstr("nothing was changed"));
  EXPECT_THAT(config(2, {"delete", "b", "--wait", "all", "--timeout", "60s"}),
              StartsWith("deleted b\ndurable on"));
  EXPECT_THAT(config(3, {"get", "b"}, 1), HasSubstr("it was deleted"));
  EXPECT_EQ(config(3, {"list", "b"}), "");
  config(3, {"set", "b", "again", "--if-version", ""});

  EXPECT_THAT(config(1, {"list", "a*"}, 2), HasSubstr("a prefix can have up to"));
  EXPECT_THAT(config(1, {"set", "k", "\xFF"}, 2), HasSubstr("not valid UTF-8"));
  EXPECT_THAT(config(1, {"set", "k", std::string(128, '[') + std::string(128, ']')}, 2),
              HasSubstr("nested more than 127"));
  const std::string deepest = std::string(127, '[') + std::string(127, ']');
  config(1, {"set", "k", deepest});
  EXPECT_EQ(config(1, {"list", "k"}), "k\t" + deepest + "\n");
}

}  // namespace
