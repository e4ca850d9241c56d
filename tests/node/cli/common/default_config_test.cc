#include "node/cli/common/default_config.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "node/os/text_file.h"
#include "tests/support/process.h"

namespace {

TEST(DefaultConfig, PrefersTheVariableThenTheServicesSettingThenThePackagesPath) {
  using node::cli::default_config_path;
  const tests::TemporaryFolder folder;
  const std::string environment = folder.path() / "default";
  const std::string before = default_config_path(environment);

  ::setenv("MUSTER_CONFIG", "", 1);
  EXPECT_EQ(default_config_path(environment), "/var/lib/muster/config.json");
  node::replace_file(environment, "#MUSTER_CONFIG=/off.json\n").value();
  EXPECT_EQ(default_config_path(environment), "/var/lib/muster/config.json");
  node::replace_file(environment, "MUSTER_CONFIG=/old\r\nMUSTER_CONFIG=\"/a b.json\"\r\n").value();
  EXPECT_EQ(default_config_path(environment), "/a b.json");
  ::setenv("MUSTER_CONFIG", "/mine.json", 1);
  EXPECT_EQ(default_config_path(environment), "/mine.json");

  ::setenv("MUSTER_CONFIG", before.c_str(), 1);
}

}  // namespace
