// A size-limited directory of append-only text files, called segments.
//
// 1. Only the newest segment can be open. A closed segment never changes, so uploading it twice is
//    harmless. Segments from an earlier process are closed.
// 2. The segments, each rounded up to whole disk blocks, never grow beyond the limit.
// 3. An append is written completely, or dropped and counted. It is not synced.
// 4. Files that are not named like a segment are ignored.
//
// Not thread-safe. It never logs, because the log writes to it.
#pragma once

#include <cstdint>
#include <deque>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

class Spool {
 public:
  // An upload reads and hashes one segment on the event loop, so segments are small.
  static constexpr std::uint64_t kSegmentBytesMax = 512 << 10;

  enum class WhenFull { kDropNewLines, kDeleteOldest };

  struct Options {
    std::filesystem::path dir;  // Created by the first append.
    std::string extension;      // With its dot.
    std::string header;         // Starts every segment.
    std::uint64_t bytes_max = 0;
    WhenFull when_full = WhenFull::kDropNewLines;
  };

  explicit Spool(Options options);
  ~Spool() { close_segment(); }

  Spool(const Spool&) = delete;
  Spool& operator=(const Spool&) = delete;

  // REQUIRES whole lines.
  void append(std::string_view lines);
  void close_segment();
  // Takes effect at the next append.
  void set_bytes_max(std::uint64_t bytes_max) { options_.bytes_max = bytes_max; }
  void set_when_full(WhenFull when_full) { options_.when_full = when_full; }

  [[nodiscard]] std::optional<std::filesystem::path> oldest_closed() const;
  // REQUIRES oldest_closed(). Succeeds if the file is already gone.
  [[nodiscard]] crdt::Result<void> remove_oldest();

  // The last component of the directory.
  [[nodiscard]] std::string name() const { return options_.dir.filename(); }
  [[nodiscard]] std::uint64_t disk_bytes() const { return disk_bytes_; }
  [[nodiscard]] std::uint64_t dropped_lines() const { return dropped_lines_; }
  // Why lines are being dropped. Empty after a successful append or removal.
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  struct Segment {
    std::string name;
    std::uint64_t bytes = 0;
  };

  [[nodiscard]] crdt::Result<void> try_append(std::string_view lines);
  [[nodiscard]] crdt::Result<void> make_room(std::uint64_t bytes);
  [[nodiscard]] crdt::Result<void> open_segment();
  [[nodiscard]] crdt::Error write_error(int number) const;

  Options options_;
  std::deque<Segment> segments_;  // Oldest first.
  int descriptor_ = -1;           // Of the last segment while it is open.
  std::uint64_t disk_bytes_ = 0;
  std::uint64_t dropped_lines_ = 0;
  std::string error_;
};

}  // namespace node
