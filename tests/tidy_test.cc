// Enforces the style rules. The Tidy suite applies each rule to the repository. The TidyRule suite
// gives each rule a violation, to show that the rule still detects it.
//
// A rule is a function from one file to its findings, in the form "path:line: problem; fix". Files
// are scanned, not parsed (tests/support/source_text.h).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iostream>
#include <iterator>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/folder_rules.h"
#include "tests/support/places.h"
#include "tests/support/source_text.h"

namespace {

namespace fs = std::filesystem;
using Findings = std::vector<std::string>;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using tests::code_of;
using tests::Function;
using tests::functions_of;
using tests::included_by;
using tests::is_listed;
using tests::is_pure;
using tests::lines_of;
using tests::may_include;
using tests::mentions;
using tests::SourceFile;

constexpr std::size_t kColumnsMax = 100;       // Two files side by side on one screen.
constexpr std::size_t kFileLinesMax = 500;     // The aim is about 120.
constexpr std::size_t kFunctionLinesMax = 70;  // One screen. The aim is about 35.
constexpr std::size_t kFolderFilesMax = 32;    // A listing that fits on one screen.
constexpr std::size_t kBeastFilesMax = 4;      // Each costs seconds to compile.

const std::vector<std::string> kFolders = {"crdt", "gossip",     "slack",
                                           "node", "simulation", "tests"};

struct Ban {
  std::string name;
  std::string instead;
  std::set<std::string> except = {};  // Files that may use the name.
};

const std::string kEffects = "return it in an effect and let the driver do it";
const std::vector<Ban> kPureBans = {
    {"boost/asio", kEffects},
    {"boost/beast", kEffects},
    {"lmdb.h", "read and write through crdt::Transaction"},
    {"spdlog", "return a notice; the driver logs it"},
    {"::now(", "take the time as an argument (crdt/base/instant.h)"},
    {"time(nullptr)", "take the time as an argument (crdt/base/instant.h)"},
    {"random_device", "draw from the crdt::Rng that was handed in"},
    {"mt19937", "draw from the crdt::Rng that was handed in"},
    {"std::uniform_", "use crdt::Rng::below, which is the same on every library"},
    {"rand(", "draw from the crdt::Rng that was handed in"},
    {"randombytes", "draw from the crdt::Rng that was handed in"},
    {"randombytes_buf", "draw from the crdt::Rng that was handed in"},
    {"crypto_box_keypair", "make the secret with crdt::Rng and derive the public key"},
    {"crypto_kx_keypair", "make the secret with crdt::Rng and derive the public key"},
    {"crypto_sign_keypair", "make the seed with crdt::Rng: crypto_sign_seed_keypair"},
    {"unordered_",
     "use std::map, std::set or crdt::LookupTable: iteration order is part of determinism",
     {"crdt/base/lookup_table.h"}},
    {"std::thread", kEffects},
    {"std::jthread", kEffects},
    {"std::async", kEffects},
    {"std::mutex", "nothing: a pure step runs on one thread"},
    {"sleep_for", "ask for a wake-up (Effects::wake_at)"},
    {"sleep_until", "ask for a wake-up (Effects::wake_at)"},
    {"usleep", "ask for a wake-up (Effects::wake_at)"},
    {"getenv", "take the setting as an argument"},
    // Boost requires a throwing hook next to each error type of a result. The other files throw
    // UnreadableRow, which abandons the batch (crdt/document/row_source.h), as a failed CHECK can.
    {"throw",
     "return crdt::Error in a crdt::Result, or CHECK",
     {"crdt/base/check.cc", "crdt/base/result.h", "node/core/store.h",
      "crdt/document/leaf_groups.cc", "crdt/document/marker_set.cc",
      "crdt/repository/components/document_cache.cc",
      "crdt/repository/components/document_store.cc"}},
    {"ifstream", kEffects},
    {"ofstream", kEffects},
    {"fstream", kEffects},
    {"fopen", kEffects},
    {"std::filesystem", kEffects},
    {"iostream", "return a notice; the driver logs it"},
    {"printf", "return a notice; the driver logs it"},
    {"fprintf", "return a notice; the driver logs it", {"crdt/base/check.cc"}},
};

std::string finding(const SourceFile& file, std::size_t line, const std::string& what) {
  return file.path + ":" + std::to_string(line) + ": " + what;
}

// --- The rules ---

Findings wrong_directions(const SourceFile& file) {
  Findings found;
  if (!is_listed(file.path)) {
    return {finding(file, 1, "unknown folder; add it to tests/support/folder_rules.cc")};
  }
  std::size_t number = 0;
  for (const std::string& line : lines_of(file.text)) {
    ++number;
    if (line[0] != '#') continue;
    const std::string target = included_by(line);
    const bool ours = std::any_of(kFolders.begin(), kFolders.end(), [&](const std::string& folder) {
      return target.starts_with(folder + "/");
    });
    if (!ours && line.starts_with("#include \"")) {
      found.push_back(finding(file, number, "\"" + target + "\" is not a path from the root"));
    } else if (ours && !may_include(file.path, target)) {
      found.push_back(finding(
          file, number, "must not include " + target + "; see tests/support/folder_rules.cc"));
    }
  }
  return found;
}

Findings banned_names(const SourceFile& file) {
  Findings found;
  if (!is_pure(file.path)) return found;
  std::vector<Ban> suspected;
  std::ranges::copy_if(kPureBans, std::back_inserter(suspected), [&](const Ban& ban) {
    return !ban.except.contains(file.path) && mentions(file.text, ban.name);
  });
  if (suspected.empty()) return found;
  std::size_t number = 0;
  for (const std::string& line : lines_of(code_of(file.text))) {
    ++number;
    for (const Ban& ban : suspected) {
      if (mentions(line, ban.name)) {
        found.push_back(finding(file, number, "'" + ban.name + "' in pure code; " + ban.instead));
      }
    }
  }
  return found;
}

Findings missing_head(const SourceFile& file) {
  Findings found;
  if (!file.path.ends_with(".h")) return found;
  if (!file.text.starts_with("// ")) {
    found.push_back(finding(file, 1, "a header starts with a comment that says what it is"));
  }
  if (!code_of(file.text).contains("#pragma once")) {
    found.push_back(finding(file, 1, "no #pragma once"));
  }
  return found;
}

Findings wrong_lines(const SourceFile& file) {
  std::vector<std::string> markers{std::string("TO") + "DO", std::string("FIX") + "ME",
                                   std::string(3, 'X')};
  std::erase_if(markers, [&](const std::string& word) { return !mentions(file.text, word); });
  const auto starts_character = [](char c) { return (c & 0xC0) != 0x80; };
  Findings found;
  std::size_t number = 0;
  for (const std::string& line : lines_of(file.text)) {
    ++number;
    if (line.size() > kColumnsMax &&
        static_cast<std::size_t>(std::ranges::count_if(line, starts_character)) > kColumnsMax) {
      found.push_back(finding(file, number, "more than 100 columns"));
    }
    if (line.contains('\t')) {
      found.push_back(finding(file, number, "a tab; indent with two spaces"));
    }
    for (const std::string& word : markers) {
      if (mentions(line, word)) {
        found.push_back(finding(file, number, word + "; do it now or write an issue"));
      }
    }
  }
  return found;
}

Findings too_long(const SourceFile& file) {
  Findings found;
  if (lines_of(file.text).size() > kFileLinesMax) {
    found.push_back(finding(file, kFileLinesMax + 1, "more than 500 lines; make it two nouns"));
  }
  for (const Function& function : functions_of(file.text)) {
    if (function.length > kFunctionLinesMax) {
      found.push_back(
          finding(file, function.line,
                  std::to_string(function.length) + " lines in one function; at most 70"));
    }
  }
  return found;
}

// Finds "using a::b::Name;" in a .cc file that does not otherwise mention Name.
Findings unused_usings(const SourceFile& file) {
  Findings found;
  if (!file.path.ends_with(".cc")) return found;
  const std::vector<std::string> lines = lines_of(code_of(file.text));
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!lines[i].contains("using ")) continue;
    const std::size_t from = lines[i].rfind("::");
    const std::size_t end = lines[i].find(';');
    const bool is_using = lines[i].find("using ") == lines[i].find_first_not_of(' ');
    if (!is_using || from == std::string::npos || end == std::string::npos ||
        lines[i].contains('=') || mentions(lines[i], "namespace")) {
      continue;
    }
    const std::string name = lines[i].substr(from + 2, end - from - 2);
    if (std::count_if(lines.begin(), lines.end(),
                      [&](const std::string& line) { return mentions(line, name); }) == 1) {
      found.push_back(finding(file, i + 1, "nothing uses " + name + "; delete the line"));
    }
  }
  return found;
}

