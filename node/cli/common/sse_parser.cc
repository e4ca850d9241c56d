#include "node/cli/common/sse_parser.h"

#include <algorithm>
#include <utility>

namespace node::cli {

crdt::Result<std::vector<SseEvent>> SseParser::parse(std::string_view piece) {
  std::vector<SseEvent> events;
  while (!piece.empty()) {
    if (std::exchange(after_return_, false) && piece.front() == '\n') {
      piece.remove_prefix(1);
      continue;
    }
    const auto end = std::ranges::find_if(piece, [](char c) { return c == '\n' || c == '\r'; });
    line_.append(piece.begin(), end);
    if (line_.size() + event_.data.size() > kEventBytesMax) {
      return crdt::Error("an event is longer than " + std::to_string(kEventBytesMax) + " bytes");
    }
    if (end == piece.end()) break;
    after_return_ = *end == '\r';
    piece = {end + 1, piece.end()};
    take_line(line_, events);
    line_.clear();
  }
  return events;
}

void SseParser::take_line(std::string_view line, std::vector<SseEvent>& events) {
  if (std::exchange(first_line_, false) && line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
  if (line.empty()) {
    last_id_ = id_;
    SseEvent event = std::exchange(event_, {});
    if (event.data.empty()) return;
    event.data.pop_back();
    if (event.name.empty()) event.name = "message";
    return events.push_back(std::move(event));
  }
  const std::string_view field = line.substr(0, line.find(':'));
  std::string_view value = line.substr(std::min(field.size() + 1, line.size()));
  if (value.starts_with(' ')) value.remove_prefix(1);
  if (field == "event") {
    event_.name = value;
  } else if (field == "data") {
    event_.data.append(value).append("\n");
  } else if (field == "id" && !value.contains('\0')) {
    id_ = value;
  }
}

}  // namespace node::cli
