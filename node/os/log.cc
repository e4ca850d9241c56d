#include "node/os/log.h"
#include "node/os/stream/writer.h"
#include "slack/base/json/json_writer.h"

#include <spdlog/logger.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/base_sink.h>
#include <spdlog/sinks/rotating_file_sink.h>
#include <unistd.h>

#include <algorithm>
#include <mutex>
#include <utility>
#include <vector>

namespace node {
namespace {

spdlog::level::level_enum level_of(Level level) {
  switch (level) {
    case Level::kDebug:
      return spdlog::level::debug;
    case Level::kInfo:
      return spdlog::level::info;
    case Level::kWarning:
      return spdlog::level::warn;
    case Level::kError:
      return spdlog::level::err;
  }
  return spdlog::level::err;
}

class LogStreamSink final : public spdlog::sinks::base_sink<std::mutex> {
 public:
  explicit LogStreamSink(StreamWriter& stream) : stream_(stream) {}

 private:
  void sink_it_(const spdlog::details::log_msg& message) override {
    spdlog::memory_buf_t line;
    formatter_->format(message, line);
    stream_.write({line.data(), line.size()});
  }

  void flush_() override {}

  StreamWriter& stream_;
};

// A sink that fails or stalls does not keep a line from the others.
std::vector<spdlog::sink_ptr> sinks_of(const LogConfig& config, StreamWriter& output,
                                       StreamWriter& error) {
  if (config.uses_standard_error()) return {std::make_shared<LogStreamSink>(error)};
  std::vector<spdlog::sink_ptr> sinks;
  if (!config.file.empty()) {
    sinks.push_back(std::make_shared<spdlog::sinks::rotating_file_sink_mt>(
        config.file, config.rotate_bytes, config.rotate_files));
  }
  if (config.standard_output) sinks.push_back(std::make_shared<LogStreamSink>(output));
  return sinks;
}

std::unique_ptr<spdlog::formatter> formatter_for(LogFormat format) {
  const char* pattern = format == LogFormat::kText
                            ? "%Y-%m-%dT%H:%M:%S.%eZ %l %v"
                            : R"({"time":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l",%v})";
  return std::make_unique<spdlog::pattern_formatter>(pattern, spdlog::pattern_time_type::utc);
}

// These two return the part of a line that follows its time and level.

std::string text_log_fields(std::string_view text, const Uuid& request) {
  std::string fields = request == Uuid{} ? "" : "[" + to_string(request) + "] ";
  if (std::none_of(text.begin(), text.end(), is_control)) return fields.append(text);
  return fields + escape_control(text);
}

std::string json_log_fields(std::string_view text, const Uuid& request) {
  std::string fields = request == Uuid{} ? "" : R"("request":")" + to_string(request) + "\",";
  fields += R"("message":)";
  slack::JsonWriter(fields).string(text);
  return fields;
}

// Passes lines to a receiver, and buffers them while there is none.
class LogCopySink final : public spdlog::sinks::base_sink<std::mutex> {
 public:
  void attach(Log::Receiver receiver) {
    const std::scoped_lock lock(mutex_);
    receiver_ = std::move(receiver);
    flush_();
  }

 private:
  static constexpr std::size_t kBufferBytesMax = 64 << 10;  // Startup writes only a few lines.

  void sink_it_(const spdlog::details::log_msg& message) override {
    if (buffer_.size() < kBufferBytesMax) formatter_->format(message, buffer_);
    flush_();
  }

  void flush_() override {
    if (!receiver_ || buffer_.size() == 0) return;
    receiver_({buffer_.data(), buffer_.size()});
    buffer_.clear();
  }

  Log::Receiver receiver_;
  spdlog::memory_buf_t buffer_;
};

}  // namespace

class Log::Spdlog {
 public:
  // Each stream's thread can log to the other stream, so both stop before either is destroyed.
  ~Spdlog() {
    standard_output.stop();
    standard_error.stop();
  }

  void write(Level level, std::string_view text, const Uuid& request) {
    const std::string line = config.format == LogFormat::kText ? text_log_fields(text, request)
                                                               : json_log_fields(text, request);
    logger.log(level_of(level), spdlog::string_view_t(line.data(), line.size()));
  }

  crdt::Result<void> open(const LogConfig& next) {
    const std::scoped_lock lock(opening);
    try {
      logger.sinks() = sinks_of(next, standard_output, standard_error);
    } catch (const spdlog::spdlog_ex& error) {
      return crdt::Error("cannot open the log: " + std::string(error.what()) +
                         "; set log.file to a path that this user can write");
    }
    if (next.copied) logger.sinks().push_back(copy);
    logger.set_formatter(formatter_for(next.format));
    config = next;
    return {};
  }

  StreamWriter::OnRecovered reporter_for(const char* stream) {
    return [this, stream](std::size_t dropped) {
      const std::scoped_lock lock(opening);
      write(Level::kWarning,
            std::string(stream) +
                " is being read again; log lines dropped from it: " + std::to_string(dropped),
            {});
    };
  }

  LogConfig config;
  spdlog::logger logger{"muster"};
  std::shared_ptr<LogCopySink> copy = std::make_shared<LogCopySink>();
  std::mutex opening;  // Keeps the streams' threads from logging during open().
  StreamWriter standard_output{STDOUT_FILENO, reporter_for("standard output")};
  StreamWriter standard_error{STDERR_FILENO, reporter_for("standard error")};
};

crdt::Result<std::unique_ptr<Log>> Log::open(const LogConfig& config) {
  std::unique_ptr<Log> log(new Log());
  if (const auto opened = log->reconfigure(config); !opened) return opened.error();
  return log;
}

Log::Log() : spdlog_(std::make_unique<Spdlog>()) {
  spdlog_->logger.set_level(spdlog::level::debug);  // writes() does the filtering.
  // Flushes every line, so that a crash does not lose the line that explains it.
  spdlog_->logger.flush_on(spdlog::level::debug);
  // Reported once: losing lines is no reason to stop serving.
  spdlog_->logger.set_error_handler(
      [&error = spdlog_->standard_error, reported = false](const std::string& what) mutable {
        if (!std::exchange(reported, true)) error.write("cannot write to the log: " + what + "\n");
      });
}

Log::~Log() = default;

crdt::Result<void> Log::reconfigure(const LogConfig& config) {
  if (config == spdlog_->config && !spdlog_->logger.sinks().empty()) return {};
  return spdlog_->open(config);
}

crdt::Result<void> Log::reopen() { return spdlog_->open(spdlog_->config); }

bool Log::writes(Level level) const { return level_of(level) >= level_of(spdlog_->config.level); }

void Log::write(Level level, std::string_view text, const Uuid& request) {
  if (writes(level)) spdlog_->write(level, text, request);
}

void Log::announce(std::string_view text) { spdlog_->write(Level::kInfo, text, {}); }

void Log::copy_to(Receiver receiver) { spdlog_->copy->attach(std::move(receiver)); }

crdt::Result<Level> parse_level(std::string_view text) {
  if (text == "debug") return Level::kDebug;
  if (text == "info") return Level::kInfo;
  if (text == "warning") return Level::kWarning;
  if (text == "error") return Level::kError;
  return crdt::Error("\"" + std::string(text) + "\" is not debug, info, warning or error");
}

}  // namespace node