// Reports Beast includes in any header, or in more than kBeastFilesMax .cc files.
Findings beast_users(const std::vector<SourceFile>& files) {
  Findings sources, found;
  for (const SourceFile& file : files) {
    if (!file.text.contains("boost/beast")) continue;
    const std::vector<std::string> lines = lines_of(file.text);
    if (std::none_of(lines.begin(), lines.end(), [](const std::string& line) {
          return included_by(line).starts_with("boost/beast");
        })) {
      continue;
    }
    if (file.path.ends_with(".cc")) {
      sources.push_back(file.path);
    } else {
      found.push_back(finding(file, 1, "Beast in a header; hide it behind a plain interface"));
    }
  }
  if (sources.size() > kBeastFilesMax) {
    for (const std::string& path : sources)
      found.push_back(path + ":1: one of too many with Beast");
  }
  return found;
}

Findings crowded_folders(const std::vector<SourceFile>& files) {
  std::map<std::string, std::set<std::string>> stems;  // A header and its source count as one.
  for (const SourceFile& file : files) {
    const fs::path path(file.path);
    stems[path.parent_path()].insert(path.stem());
  }
  Findings found;
  for (const auto& [folder, names] : stems) {
    if (names.size() > kFolderFilesMax)
      found.push_back(folder + ": too many files; split the folder");
  }
  return found;
}

