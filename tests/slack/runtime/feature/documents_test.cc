#include "slack/runtime/feature/documents.h"

#include <gmock/gmock.h>

#include <map>
#include <regex>
#include <sstream>

#include "tests/support/manual.h"

namespace slack {
namespace {

// By prefix: the first sentence about the kind, and whether a purge reaches it.
using KindTable = std::map<std::string, std::pair<std::string, bool>>;

KindTable kinds_in_manual() {
  const std::regex row(R"(\| `([^`<]*)[^`]*` \| (.*) \| (Yes|No) \|)");
  const std::regex link(R"(\[([^\]]*)\]\([^)]*\))");
  KindTable found;
  std::istringstream page(tests::repository_file("docs/design/storage.md"));
  for (std::string line; std::getline(page, line);) {
    std::smatch cells;
    if (!std::regex_match(line, cells, row)) continue;
    const std::string text = std::regex_replace(cells.str(2), link, "$1");
    found[cells.str(1)] = {text.substr(0, text.find(". ")), cells.str(3) == "Yes"};
  }
  return found;
}

TEST(DocumentKinds, AreThoseOfTheManual) {
  KindTable declared;
  for (const DocumentKind* kind : documents::kAll)
    declared[kind->key()] = {std::string(kind->description), kind->purge == Purge::kReaches};
  EXPECT_EQ(declared.size(), documents::kAll.size()) << "two kinds have one prefix";
  EXPECT_THAT(declared, testing::ContainerEq(kinds_in_manual()));
}

TEST(DocumentKinds, TheLongestPrefixDecides) {
  EXPECT_EQ(documents::kind_of("status/components"), &documents::kComponentStarts);
  EXPECT_EQ(documents::kind_of("status/1a2b"), &documents::kPublicIncident);
  EXPECT_EQ(documents::kind_of("polls/1"), nullptr);
}

}  // namespace
}  // namespace slack
