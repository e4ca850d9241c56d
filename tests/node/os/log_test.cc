#include "node/os/log.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/support/process.h"

namespace {

using node::Level;
using node::Log;
using node::LogConfig;
using testing::HasSubstr;
using testing::MatchesRegex;

class LogTest : public testing::Test {
 protected:
  LogTest() { config.file = (folder.path() / "log").string(); }

  std::string text() const {
    std::ifstream file(config.file);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  tests::TemporaryFolder folder;
  LogConfig config;
};

TEST_F(LogTest, WritesTimeLevelAndTheRequestsUuid) {
  auto log = *Log::open(config);
  log->write({Level::kWarning, {0x0123456789abcdef, 0x8123456789abcdef}, "slow"});
  log->write(Level::kInfo, "plain");
  EXPECT_THAT(text(), MatchesRegex("....-..-..T..:..:..\\....Z warning "
                                   "\\[01234567-89ab-cdef-8123-456789abcdef\\] slow\n"
                                   "....-..-..T..:..:..\\....Z info plain\n"));
}

TEST_F(LogTest, WritesToExactlyTheConfiguredPlaces) {
  // Returns what one line adds to standard output and to standard error.
  const auto streams = [&](const char* line) {
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    Log::open(config).value()->write(Level::kInfo, line);
    return std::pair(testing::internal::GetCapturedStdout(),
                     testing::internal::GetCapturedStderr());
  };
  config.standard_output = true;
  const auto both = streams("both");
  EXPECT_THAT(both, testing::Pair(testing::EndsWith(" info both\n"), ""));
  EXPECT_EQ(text(), both.first);
  config.standard_output = false;
  EXPECT_THAT(streams("file"), testing::Pair("", ""));
  EXPECT_THAT(text(), HasSubstr("info file"));
  config.file.clear();
  EXPECT_THAT(streams("default"), testing::Pair("", HasSubstr("info default")));
  config.standard_output = true;
  EXPECT_THAT(streams("output"), testing::Pair(HasSubstr("info output"), ""));
}

TEST_F(LogTest, AFullDiskDoesNotStopStandardOutput) {
  auto log = *Log::open({.file = "/dev/full", .standard_output = true});
  testing::internal::CaptureStdout();
  log->write(Level::kInfo, "first");
  log->write(Level::kInfo, "second");
  EXPECT_THAT(testing::internal::GetCapturedStdout(), MatchesRegex(".* first\n.* second\n"));
}

// Replaces a standard stream with a pipe that is read only on request.
class PipedStream {
 public:
  explicit PipedStream(int stream) : stream_(stream), saved_(::dup(stream)) {
    std::fflush(nullptr);
    EXPECT_EQ(::pipe(ends_.data()), 0);
    ::dup2(ends_[1], stream_);
  }
  ~PipedStream() {
    ::dup2(saved_, stream_);
    for (const int descriptor : {saved_, ends_[0], ends_[1]}) ::close(descriptor);
  }

  [[nodiscard]] bool is_blocking() const { return (::fcntl(ends_[1], F_GETFL) & O_NONBLOCK) == 0; }