Findings misplaced(const std::string& path) {
  static const std::set<std::string> kCode = {".h",   ".hh",  ".hpp", ".c",  ".cc",
                                              ".cpp", ".cxx", ".py",  ".js", ".capnp"};
  if (!kCode.contains(fs::path(path).extension().string())) return {};
  const bool inside = std::any_of(kFolders.begin(), kFolders.end(), [&](const std::string& folder) {
    return path.starts_with(folder + "/");
  });
  if (inside) return {};
  return {path + ":1: code lies in crdt, gossip, slack, node, simulation or tests"};
}

// --- The repository's files ---

// Returns the paths of all files outside hidden folders and build/.
std::vector<std::string> all_paths() {
  std::vector<std::string> paths;
  const fs::path root = tests::source_dir();
  for (auto at = fs::recursive_directory_iterator(root); at != fs::recursive_directory_iterator();
       ++at) {
    const std::string name = at->path().filename().string();
    if (at->is_directory() && (name.starts_with(".") || (at.depth() == 0 && name == "build"))) {
      at.disable_recursion_pending();
    } else if (at->is_regular_file()) {
      paths.push_back(at->path().lexically_relative(root).generic_string());
    }
  }
  std::sort(paths.begin(), paths.end());
  return paths;
}

const std::vector<SourceFile>& tree() {
  static const std::vector<SourceFile> kTree = [] {
    std::vector<SourceFile> files;
    for (const std::string& path : all_paths()) {
      if (!path.ends_with(".h") && !path.ends_with(".cc")) continue;
      std::ifstream stream(fs::path(tests::source_dir()) / path, std::ios::binary);
      files.push_back({path, (std::ostringstream() << stream.rdbuf()).str()});
    }
    return files;
  }();
  return kTree;
}

Findings over_tree(const std::function<Findings(const SourceFile&)>& rule) {
  Findings all;
  for (const SourceFile& file : tree()) {
    for (const std::string& found : rule(file)) all.push_back(found);
  }
  return all;
}

std::size_t percentile(std::vector<std::size_t> sizes, std::size_t percent) {
  if (sizes.empty()) return 0;
  std::sort(sizes.begin(), sizes.end());
  return sizes[(sizes.size() - 1) * percent / 100];
}

void print(const Findings& findings) {
  for (const std::string& found : findings) ADD_FAILURE() << found;
}

// --- The repository follows the rules ---

TEST(Tidy, IncludesFollowTheFolderOrder) { print(over_tree(wrong_directions)); }
TEST(Tidy, PureFilesMentionNoBannedName) { print(over_tree(banned_names)); }
TEST(Tidy, EveryHeaderHasACommentAndPragmaOnce) { print(over_tree(missing_head)); }
TEST(Tidy, LinesAreShortAndHaveNoTabsOrToDoMarkers) { print(over_tree(wrong_lines)); }
TEST(Tidy, FilesAndFunctionsAreWithinTheLineLimits) { print(over_tree(too_long)); }
TEST(Tidy, EveryUsingDeclarationIsUsed) { print(over_tree(unused_usings)); }
TEST(Tidy, FoldersAreSmall) { print(crowded_folders(tree())); }
TEST(Tidy, BeastStaysInAFewFiles) { print(beast_users(tree())); }

TEST(Tidy, AllCodeIsInTheSixTopLevelFolders) {
  for (const std::string& path : all_paths()) print(misplaced(path));
}

