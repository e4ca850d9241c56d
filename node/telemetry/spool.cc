#include "node/telemetry/spool.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "node/os/clock.h"
#include "node/os/create_dir.h"
#include "node/os/entropy.h"
#include "slack/base/text/calendar.h"

namespace node {
namespace {

constexpr std::string_view kSegmentPattern = "????????T??????.??????Z-*";

// Sorts by creation time. The random part keeps names unique if the clock is set back.
std::string new_segment_stem() {
  const crdt::WallTime now = read_clock().wall;
  std::string stem = slack::timestamp_text(now);
  std::erase_if(stem, [](char c) { return c == '-' || c == ':' || c == 'Z'; });
  const std::string micros = std::to_string(1'000'000 + now.time_since_epoch().count() % 1'000'000);
  const std::uint64_t random = crdt::Rng(seed_from_system()).next();
  return stem + "." + micros.substr(1) + "Z-" + crdt::to_hex(crdt::big_endian(random));
}

std::uint64_t in_whole_blocks(std::uint64_t bytes) {
  constexpr std::uint64_t kBlock = 4'096;
  return (bytes + kBlock - 1) / kBlock * kBlock;
}

}  // namespace

Spool::Spool(Options options) : options_(std::move(options)) {
  const std::string pattern = std::string(kSegmentPattern) + options_.extension;
  std::error_code error;  // The first append reports an unusable directory.
  for (std::filesystem::directory_iterator file(options_.dir, error), end; file != end;
       file.increment(error)) {
    Segment segment{file->path().filename(), file->file_size(error)};
    if (error || ::fnmatch(pattern.c_str(), segment.name.c_str(), 0) != 0) continue;
    disk_bytes_ += in_whole_blocks(segment.bytes);
    segments_.push_back(std::move(segment));
  }
  std::ranges::sort(segments_, {}, &Segment::name);
}

void Spool::append(std::string_view lines) {
  if (lines.empty()) return;
  const auto appended = try_append(lines);
  if (appended) return error_.clear();
  dropped_lines_ += static_cast<std::uint64_t>(std::ranges::count(lines, '\n'));
  error_ = appended.error().message;
}

crdt::Result<void> Spool::try_append(std::string_view lines) {
  // With at least four segments, deleting one keeps most of the data.
  const std::uint64_t segment_max = std::min(kSegmentBytesMax, options_.bytes_max / 4);
  if (options_.header.size() + lines.size() > segment_max) {
    return crdt::Error("an entry is too long for " + options_.dir.string());
  }
  if (descriptor_ >= 0 && segments_.back().bytes + lines.size() > segment_max) close_segment();

  const std::uint64_t size = descriptor_ >= 0 ? segments_.back().bytes : 0;
  std::string text = size == 0 ? options_.header : "";
  text += lines;
  const std::uint64_t growth = in_whole_blocks(size + text.size()) - in_whole_blocks(size);
  if (const auto room = make_room(growth); !room) return room;
  if (const auto opened = open_segment(); !opened) return opened;

  const ssize_t written = ::write(descriptor_, text.data(), text.size());
  if (written != static_cast<ssize_t>(text.size())) {
    const int number = written < 0 ? errno : ENOSPC;
    if (::ftruncate(descriptor_, static_cast<off_t>(size)) != 0) close_segment();
    return write_error(number);
  }
  segments_.back().bytes += text.size();
  disk_bytes_ += growth;
  return {};
}

crdt::Result<void> Spool::make_room(std::uint64_t bytes) {
  while (disk_bytes_ + bytes > options_.bytes_max) {
    if (options_.when_full == WhenFull::kDropNewLines || !oldest_closed()) {
      close_segment();  // Otherwise shorter lines would still fit into its last block.
      return crdt::Error(options_.dir.string() + " has reached spool.max_bytes");
    }
    if (const auto removed = remove_oldest(); !removed) return removed;
  }
  return {};
}

crdt::Result<void> Spool::open_segment() {
  if (descriptor_ >= 0) return {};
  for (const auto& dir : {options_.dir.parent_path(), options_.dir}) {  // Both with mode 0700.
    if (const int number = create_dir(dir); number != 0) return write_error(number);
  }
  const std::filesystem::path path = options_.dir / (new_segment_stem() + options_.extension);
  descriptor_ = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0600);
  if (descriptor_ < 0) return write_error(errno);
  segments_.push_back({path.filename(), 0});
  return {};
}

void Spool::close_segment() {
  if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
}

std::optional<std::filesystem::path> Spool::oldest_closed() const {
  if (segments_.size() <= (descriptor_ >= 0 ? 1U : 0U)) return std::nullopt;
  return options_.dir / segments_.front().name;
}

crdt::Result<void> Spool::remove_oldest() {
  const auto path = oldest_closed();
  CHECK(path.has_value());
  if (::unlink(path->c_str()) != 0 && errno != ENOENT) return write_error(errno);
  disk_bytes_ -= in_whole_blocks(segments_.front().bytes);
  segments_.pop_front();
  error_.clear();
  return {};
}

crdt::Error Spool::write_error(int number) const {
  return crdt::Error("cannot write to " + options_.dir.string() + ": " + std::strerror(number));
}

}  // namespace node
