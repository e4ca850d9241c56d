// An incremental parser for server-sent events, as the HTML standard defines them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace node::cli {

struct SseEvent {
  std::string name;
  std::string data;

  bool operator==(const SseEvent&) const = default;
};

// Parses one response. The result does not depend on how the bytes are split into pieces.
class SseParser {
 public:
  static constexpr std::size_t kEventBytesMax = 8 << 20;  // Above the largest record, escaped.

  // `last_id` is the one with which the stream was requested.
  explicit SseParser(const std::string& last_id = {}) : id_(last_id), last_id_(last_id) {}

  // Returns the events that `piece` completes. After an error, discard the parser.
  [[nodiscard]] crdt::Result<std::vector<SseEvent>> parse(std::string_view piece);

  // The value for Last-Event-ID. The id of an incomplete event does not count.
  [[nodiscard]] const std::string& last_id() const { return last_id_; }

 private:
  void take_line(std::string_view line, std::vector<SseEvent>& events);

  std::string line_;
  bool first_line_ = true;
  bool after_return_ = false;  // A line feed that follows belongs to the previous line.
  SseEvent event_;
  std::string id_;
  std::string last_id_;
};

}  // namespace node::cli