TEST(Tidy, SizesArePrinted) {
  std::vector<std::size_t> files, functions;
  std::size_t code_lines = 0, test_lines = 0;
  for (const SourceFile& file : tree()) {
    files.push_back(lines_of(file.text).size());
    (file.path.starts_with("tests/") ? test_lines : code_lines) += files.back();
    for (const Function& function : functions_of(file.text)) functions.push_back(function.length);
  }
  ASSERT_FALSE(files.empty());
  ASSERT_FALSE(functions.empty());
  std::cout << "files " << files.size() << ", median " << percentile(files, 50) << ", p95 "
            << percentile(files, 95) << " lines; functions " << functions.size() << ", median "
            << percentile(functions, 50) << ", p95 " << percentile(functions, 95) << " lines; code "
            << code_lines << ", tests " << test_lines << " lines\n";
}

// --- Each rule detects a violation ---

TEST(TidyRule, CatchesAnIncludeThatBreaksTheFolderOrder) {
  const std::string gossip = "#include \"gossip/peer/peer.h\"\n";
  EXPECT_THAT(wrong_directions({"crdt/document/dot.h", gossip}),
              ElementsAre(HasSubstr("crdt/document/dot.h:1:")));
  EXPECT_THAT(wrong_directions({"slack/workspace/inbound/request.cc", gossip}), testing::SizeIs(1));
  EXPECT_THAT(
      wrong_directions({"gossip/peer/peer.cc", "#include <slack/workspace/inbound/request.h>\n"}),
      testing::SizeIs(1));
  EXPECT_THAT(wrong_directions({"node/replica/replica.h", gossip}), IsEmpty());
  EXPECT_THAT(wrong_directions({"node/replica/replica.h", "\n#include \"node/engine/driver.h\"\n"}),
              ElementsAre(HasSubstr("node/replica/replica.h:2:")));
  EXPECT_THAT(wrong_directions({"node/main.cc", "#include \"simulation/cluster/cluster.h\"\n"}),
              testing::SizeIs(1));
  EXPECT_THAT(
      wrong_directions({"simulation/cluster/cluster.h", "#include \"node/disk/lmdb_store.h\"\n"}),
      testing::SizeIs(1));
  EXPECT_THAT(wrong_directions({"tests/node/x_test.cc", "#include \"node/disk/lmdb_store.h\"\n"}),
              IsEmpty());
  EXPECT_THAT(wrong_directions({"crdt/document/dot.cc", "#include \"dot.h\"\n"}),
              ElementsAre(HasSubstr("not a path from the root")));
}

TEST(TidyRule, CatchesAnUnknownFolder) {
  EXPECT_THAT(wrong_directions({"slack/poll/a.cc", ""}), ElementsAre(HasSubstr("unknown folder")));
  EXPECT_THAT(wrong_directions({"node/new/a.cc", ""}), ElementsAre(HasSubstr("unknown folder")));
}

TEST(TidyRule, CatchesACrowdedFolder) {
  std::vector<SourceFile> files;
  for (std::size_t i = 0; i < kFolderFilesMax; ++i) {
    for (const char* extension : {".h", ".cc"})
      files.push_back({"crdt/base/" + std::to_string(i) + extension, ""});
  }
  EXPECT_THAT(crowded_folders(files), IsEmpty());
  files.push_back({"crdt/base/a.h", ""});
  EXPECT_THAT(crowded_folders(files), ElementsAre(HasSubstr("crdt/base")));
}

TEST(TidyRule, CatchesEveryBannedNameAndSaysWhatToUseInstead) {
  for (const Ban& ban : kPureBans) {
    EXPECT_THAT(banned_names({"gossip/peer/peer.cc", "auto x = " + ban.name + ";\n"}),
                Contains(AllOf(HasSubstr(ban.name), HasSubstr(ban.instead))));
    EXPECT_THAT(banned_names({"node/main.cc", ban.name + ";\n"}), IsEmpty());
    for (const std::string& path : ban.except) {
      EXPECT_THAT(banned_names({path, ban.name + ";\n"}), IsEmpty());
    }
  }
  EXPECT_THAT(banned_names({"crdt/document/dot.cc", "#include \"lmdb.h\"\n"}), testing::SizeIs(1));
  EXPECT_THAT(banned_names({"node/replica/links.cc", "std::thread t;"}), testing::SizeIs(1));
}

TEST(TidyRule, IgnoresCommentsLiteralsAndPartsOfWords) {
  const std::string text =
      "// throw it\n/* getenv\n */ f(\"throw \\\" getenv\", R\"(\" throw)\", 'r'); int n = "
      "16'384;\n"
      "operand(1); std::snprintf(b); throw_error();\n";
  EXPECT_THAT(banned_names({"crdt/document/dot.cc", text}), IsEmpty());
  EXPECT_THAT(banned_names({"crdt/document/dot.cc", text + "throw 1;\n"}),
              ElementsAre(HasSubstr(":5:")));
}

