// Decodes an e-mail message with GMime.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace slack::alerts {

struct MimeMessage {
  std::vector<std::pair<std::string, std::string>> headers;  // Decoded and unfolded.
  std::string from;                                          // An address without its name.
  std::vector<std::string> recipients;  // Of To and Cc, and as mail servers have recorded them.
  std::string text;                     // The first part of each type that is not an attachment.
  std::string html;
  std::vector<std::string> attachments;  // The names of their files.
  bool has_other_bytes = false;          // A header or a text shows them as escapes. See charset.h.
};

// Takes any bytes, also a message that has been cut. Returns nothing if they begin with no header.
[[nodiscard]] std::optional<MimeMessage> decode_mime(std::string_view bytes);

}  // namespace slack::alerts
