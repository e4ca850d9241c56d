// The peer's log, written to standard output, to a file that rotates, or to both. With neither, it
// is written to standard error.
//
// A text line is "2026-11-20T23:24:13.120Z warning [uuid] text". A JSON line has the same fields.
// Control characters are escaped, because the text may quote a request. A write that fails loses
// the line and nothing else. Only reconfigure() and reopen() are not thread-safe.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/core/display_text.h"
#include "node/core/effects.h"

namespace node {

enum class LogFormat { kText, kJson };

struct LogConfig {
  Level level = Level::kInfo;
  LogFormat format = LogFormat::kText;
  std::string file;                     // Empty for no file.
  std::size_t rotate_bytes = 64 << 20;  // One file greps in well under a second.
  std::size_t rotate_files = 5;         // Older files are deleted.
  bool standard_output = false;         // In addition to the file.
  bool copied = false;                  // Enables Log::copy_to().

  [[nodiscard]] bool uses_standard_error() const { return file.empty() && !standard_output; }

  bool operator==(const LogConfig&) const = default;
};

class Log {
 public:
  [[nodiscard]] static crdt::Result<std::unique_ptr<Log>> open(const LogConfig& config);
  ~Log();

  Log(const Log&) = delete;
  Log& operator=(const Log&) = delete;

  // Changes nothing if it fails. REQUIRES that no other thread uses the log.
  [[nodiscard]] crdt::Result<void> reconfigure(const LogConfig& config);

  // Opens the log file again, after another program has moved it. Keeps the old file on failure.
  [[nodiscard]] crdt::Result<void> reopen();

  [[nodiscard]] bool writes(Level level) const;
  void write(Level level, std::string_view text, const Uuid& request = {});
  void write(const LogLine& notice) { write(notice.level, notice.text, notice.request); }
  // Writes an info line regardless of the configured level.
  void announce(std::string_view text);

  // If LogConfig::copied is set, passes every formatted line to `receiver`, starting with those
  // written so far. It runs on the writing thread and must not log. Null detaches it.
  using Receiver = std::function<void(std::string_view lines)>;
  void copy_to(Receiver receiver);

 private:
  class Spdlog;
  Log();
  std::unique_ptr<Spdlog> spdlog_;
};

// "debug", "info", "warning", "error".
[[nodiscard]] crdt::Result<Level> parse_level(std::string_view text);

}  // namespace node
