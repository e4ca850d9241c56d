// Runs every file in tests/fuzz/corpus through its target, in every build. The corpus contains past
// failures and seed inputs.
#include <gtest/gtest.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "tests/support/fuzz_target.h"
#include "tests/support/places.h"

namespace {

namespace fs = std::filesystem;

fs::path corpus_of(const std::string& name) {
  return fs::path(tests::source_dir()) / "tests/fuzz/corpus" / name;
}

crdt::Bytes bytes_of(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

TEST(FuzzCorpus, TargetsAndCorpusFoldersMatchOneToOne) {
  for (const auto& [name, target] : fuzz::targets()) {
    EXPECT_TRUE(fs::is_directory(corpus_of(name))) << corpus_of(name);
  }
  for (const auto& folder : fs::directory_iterator(corpus_of(""))) {
    EXPECT_TRUE(fuzz::targets().contains(folder.path().filename().string())) << folder.path();
  }
}

class FuzzReplay : public testing::TestWithParam<std::string> {};

TEST_P(FuzzReplay, PassesOnEveryCorpusFile) {
  const fuzz::Target target = fuzz::targets().at(GetParam());
  target({});
  for (const auto& entry : fs::directory_iterator(corpus_of(GetParam()))) {
    // A failed CHECK aborts the program, so the last path printed identifies the input.
    if (!testing::GTEST_FLAG(brief)) std::printf("%s\n", entry.path().c_str());
    target(bytes_of(entry.path()));
  }
}

std::vector<std::string> names() {
  std::vector<std::string> names;
  for (const auto& [name, target] : fuzz::targets()) names.push_back(name);
  return names;
}

INSTANTIATE_TEST_SUITE_P(Corpus, FuzzReplay, testing::ValuesIn(names()),
                         [](const auto& info) { return info.param; });

}  // namespace
