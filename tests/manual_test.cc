// Checks the manual's links, and its list of `doctor` codes against the source.
#include "tests/support/manual.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cctype>
#include <filesystem>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/places.h"

namespace tests::manual {
namespace {

using Path = std::filesystem::path;

// Both `folder` and the results are relative to the repository root.
std::vector<std::string> files_under(const std::string& folder, const std::string& extension) {
  const Path root = source_dir();
  std::vector<std::string> paths;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(root / folder)) {
    if (entry.path().extension() == extension)
      paths.push_back(entry.path().lexically_relative(root));
  }
  return paths;
}

// Returns the first group of every match.
std::set<std::string> captures(const std::string& text, const std::regex& pattern) {
  std::set<std::string> found;
  for (std::sregex_iterator at(text.begin(), text.end(), pattern), end; at != end; ++at) {
    found.insert(at->str(1));
  }
  return found;
}

// The anchors that GitHub gives to the headings of a page.
std::set<std::string> anchors_of(const std::string& page) {
  std::set<std::string> anchors;
  std::istringstream lines(page);
  bool in_code = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("```")) in_code = !in_code;
    if (in_code || !line.starts_with('#')) continue;
    std::string anchor;
    for (const char c : line.substr(line.find(' ') + 1)) {
      const auto byte = static_cast<unsigned char>(c);
      if (std::isalnum(byte) != 0 || c == '_') anchor += static_cast<char>(std::tolower(byte));
      if (c == ' ' || c == '-') anchor += '-';
    }
    anchors.insert(anchor);
  }
  return anchors;
}

std::set<std::string> broken_links(const Path& path, const std::string& page) {
  std::set<std::string> broken;
  for (const std::string& link : captures(page, std::regex(R"(\]\(([^) ]+)\))"))) {
    if (link.starts_with("https://")) continue;
    const std::size_t hash = link.find('#');
    const Path target = hash == 0 ? path : path.parent_path() / link.substr(0, hash);
    const bool found = hash == std::string::npos
                           ? std::filesystem::exists(source_dir() / target)
                           : anchors_of(repository_file(target)).contains(link.substr(hash + 1));
    if (!found) broken.insert(link);
  }
  return broken;
}

TEST(Manual, EveryLinkLeadsToAFileOrAHeading) {
  std::vector<std::string> pages = files_under("docs", ".md");
  pages.insert(pages.end(), {"README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md",
                             "SECURITY.md", "tests/regressions.md"});
  for (const std::string& page : pages) {
    EXPECT_THAT(broken_links(page, repository_file(page)), testing::IsEmpty()) << page;
  }
}

TEST(Manual, TheLinkCheckFindsAMissingFileAndAMissingHeading) {
  EXPECT_THAT(broken_links("README.md", "[a](LICENSE) [b](gone.md) [c](#limits) [d](#gone)"),
              testing::ElementsAre("#gone", "gone.md"));
}

// The code has no table of findings, so this reads its string literals. It cannot tell a new code
// without a dash from any other word.
TEST(Manual, ListsTheCodesOfDoctor) {
  const std::regex literal(R"re("([a-z]+(-[a-z]+)*)")re");
  std::set<std::string> literals;
  for (const char* folder : {"node/findings", "node/cli/diagnose", "node/admin/settings"}) {
    for (const std::string& path : files_under(folder, ".cc")) {
      literals.merge(captures(repository_file(path), literal));
    }
  }
  for (const std::string& path : files_under("slack", ".cc")) {
    const std::string text = repository_file(path);
    if (text.contains("Finding")) literals.merge(captures(text, literal));
  }
  literals.erase("ceph-fuse");  // A type of file system.
  const auto listed = names_in_manual("docs/guides/troubleshoot.md", "## Findings");
  for (const std::string& code : listed) {
    EXPECT_TRUE(literals.contains(code)) << "No finding has the code " << code;
  }
  for (const std::string& word : literals) {
    if (!word.contains('-')) continue;
    EXPECT_TRUE(listed.contains(word)) << "Add " << word << " to docs/guides/troubleshoot.md";
  }
}

}  // namespace
}  // namespace tests::manual