TEST(TidyRule, CatchesAHeaderWithoutACommentOrPragmaOnce) {
  EXPECT_THAT(missing_head({"crdt/document/dot.h", "#pragma once\n"}), testing::SizeIs(1));
  EXPECT_THAT(missing_head({"crdt/document/dot.h", "// Dot: #pragma once\n"}), testing::SizeIs(1));
  EXPECT_THAT(missing_head({"crdt/document/dot.h", "// Dot: a name.\n#pragma once\n"}), IsEmpty());
}

TEST(TidyRule, CatchesLongLinesTabsAndToDoMarkers) {
  const std::string accents = "//" + [] {
    std::string text;
    for (int i = 0; i < 98; ++i) text += "\xC3\xA9";
    return text;
  }();
  EXPECT_THAT(wrong_lines({"a.cc", accents + "\n"}), IsEmpty());
  EXPECT_THAT(wrong_lines({"a.cc", accents + "x\n"}), ElementsAre(HasSubstr("100 columns")));
  EXPECT_THAT(wrong_lines({"a.cc", "\n\tint x;\n"}), ElementsAre(HasSubstr("a.cc:2: a tab")));
  EXPECT_THAT(wrong_lines({"a.cc",
                           "// TO"
                           "DO: later\n"}),
              testing::SizeIs(1));
  EXPECT_THAT(wrong_lines({"a.cc",
                           "mkdtemp(\"/tmp/XX"
                           "XXXX\")\n"}),
              IsEmpty());
}

TEST(TidyRule, CatchesAFileOfMoreThanFiveHundredLines) {
  EXPECT_THAT(too_long({"a.cc", std::string(500, '\n')}), IsEmpty());
  EXPECT_THAT(too_long({"a.cc", std::string(501, '\n')}), testing::SizeIs(1));
}

TEST(TidyRule, CatchesAFunctionOfMoreThanSeventyLinesInAnyScope) {
  const std::string body = "{\n" + std::string(69, '\n');
  for (const std::string head :
       {"void f() ", "auto f() -> std::vector<int> ", "A::A() : a_{1}, b_(2) ", "A::A() : a_{1} ",
        "int g() const noexcept ", "template <class T>\nvoid f(T t) ", "TEST(A, B) "}) {
    for (const std::string scope : {"", "namespace a::b {\n", "class A : public B {\n public:\n"}) {
      const std::string start = ("#define X(a) { \\\n  {\n" + scope).append(head).append(body);
      EXPECT_THAT(too_long({"a.cc", start + "}"}), ElementsAre(HasSubstr("lines in one"))) << start;
    }
    EXPECT_THAT(
        too_long({"a.cc", (head + "{\n").append(60, '\n').append("}\n").append(head).append(body)}),
        IsEmpty())
        << "two short ones: " << head;
  }
  EXPECT_THAT(too_long({"a.cc", "const int kTable[] = " + body + "\n};\n"}), IsEmpty());
}

TEST(TidyRule, CatchesAUsingThatNothingUses) {
  const std::string text =
      "using a::Dot;\n  using b::kLimit;\nusing D = a::Dot;\nusing namespace c;\n";
  EXPECT_THAT(unused_usings({"crdt/document/dot.cc", text}),
              ElementsAre(HasSubstr(":2: nothing uses kL")));
  EXPECT_THAT(unused_usings({"crdt/document/dot.cc", text + "int n = kLimit;\n"}), IsEmpty());
}

TEST(TidyRule, CatchesBeastInAHeaderAndInAFifthFile) {
  const std::string beast = "#include <boost/beast/http.hpp>\n";
  std::vector<SourceFile> files;
  for (const std::string name : {"a", "b", "c", "d"}) files.push_back({name + ".cc", beast});
  EXPECT_THAT(beast_users(files), IsEmpty());
  files.push_back({"e.cc", beast});
  EXPECT_THAT(beast_users(files), testing::SizeIs(5));
  EXPECT_THAT(beast_users({{"a.h", beast}}), testing::SizeIs(1));
}

TEST(TidyRule, CatchesCodeOutsideTheSixFolders) {
  EXPECT_THAT(misplaced("tools/gen.py"), testing::SizeIs(1));
  EXPECT_THAT(misplaced("main.cc"), testing::SizeIs(1));
  EXPECT_THAT(misplaced("crdt/document/dot.h"), IsEmpty());
  EXPECT_THAT(misplaced("README.md"), IsEmpty());
}

}  // namespace
