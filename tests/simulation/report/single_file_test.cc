#include "simulation/report/single_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <vector>

namespace {

using testing::HasSubstr;
using testing::Not;

std::string packed_site(const std::vector<node::EmbeddedFile>& files) {
  simulation::WebFiles site;
  site.add("site", files);
  return site.single_file("site/page/index.html");
}

TEST(SingleFile, ReplacesReferencesWithDataUrls) {
  const std::string page = packed_site(
      {{"page/index.html", R"(<link href="../a.css"><script type="importmap"></script>)"},
       {"a.css", "p{}"}});
  EXPECT_THAT(page, HasSubstr(R"(<link href="data:text/css)"));
  EXPECT_THAT(page, HasSubstr(R"(;base64,cHt9"><script type="importmap">{"imports":{}}</script>)"));
}

TEST(SingleFile, FollowsImportsThroughCyclesAndIgnoresTypeImports) {
  const std::string page = packed_site(
      {{"page/index.html", R"(<script type="importmap"></script><script src="main.js"></script>)"},
       {"page/main.js", "import {\n  a,\n} from \"../a.js\";\n/** @import T from \"./t.js\" */\n"},
       {"a.js", "import { b } from \"./b.js\";\n"},
       {"b.js", "import { a } from \"./a.js\";\n"},
       {"unused.js", ""}});
  EXPECT_THAT(page, HasSubstr(R"("site/a.js":"data:text/javascript)"));
  EXPECT_THAT(page, HasSubstr(R"("site/b.js":"data:text/javascript)"));
  EXPECT_THAT(page, HasSubstr("aW1wb3J0IHsgYiB9IGZyb20gInNpdGUvYi5qcyI7Cg=="))
      << R"(import { b } from "site/b.js";)";
  EXPECT_THAT(page, Not(HasSubstr("unused")));
}

TEST(SingleFile, AbortsIfAFileIsMissing) {
  EXPECT_DEATH(packed_site({{"page/index.html", R"(<img src="gone.svg">)"}}), "files_");
}

}  // namespace