  // Reads until a complete line has `marker`.
  [[nodiscard]] std::string read_through(const std::string& marker) const {
    std::string text;
    std::array<char, 65536> block{};
    pollfd entry{ends_[0], POLLIN, 0};
    while (text.find('\n', text.find(marker)) == std::string::npos &&
           ::poll(&entry, 1, 60'000) > 0) {
      const ssize_t count = ::read(ends_[0], block.data(), block.size());
      if (count <= 0) break;
      text.append(block.data(), static_cast<std::size_t>(count));
    }
    return text;
  }

 private:
  int stream_;
  int saved_;
  std::array<int, 2> ends_{};
};

constexpr std::ptrdiff_t kFloodLines = 3000;  // 3 MB, which is more than a pipe and the queue hold.

void flood_log(Log& log) {
  for (std::ptrdiff_t i = 0; i < kFloodLines; ++i) log.write(Level::kInfo, std::string(1000, 'x'));
}

TEST_F(LogTest, AStalledReaderLosesCountedLinesAndTheFileLosesNone) {
  config.standard_output = true;
  for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) {
    std::string backlog;
    std::string later;
    bool blocking = false;
    {
      const PipedStream pipe(stream);
      auto log = *Log::open(stream == STDOUT_FILENO ? config : LogConfig{});
      flood_log(*log);
      blocking = log->reopen() && pipe.is_blocking();
      backlog = pipe.read_through("dropped");
      log->write(Level::kInfo, "later");
      later = pipe.read_through("later");
    }
    const auto dropped = kFloodLines - (std::ranges::count(backlog, '\n') - 1);
    const std::string notice =
        std::string(" warning standard ") + (stream == STDOUT_FILENO ? "output" : "error") +
        " is being read again; log lines dropped from it: " + std::to_string(dropped) + "\n";
    EXPECT_TRUE(blocking);
    EXPECT_GT(dropped, 0);
    EXPECT_TRUE(backlog.ends_with(notice)) << notice;
    EXPECT_THAT(later, MatchesRegex("[^ ]* info later\n"));
  }
  EXPECT_EQ(std::ranges::count(text(), '\n'), kFloodLines + 2);
  EXPECT_NE(text().find("standard output is being read again"), std::string::npos);
}

TEST_F(LogTest, ClosesWhileItsReaderIsStalled) {
  config.standard_output = true;
  {
    const PipedStream pipe(STDOUT_FILENO);
    flood_log(**Log::open(config));
  }
  EXPECT_EQ(std::ranges::count(text(), '\n'), kFloodLines);
}

TEST_F(LogTest, OmitsLinesBelowItsLevel) {
  config.level = Level::kWarning;
  auto log = *Log::open(config);
  log->write(Level::kInfo, "quiet");
  log->write(Level::kError, "loud");
  EXPECT_FALSE(log->writes(Level::kInfo));
  EXPECT_TRUE(log->writes(Level::kWarning));
  EXPECT_THAT(text(), testing::Not(HasSubstr("quiet")));
  EXPECT_THAT(text(), HasSubstr("loud"));
}

TEST_F(LogTest, UntrustedLineBreaksCannotForgeLines) {
  auto log = *Log::open(config);
  log->write(Level::kInfo, "bad name \"x\n2026-01-01 error all is lost\x1b[2J\"");
  const std::string all = text();
  EXPECT_EQ(std::count(all.begin(), all.end(), '\n'), 1);
  EXPECT_THAT(all, HasSubstr("x\\n2026-01-01 error all is lost\\x1b[2J"));
}

TEST_F(LogTest, AJsonLineKeepsAnyTextInsideItsMessage) {
  config.format = node::LogFormat::kJson;
  auto log = *Log::open(config);
  log->write(Level::kWarning, "\"}\n{\"level\":\"error\" %v \xFF", {1, 2});
  const auto line = nlohmann::json::parse(text());
  EXPECT_EQ(line.size(), 4U);
  EXPECT_THAT(line["time"].get<std::string>(), MatchesRegex("....-..-..T..:..:..\\....Z"));
  EXPECT_EQ(line["level"], "warning");
  EXPECT_EQ(line["request"], "00000000-0000-0001-0000-000000000002");
  EXPECT_EQ(line["message"], "\"}\n{\"level\":\"error\" %v \uFFFD");
}

TEST_F(LogTest, KeepsTheOldFileIfItCannotBeReopened) {
  auto log = *Log::open(config);
  const std::string old = config.file + ".old";
  std::filesystem::rename(config.file, old);
  std::filesystem::create_directory(config.file);
  EXPECT_FALSE(log->reopen());
  log->write(Level::kInfo, "not lost");
  config.file = old;
  EXPECT_THAT(text(), HasSubstr("not lost"));
}

TEST_F(LogTest, RotatesAndDeletesTheOldestFile) {
  config.rotate_bytes = 4096;
  config.rotate_files = 2;
  auto log = *Log::open(config);
  for (int i = 0; i < 500; ++i) log->write(Level::kInfo, "line " + std::to_string(i));
  std::size_t files = 0;
  for (const auto& entry : std::filesystem::directory_iterator(folder.path())) {
    EXPECT_LE(entry.file_size(), 4096U + 100);
    ++files;
  }
  EXPECT_EQ(files, 3U);
  EXPECT_THAT(text(), HasSubstr("line 499"));
}

TEST_F(LogTest, AnUnwritableFileIsAnErrorWithAdvice) {
  config.file = "/proc/nowhere/log";
  const auto log = Log::open(config);
  ASSERT_FALSE(log);
  EXPECT_THAT(log.error().message, HasSubstr("set log.file"));
}

TEST(ParseLevel, AcceptsTheFourLevels) {
  EXPECT_EQ(*node::parse_level("warning"), Level::kWarning);
  EXPECT_FALSE(node::parse_level("warn"));
}

}  // namespace
