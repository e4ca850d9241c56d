#include "slack/fake/multipart.h"

#include "slack/base/text/ascii.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {
namespace {

// Returns the value of a header's parameter without its quotes. `prefix` ends with "=".
std::string header_parameter(std::string_view headers, std::string_view prefix) {
  for (std::string piece : split_list(headers, ";\r\n")) {
    piece.erase(0, piece.find_first_not_of(' '));
    std::erase(piece, '"');
    if (to_lower(piece).starts_with(prefix)) return piece.substr(prefix.size());
  }
  return "";
}

}  // namespace

std::optional<std::map<std::string, std::string>> parse_multipart(std::string_view content_type,
                                                                  std::string_view body) {
  constexpr std::string_view kBlankLine = "\r\n\r\n";
  const std::string boundary = header_parameter(content_type, "boundary=");
  const std::string first = "--" + boundary;
  const std::string delimiter = "\r\n" + first;
  if (boundary.empty() || !body.starts_with(first)) return std::nullopt;
  body.remove_prefix(first.size());
  std::map<std::string, std::string> parts;
  while (!body.starts_with("--")) {
    const std::size_t end = body.find(delimiter);
    const std::string_view part = body.substr(0, end);
    const std::size_t blank = part.find(kBlankLine);
    if (end == body.npos || blank == part.npos || !part.starts_with("\r\n")) return std::nullopt;
    const std::string name = header_parameter(part.substr(0, blank), "name=");
    if (name.empty()) return std::nullopt;
    parts[name] = part.substr(blank + kBlankLine.size());
    body.remove_prefix(end + delimiter.size());
  }
  return parts;
}

}  // namespace slack::fake
